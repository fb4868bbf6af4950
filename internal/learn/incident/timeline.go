package incident

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// moment is an entry of the timeline.
type moment struct {
	at   time.Time
	text string
}

func inOrder(moments []moment) []moment {
	slices.SortStableFunc(moments, func(a, b moment) int { return a.at.Compare(b.at) })
	return moments
}

// glance is the period over which a single figure is compared with the healthy lab.
const glance = 2 * time.Second

// firstSign returns the figure that changed first, of those that are nearest to the cause.
func (s *session) firstSign() moment {
	healthy, posed := s.before(s.healthy.Time, restTime), s.before(s.posed, glance)
	first, nearest := moment{s.posed, s.complaints(s.posed, complaining)}, -1.0
	place := s.Nodes(s.healthy)
	during := s.seen.Between(cmp.Or(s.deployed, s.injected), s.posed) // the restarts of a release are no sign
	changes := symptom.Compare(s.seen.Between(healthy.Start, healthy.End), during)
	for _, snapshot := range during {
		consider := func(text string, nodes ...string) {
			affected := slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return !slices.Contains(place, n) })
			if near := float64(len(affected)) / float64(len(nodes)); text != "" && near > nearest {
				first, nearest = moment{snapshot.Time, text}, near
			}
		}
		for _, n := range snapshot.Nodes {
			consider(nodeSign(n, s.healthy), n.Name)
		}
		for _, c := range changes {
			if c.First.Equal(snapshot.Time) && c.Last.After(posed.Start) { // otherwise it has not lasted
				consider(c.String(), c.From, c.To)
			}
		}
		for _, l := range s.healthy.Links {
			if rateSign(l, healthy, posed) != "" {
				consider(rateSign(l, healthy, s.before(snapshot.Time, glance)), l.From, l.To)
			}
		}
	}
	return first
}

// nodeSign returns how a node differs from the healthy lab, or "".
func nodeSign(n telemetry.Node, healthy telemetry.Snapshot) string {
	const nearly = 0.9
	i := slices.IndexFunc(healthy.Nodes, func(was telemetry.Node) bool { return was.Name == n.Name })
	atLimit := func(n telemetry.Node) bool { return n.CPU != nil && n.CPULimit != nil && *n.CPU > nearly**n.CPULimit }
	switch {
	case i < 0, healthy.Nodes[i].Phase != engine.PhaseRunning, n.Health == telemetry.HealthCompleted:
		return ""
	case n.Phase != engine.PhaseRunning:
		return fmt.Sprintf("the state of %s is %s", n.Name, n.Phase)
	case n.Health == telemetry.HealthFailing && healthy.Nodes[i].Health == telemetry.HealthReady:
		return n.Name + " fails its health check"
	case atLimit(n) && !atLimit(healthy.Nodes[i]):
		return fmt.Sprintf("%s uses all of its %.2g cores", n.Name, *n.CPULimit)
	}
	return ""
}

// rateSign returns how the number of requests on a link differs from that in the healthy lab, or "".
func rateSign(l telemetry.Link, healthy, now expect.Run) string {
	const value = "rate{from=%s,to=%s}"
	usualRate, rate := impact.Value(healthy, value, l.From, l.To), impact.Value(now, value, l.From, l.To)
	differ := func(a, b float64) bool { return impact.CountsDiffer(a*glance.Seconds(), b*glance.Seconds(), 1) }
	if (rate > 2*usualRate || rate < usualRate/2) && usualRate >= 1 && differ(rate, usualRate) {
		return fmt.Sprintf("%s sends %s to %s instead of %s", l.From, numfmt.Rate(rate), l.To, numfmt.Rate(usualRate))
	}
	return ""
}

// changes returns what has happened to the lab since the case was posed.
func (s *session) changes() (all []moment) {
	for _, snapshot := range s.seen.Since(s.posed) {
		for _, e := range snapshot.Events {
			all = append(all, moment{e.Time, e.Text})
		}
	}
	for _, u := range s.users {
		all = append(all, s.loadChanges(u.Workload)...)
	}
	return inOrder(all)
}

// loadChanges returns the moments from which a workload asked for clearly more or less, for two windows in a row.
func (s *session) loadChanges(workload string) (all []moment) {
	const factor = 1.5
	differ := func(a, b float64) bool {
		return max(a, b) > factor*min(a, b) && impact.CountsDiffer(a*window.Seconds(), b*window.Seconds(), 1)
	}
	was, known := askedIn(s.before(s.healthy.Time, restTime), workload)
	next := s.posed.Add(window)
	for _, snapshot := range s.seen.Since(s.posed) {
		now := snapshot.Time
		is, isKnown := askedIn(s.before(now, window), workload)
		earlier, earlierKnown := askedIn(s.before(now.Add(-window), window), workload)
		if !isKnown || !earlierKnown || !now.After(next) {
			continue
		}
		if !known {
			was, known = earlier, true
		}
		if differ(was, is) && differ(was, earlier) {
			text := fmt.Sprintf("%s asks for %s instead of %s", workload, numfmt.Rate(is), numfmt.Rate(was))
			all = append(all, moment{now.Add(-window - window/2), text})
			was, next = is, now.Add(window)
		}
	}
	return all
}

// askedIn returns the requests per second that an open loop has asked for. It returns false if reports are missing, or
// if the machine has stalled: both look like fewer requests.
func askedIn(run expect.Run, workload string) (rate float64, known bool) {
	asked, err := expect.CompileValue("asked{workload=" + workload + "}")
	if err != nil {
		return 0, false
	}
	rate, known = asked.Measure(run)
	known = known && hostload.Of(period.Until(run.Snapshots, run.End)).Stalled == 0
	counted, exact := period.Of(run.Snapshots, period.Workloads(workload), period.Span{From: run.Start, To: run.End})
	if !exact || rate == 0 { // a closed loop asks for nothing
		return rate, known
	}
	// The rates in Snapshots cover only a part of the time, so they vary more than the count.
	return float64(run.Requests(workload).Due) / run.End.Sub(run.Start).Seconds(), known && !counted.Incomplete
}

// effects returns what the users got after each burst of changes, and whenever they began or ceased to complain. The
// latter also shows the effect of what ddsctl cannot see, such as a command in a shell.
func (s *session) effects(changes []moment) (all []moment) {
	const settle = 3 * window
	complained := true
	for _, snapshot := range s.seen.Since(s.posed) {
		now, settled := snapshot.Time, false
		for len(changes) > 0 && changes[0].at.Before(now.Add(-settle)) {
			changes = changes[1:]
			settled = len(changes) == 0 || changes[0].at.After(now)
		}
		switch {
		case complained && s.mended(now): // a shorter period may have no request, and contradict this verdict
			complained = false
			all = append(all, moment{now, "→ " + s.users.report(s.reportedBefore(now))})
		case (settled || !complained) && s.felt(now):
			complained = true
			all = append(all, moment{now, "→ " + s.report(now)})
		}
	}
	return all
}

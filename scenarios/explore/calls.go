package explore

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// link is a direction in which one node calls another, on any port.
type link struct{ from, to string }

// usage is how much each link was used in a period.
type usage struct {
	seconds  float64
	requests map[link]float64 // has an entry for each link whose requests were read
	packets  map[link]float64
}

// used adds up consecutive Snapshots.
func used(snapshots []telemetry.Snapshot) usage {
	u := usage{requests: map[link]float64{}, packets: map[link]float64{}}
	for i := 1; i < len(snapshots); i++ {
		seconds := snapshots[i].Time.Sub(snapshots[i-1].Time).Seconds()
		u.seconds += seconds
		for _, l := range snapshots[i].Links {
			u.packets[link{l.From, l.To}] += l.Forward.PacketsPerSecond * seconds
			if l.Requests != nil {
				u.requests[link{l.From, l.To}] += float64(l.Requests.Latest.Sent)
			}
		}
	}
	return u
}

// calls returns the number of requests on a link in another period. It returns the number of packets if no requests were read
// in u, so that both periods have the same unit.
func (u usage) calls(l link, period usage) float64 {
	if u.requests[l] > 0 {
		return period.requests[l]
	}
	return period.packets[l]
}

// rate returns the calls per second on a link in another period.
func (u usage) rate(l link, period usage) float64 {
	if period.seconds == 0 {
		return 0
	}
	return u.calls(l, period) / period.seconds
}

// links returns all links, sorted.
func (u usage) links() []link {
	return slices.SortedFunc(maps.Keys(u.packets), func(a, b link) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
}

// Limits for recognizing that a link is used, as fractions of its rate at rest.
const (
	resumedShare = 0.4
	silentShare  = 0.1 // attempts to connect are calls, too
)

// minRate is the number of calls per second below which a link may be silent by chance.
const minRate = 0.5

// recently is how long before a fault a link must still have been in use. A cache stops calling once it is warm.
const recently = 5 * time.Second

// regular returns the links that were in use all the time at rest, and still were when a fault began.
func (e *explorer) regular(begin time.Time) []link {
	periods := []usage{used(e.watcher.Between(begin.Add(-recently-1), begin))}
	for i := range parts {
		periods = append(periods, used(e.usual[i*len(e.usual)/parts:min(len(e.usual), (i+1)*len(e.usual)/parts+1)]))
	}
	return slices.DeleteFunc(e.use.links(), func(l link) bool {
		return e.use.rate(l, e.use) < minRate || slices.ContainsFunc(periods, func(p usage) bool { return e.use.calls(l, p) == 0 })
	})
}

// noteUnchecked notes the links that a trial can interrupt, and that are in use, but not regularly. Their silence after
// the fault would prove nothing.
func (e *explorer) noteUnchecked(t Trial, begin time.Time) {
	sinceRest := used(e.watcher.Between(e.usual[0].Time.Add(-1), begin))
	for _, l := range e.exposed(t, sinceRest.links()) {
		from, _ := nodeOf(e.healthy, l.from)
		if isTarget(from) && sinceRest.calls(l, sinceRest) > 0 && !slices.Contains(e.inUse, l) {
			e.unchecked = append(e.unchecked, l.from+arrow+l.to)
		}
	}
}

// nodes returns the nodes of a trial's target: one node, a pair, or both ends of a link.
func (t Trial) nodes() []string {
	return strings.Split(strings.Replace(t.Target, and, arrow, 1), arrow)
}

// dependents returns the nodes, and all that call one of them directly or through others.
func (u usage) dependents(nodes []string) map[string]bool {
	found := map[string]bool{}
	for queue := slices.Clone(nodes); len(queue) > 0; queue = queue[1:] {
		if found[queue[0]] {
			continue
		}
		found[queue[0]] = true
		for l := range u.packets {
			if l.to == queue[0] {
				queue = append(queue, l.from)
			}
		}
	}
	return found
}

// exposed returns those of the links that a trial can interrupt: the links that lead to its target, and the target's own.
func (e *explorer) exposed(t Trial, links []link) []link {
	callers := e.use.dependents(t.nodes())
	return slices.DeleteFunc(slices.Clone(links), func(l link) bool { return !callers[l.to] && !slices.Contains(t.nodes(), l.from) })
}

// comparable reports whether a link between two nodes can be expected to be used as at rest: both run, in the same roles. The
// traffic between the members of a cluster depends on which one leads.
func (e *explorer) comparable(l link, now telemetry.Snapshot) bool {
	reported := 0
	for _, name := range []string{l.from, l.to} {
		was, existed := nodeOf(e.healthy, name)
		is, exists := nodeOf(now, name)
		if !existed || !exists || !isTarget(is) || is.Role != was.Role {
			return false
		}
		if is.RoleReported {
			reported++
		}
	}
	read := slices.ContainsFunc(now.Links, func(m telemetry.Link) bool {
		return m.From == l.from && m.To == l.to && m.Observed && (m.Requests != nil || e.use.requests[l] == 0)
	})
	return read && reported < 2
}

func nodeOf(s telemetry.Snapshot, name string) (telemetry.Node, bool) {
	i := slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == name })
	if i < 0 {
		return telemetry.Node{}, false
	}
	return s.Nodes[i], true
}

// resumed reports whether all the links are in use again since a fault was healed.
func (e *explorer) resumed(links []link, healed time.Time) bool {
	const minSeconds, expected = 2, 5 // calls at the usual rate
	now := e.watcher.Last()
	return !slices.ContainsFunc(links, func(l link) bool {
		rate := e.use.rate(l, e.use)
		seconds := max(minSeconds, expected/rate)
		length := min(time.Duration(seconds*float64(time.Second))+1, now.Time.Sub(healed))
		latest := e.watcher.Between(now.Time.Add(-length), now.Time)
		return e.comparable(l, now) && e.use.calls(l, used(latest)) < resumedShare*rate*seconds
	})
}

package symptom

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// findings is the result of following all trouble down the links.
type findings struct {
	lab     *lab
	causes  map[*node]Mark
	cutOff  map[*node]Mark
	rejects map[*node]Mark
	victims map[*node]bool // their own calls explain their trouble
	excused map[*node]bool // something that is known to be broken explains it
}

// blame follows each symptom to its cause, starting with those of the users.
func (l *lab) blame() findings {
	f := findings{lab: l, causes: map[*node]Mark{}, cutOff: map[*node]Mark{}, rejects: map[*node]Mark{},
		victims: map[*node]bool{}, excused: map[*node]bool{}}
	for _, users := range []bool{true, false} {
		for _, c := range l.links {
			if c.from.isUser() != users || c.internal() {
				continue
			}
			if s := cmp.Or(c.symptom, l.harmOn(c)); s.Kind != "" {
				f.follow(c, s, []*node{c.from})
			}
		}
	}
	for _, c := range l.links {
		c.forgetOwn()
	}
	return f
}

// of returns the mark of a node whose trouble is its own.
func (f findings) of(n *node) Mark {
	if f.victims[n] {
		return f.cutOff[n]
	}
	return cmp.Or(f.causes[n], f.cutOff[n], f.rejects[n])
}

// follow finds the cause of a symptom on a link. A call back to one of the callers explains nothing.
func (f findings) follow(c *link, s Symptom, callers []*node) {
	if c.followed {
		return
	}
	c.followed = true
	if c.broken {
		return
	}
	callers = append(slices.Clip(callers), c.to)
	explained := false
	for _, next := range c.to.out {
		if next.broken {
			explained = true
			next.followed = true
		} else if explained && next.followed { // it has nothing to add
			continue
		} else if next.internal() || slices.Contains(callers, next.to) {
			continue
		} else if deeper := cmp.Or(next.symptom, f.lab.explains(next, c, s)); deeper.Kind != "" {
			explained = true
			f.follow(next, deeper, callers)
		}
	}
	if explained && s.Kind == Fails {
		c.passedOnAt = c.seen
	}
	if (explained || c.wasExplained(s)) && !c.hadBefore(s) {
		f.victims[c.to] = true
		return
	}
	if _, excused := c.excuse(s); excused {
		f.excused[c.to] = true
		return
	}
	other := f.lab.servedCaller(c, s)
	if other != nil {
		s.why = ", while " + c.to.Name + " serves " + other.Name + " as usual"
	}
	if f.lab.loadExplains(c, s) {
		c.busyAt = c.seen
	}
	if c.covers(c.busyAt) {
		s.why += "; the machine is busy, which may be the cause"
	}
	c.noteOwn(s)
	if other != nil {
		f.cutOff[c.from] = cmp.Or(f.cutOff[c.from], callersMark(s, c.isConclusive(s)))
		return
	}
	if s.rejected {
		f.rejects[c.to] = Mark{Kind: Rejects, Text: Rejects.withShare(s.share), Reason: sentence(s)}.ofFailures(s)
		return
	}
	found := Mark{Kind: s.Kind, Text: text(s), Reason: sentence(s), Cause: c.isConclusive(s)}
	if s.Kind == Fails {
		found = found.ofFailures(s)
	}
	f.causes[c.to] = cmp.Or(f.causes[c.to], found)
}

// wasExplained reports whether no request has failed since the target's calls last explained the failures. Each link
// has a period of its own, so when the traffic stops, old failures leave the figures of one link before another's.
func (c *link) wasExplained(s Symptom) bool {
	return s.Kind == Fails && c.failedAt.After(c.seen.Add(-c.Period)) && !c.failedAt.After(c.passedOnAt)
}

// loadExplains reports whether waiting for a processor is enough for a symptom. It also makes short timeouts expire,
// and a node whose own calls time out answers with errors.
func (l *lab) loadExplains(c *link, s Symptom) bool {
	noise := l.noiseOn(c, hostload.TailLatency)
	slowErrors := s.Kind == Fails && len(c.to.out) > 0 && c.Latency.P99 >= minDelay
	if slowErrors && c.Latency.P99 <= noise {
		return true
	}
	return s.delay >= minDelay && s.delay <= slowerBy*noise
}

// explains returns the symptom with which a node's call explains the symptom of one of its callers. That is reason
// enough, so the call needs no past. But what it has always done explains nothing.
func (l *lab) explains(next, caller *link, s Symptom) Symptom {
	why := ", which troubles the requests from " + caller.from.Name + " to " + caller.to.Name
	if l.harm != "" {
		why = ", and " + l.harm
	}
	if s.operation == "connect" {
		return Symptom{}
	}
	if worst, passedOn := next.passesFailuresTo(caller, s); passedOn {
		return next.failing(worst).because(why)
	}
	if wait := next.overdue(); wait > 0 && wait >= s.delay/2 {
		return next.waiting().because(why)
	}
	if s.delay < minDelay {
		return Symptom{}
	}
	const minGrowth = 1.25
	repeated := 1.0 // how often each request of the caller needs the call
	if s.Kind == Slow {
		if rate, _ := caller.to.work(); rate > 0 {
			repeated = max(1, next.work()/rate)
		}
	}
	for _, o := range next.operations {
		usually := next.past.operations[o.Name].knownLatency()
		added := repeated * (o.Typical - usually)
		if s.Kind != Slow && o.Typical >= minGrowth*usually { // a timeout counts all of the time
			added = o.Typical
		}
		if !o.check && next.count(o.Rate) >= minFailures && added >= s.delay/2 {
			return next.slow(o, usually).because(why)
		}
	}
	grown := next.Latency.P90 - next.whole.knownLatency()
	if next.count(next.work()) >= minKnown && grown >= s.delay/2 {
		return next.slowTail(grown).because(why)
	}
	return Symptom{}
}

// passesFailuresTo reports whether the failures on a link can be those of a caller, and which operation has the most.
// If the caller has more than before, and not by chance, only new ones explain them.
func (c *link) passesFailuresTo(caller *link, s Symptom) (operation, bool) {
	const minPart = 0.1 // of the caller's failures: a node may spread its calls over many others
	failed, worst := c.newFailures()
	callers, _ := caller.newFailures()
	if usual, _ := caller.failures(); usual > 0 && caller.failsMore().Kind == "" {
		failed, worst = c.failures()
		callers = usual
	}
	if s.Kind == Slow || s.Kind == NoAnswer && c.Unanswered < failed/2 { // quick errors explain no waiting
		return worst, false
	}
	return worst, failed > 0 && c.failsAtAll() && failed >= minPart*callers
}

// servedCaller returns another caller that the target of a link serves well, or nil. The trouble is then on the way
// or in the caller. Errors in responses are always the server's.
func (l *lab) servedCaller(c *link, s Symptom) *node {
	if c.from.isUser() || c.covers(c.to.faults.last()) || (s.Kind == Fails && !s.lost) {
		return nil
	}
	for _, other := range c.to.in {
		if other.from == c.from || other.port != c.port || other.symptom.Kind != "" || !l.works(other) {
			continue
		}
		if other.internal() || other.Latency.P99 > s.delay/2 && s.delay >= minDelay {
			continue
		}
		if _, same := other.operation(s.operation); same || s.Kind != Slow || s.operation == "" {
			return other.from
		}
	}
	return nil
}

// withShare returns the text of a mark for a fraction of the requests, such as "fails 35 %".
func (k Kind) withShare(share float64) string { return string(k) + " " + numfmt.Percent(share) }

func text(s Symptom) string {
	switch s.Kind {
	case Fails:
		return Fails.withShare(s.share)
	case Slow:
		return "slow: " + numfmt.Seconds(s.Seconds)
	default:
		return "does not answer"
	}
}

// callersMark returns the mark of a caller that has trouble with a healthy server.
func callersMark(s Symptom, cause bool) Mark {
	if s.Kind == Slow {
		return Mark{Kind: SlowLink, Text: "slow link to " + s.To, Reason: sentence(s), Cause: cause}
	}
	return Mark{Kind: CutOff, Text: "cannot reach " + s.To, Reason: sentence(s), Cause: cause}
}

// sentence returns a symptom as a sentence. The name of a node or an operation keeps its case.
func sentence(s Symptom) string {
	text := s.String() + "."
	if s.beginsWithName {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}

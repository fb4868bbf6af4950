package explore

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
)

// This file finds the differences between two measurements that chance does not explain.

// Limits for reporting a change. Smaller differences happen by chance, too.
const (
	minChange = 0.05 // between two shares of failed requests
	minSlower = 0.05 // seconds between two medians, in addition to slowFactor
)

var longerRecovery = recovery.Limits{Factor: 2, Seconds: 5}

// baselineChanges compares the labs without faults. A lab that has become worse in itself would hide the effects of
// faults.
func baselineChanges(before, after Result) []Change {
	var changes []Change
	for _, now := range after.Baseline {
		i := slices.IndexFunc(before.Baseline, func(f Figures) bool { return f.Workload == now.Workload })
		if i < 0 {
			continue
		}
		was := before.Baseline[i]
		c := Change{Trial: noFault, About: now.Workload, Workload: now.Workload,
			Before: Effect{Figures: was, Level: None}, After: Effect{Figures: now, Level: None},
			Failed: now.Failed - was.Failed}
		switch {
		case c.failuresDiffer(DefaultRest.Seconds(), DefaultRest.Seconds()):
			c.Was, c.Now, c.Worse = numfmt.Percent(was.Failed), numfmt.Percent(now.Failed), c.Failed > 0
		case !c.compareMedians(), after.loadExplains(now.P50, was.P50), before.loadExplains(was.P50, now.P50):
			continue
		}
		changes = append(changes, c)
	}
	return changes
}

// failuresDiffer reports whether the share of failed requests has changed, which was measured for these seconds.
func (c *Change) failuresDiffer(before, after float64) bool {
	was, now := c.Before, c.After
	return math.Abs(c.Failed) > max(minChange, was.uncertainty(), now.uncertainty()) &&
		impact.FailuresDiffer(was.Failed, was.Requests*before, now.Failed, now.Requests*after)
}

// compareMedians describes a change of the latency, and reports whether there is one. Higher percentiles vary too much.
func (c *Change) compareMedians() bool {
	c.Was, c.Now = "p50 "+numfmt.Seconds(c.Before.P50), "p50 "+numfmt.Seconds(c.After.P50)
	c.Worse = c.After.P50 > c.Before.P50
	return muchSlower(c.After.P50, c.Before.P50) || muchSlower(c.Before.P50, c.After.P50)
}

func muchSlower(median, other float64) bool {
	return median > slowFactor*other && median > other+minSlower
}

// loadExplains reports whether a busy machine can have made a median of the baseline much slower than another one.
func (r Result) loadExplains(median, other float64) bool {
	if r.AtRest == nil {
		return r.Strain != ""
	}
	return r.AtRest.Backlog || !muchSlower(median-r.AtRest.Delay(hostload.Latency), other)
}

func effectChanges(first, second Result, before, after Outcome) []Change {
	var changes []Change
	earlier, effects := before.byUsers(), after.byUsers()
	for _, users := range slices.Sorted(maps.Keys(earlier)) {
		was := earlier[users]
		e, ok := effects[users]
		isRemoved := first.hasWorkload(was.Workload) && !second.hasWorkload(was.Workload) // that is reported once
		switch {
		case was.Level == Unknown, !ok && isRemoved:
			continue
		case !ok:
			changes = append(changes, unjudged(after.Trial, was.Workload, was.Cell(), "no workload calls this place"))
			continue
		case e.Level == Unknown:
			changes = append(changes, unjudged(after.Trial, e.Workload, was.Cell(), NoEvidence))
			continue
		}
		c := Change{Trial: after.Trial, About: e.Workload, Was: was.Cell(), Now: e.Cell(),
			Workload: e.Workload, Before: was, After: e, Failed: e.Failed - was.Failed}
		switch {
		case c.failuresDiffer(first.hold(), second.hold()):
			c.Worse = c.Failed > 0
		case e.Level == Slow && was.Level == None, e.Level == None && was.Level == Slow:
			c.Worse = e.Level == Slow
		case e.Level == None && was.Level == None, max(e.Failed, was.Failed) > mostly/2, !c.compareMedians():
			continue // if many requests fail, the median may be that of the failures
		}
		changes = append(changes, c)
	}
	return changes
}

func recoveryChanges(before, after Outcome) []Change {
	c := Change{Trial: after.Trial, About: "recovery", Was: before.recoveryWords(), Now: after.recoveryWords()}
	was, now := before.recovery(), after.recovery()
	if c.Worse = longerRecovery.Longer(now, was); !c.Worse && !longerRecovery.Longer(was, now) {
		return nil
	}
	return []Change{c}
}

func (o Outcome) recovery() recovery.Result {
	r := recovery.Result{Seconds: o.Recovery}
	if o.broken() {
		r.Broken = o.recoveryWords()
	}
	return r
}

func (o Outcome) recoveryWords() string {
	switch {
	case o.Recovered == nil:
		return "not needed"
	case o.broken():
		return "not within " + numfmt.Seconds(o.Recovery)
	}
	return numfmt.Seconds(o.Recovery)
}

// harm describes the worst damage of a node, and ranks it.
func (o Outcome) harm(node string) (words string, rank int) {
	words = "keeps working"
	for _, d := range o.Damage {
		worse := slices.Index([]DamageKind{Restarted, Silent, Unhealthy, Exited}, d.Kind) + 1
		if d.Node == node && worse > rank {
			words, rank = strings.TrimPrefix(damageWords([]Damage{d})[0], node+" "), worse
		}
	}
	return words, rank
}

func damageChanges(before, after Outcome) []Change {
	// If another node with the same place was tried, the two have changed places.
	other := map[string]string{}
	for i, node := range after.nodes() {
		if was := before.nodes(); i < len(was) {
			other[node], other[was[i]] = was[i], node
		}
	}
	nodes := map[string]bool{}
	for _, d := range after.Damage {
		nodes[d.Node] = true
	}
	for _, d := range before.Damage {
		nodes[cmp.Or(other[d.Node], d.Node)] = true
	}
	var changes []Change
	for _, node := range slices.Sorted(maps.Keys(nodes)) {
		was, earlier := before.harm(cmp.Or(other[node], node))
		if now, rank := after.harm(node); rank != earlier {
			changes = append(changes,
				Change{Trial: after.Trial, About: node, Was: was, Now: now, Worse: rank > earlier})
		}
	}
	return changes
}

// invariantChanges compares the invariants after a fault. One that does not hold now counts as worse even if it
// was not checked earlier, unless the lab did not recover at all then.
func invariantChanges(earlier, later Result, before, after Outcome) []Change {
	var changes []Change
	for _, name := range later.Invariants {
		was, now := earlier.invariantState(before, name), later.invariantState(after, name)
		// An invariant that another fault has broken cannot be checked any more, which is a finding of its own.
		isExpected := was == unchecked && later.breaks(name)
		switch {
		case now == violated && was != violated && !before.broken(), now == holds && was == violated:
			changes = append(changes,
				Change{Trial: after.Trial, About: name, Was: was, Now: now, Worse: now == violated})
		case slices.Contains(after.Unchecked, name) && !isExpected:
			changes = append(changes, unjudged(after.Trial, name, was, unchecked))
		}
	}
	return changes
}

// breaks reports whether any fault has broken an invariant.
func (r Result) breaks(name string) bool {
	return slices.ContainsFunc(r.Outcomes, func(o Outcome) bool { return r.invariantState(o, name) == violated })
}

// The states of an invariant after a fault.
const (
	holds     = "holds"
	violated  = "does not hold"
	unchecked = "not checked"
)

func (r Result) invariantState(o Outcome, name string) string {
	switch {
	case slices.ContainsFunc(o.Violations, func(v Violation) bool { return v.Invariant == name }):
		return violated
	case o.broken(), slices.Contains(o.Unchecked, name), !slices.Contains(r.Invariants, name):
		return unchecked
	}
	return holds
}

// uncertainty returns how much the share of failed requests may differ by chance. If users only notice the beginning
// of a fault, such as an election, the share depends on how long that happened to take.
func (e Effect) uncertainty() float64 { return (e.High - e.Low) / 4 }

func (r Result) hold() float64 { return cmp.Or(r.Hold, DefaultHold.Seconds()) }

// byUsers returns the effect on each workload. If a role was tried, another node may have had it in the result to
// compare with. So it returns the worst effect on the users of that role, and on all others.
func (o Outcome) byUsers() map[string]Effect {
	effects := map[string]Effect{}
	for _, e := range o.Effects {
		users := o.users(e)
		if worst, ok := effects[users]; !ok || e.Failed > worst.Failed {
			effects[users] = e
		}
	}
	return effects
}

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

// Change is a difference between two results for the same fault. Its Trial has the kind "none" if it is about the lab
// without faults.
type Change struct {
	Trial Trial `json:"trial"`
	// About is what has changed: a workload, "recovery", a node or an invariant. Was and Now describe it.
	About string `json:"about"`
	Was   string `json:"was"`
	Now   string `json:"now"`
	Worse bool   `json:"worse"`
	// Workload and the following fields are only set if the effect on a workload has changed.
	Workload string  `json:"workload"`
	Before   Effect  `json:"before"`
	After    Effect  `json:"after"`
	Failed   float64 `json:"failed_difference"` // above 0 if more requests fail than before
}

// Comparison is what got better or worse since an earlier result.
type Comparison struct {
	Changes []Change
	// Compared are the faults of the later result that could be compared. Uncompared are those that were measured in only
	// one of the results.
	Compared, Uncompared []Trial
}

// Limits for reporting a change. Smaller differences happen by chance, too.
const (
	minChange = 0.05 // between two shares of failed requests
	minSlower = 0.05 // seconds between two medians, in addition to slowFactor
)

var longerRecovery = recovery.Limits{Factor: 2, Seconds: 5}

// noFault stands for the healthy lab in a comparison.
const noFault = "none"

// Since compares the result with an earlier one.
func (r Result) Since(before Result) Comparison {
	c := Comparison{Changes: baselineChanges(before, r)}
	matched := map[int]bool{}
	for _, o := range r.Outcomes {
		i := before.counterpart(o)
		switch {
		case !o.measured():
		case i >= 0 && before.Outcomes[i].measured():
			matched[i], c.Compared = true, append(c.Compared, o.Trial)
			was := before.Outcomes[i]
			c.Changes = slices.Concat(c.Changes, effectChanges(before, r, was, o), recoveryChanges(was, o), damageChanges(was, o), invariantChanges(before, r, was, o))
		case i >= 0 && len(o.Violations) > 0: // they do not depend on what users noticed
			c.Compared = append(c.Compared, o.Trial)
			c.Changes = append(c.Changes, invariantChanges(before, r, before.Outcomes[i], o)...)
		case before.lacks(o.Trial):
			c.Compared = append(c.Compared, o.Trial)
			if _, weak := r.finding(o); weak {
				c.Changes = append(c.Changes, Change{Trial: o.Trial, About: o.Target, Was: "does not exist", Now: "is a weak point", Worse: true})
			}
		default:
			c.Uncompared = append(c.Uncompared, o.Trial)
		}
	}
	for i, was := range before.Outcomes {
		if !matched[i] && was.measured() {
			c.Uncompared = append(c.Uncompared, was.Trial)
		}
	}
	if c.Changes == nil {
		c.Changes = []Change{}
	}
	return c
}

// measured reports whether an outcome shows anything about the lab.
func (o Outcome) measured() bool { return o.harmful() || o.Error == "" && o.Worst() != Unknown }

// counterpart returns the index of the outcome that stands for the same fault as o, or -1.
func (r Result) counterpart(o Outcome) int {
	isSame := func(was Outcome) bool { return was.subject() == o.subject() && was.Target == o.Target }
	if i := slices.IndexFunc(r.Outcomes, isSame); i >= 0 { // several named nodes can have one role
		return i
	}
	if i := slices.IndexFunc(r.Outcomes, func(was Outcome) bool { return was.subject() == o.subject() }); i >= 0 {
		return i
	}
	if o.Kind == pairKind || slices.ContainsFunc(o.Effects, func(e Effect) bool { return slices.Contains(o.nodes(), e.Node) }) {
		return -1 // another node has other users
	}
	return slices.IndexFunc(r.Outcomes, func(was Outcome) bool {
		return was.Kind == o.Kind && was.Role == o.Role && (slices.Contains(was.Like, o.Target) || slices.Contains(o.Like, was.Target))
	})
}

// scope returns the nodes and links of the healthy lab, and the names of its invariants.
func (e *explorer) scope() (targets, invariants []string) {
	for _, n := range e.healthy.Nodes {
		targets = append(targets, n.Name)
	}
	for _, l := range e.healthy.Links {
		targets = append(targets, l.From+arrow+l.To)
	}
	for _, i := range e.options.Invariants {
		invariants = append(invariants, i.Name)
	}
	return slices.Compact(slices.Sorted(slices.Values(targets))), invariants
}

// lacks reports whether the target of a trial is known not to have been part of the lab.
func (r Result) lacks(t Trial) bool {
	targets := strings.Split(t.Target, and)
	return len(r.Targets) > 0 && slices.ContainsFunc(targets, func(target string) bool { return !slices.Contains(r.Targets, target) })
}

// baselineChanges compares the labs without faults. A lab that has become worse in itself would hide the effects of faults.
func baselineChanges(before, after Result) []Change {
	var changes []Change
	for _, now := range after.Baseline {
		i := slices.IndexFunc(before.Baseline, func(f Figures) bool { return f.Workload == now.Workload })
		if i < 0 {
			continue
		}
		was := before.Baseline[i]
		c := Change{Trial: Trial{Kind: noFault, Fault: []string{}}, About: now.Workload, Workload: now.Workload,
			Before: Effect{Figures: was, Level: None}, After: Effect{Figures: now, Level: None}, Failed: now.Failed - was.Failed}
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
	c.Was, c.Now, c.Worse = "p50 "+numfmt.Seconds(c.Before.P50), "p50 "+numfmt.Seconds(c.After.P50), c.After.P50 > c.Before.P50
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
	for _, users := range slices.Sorted(maps.Keys(effects)) {
		e := effects[users]
		was, ok := earlier[users]
		if !ok || e.Level == Unknown || was.Level == Unknown {
			continue
		}
		c := Change{Trial: after.Trial, About: e.Workload, Was: was.Cell(), Now: e.Cell(), Workload: e.Workload, Before: was, After: e, Failed: e.Failed - was.Failed}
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
		if worse := slices.Index([]DamageKind{Restarted, Silent, Unhealthy, Exited}, d.Kind) + 1; d.Node == node && worse > rank {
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
			changes = append(changes, Change{Trial: after.Trial, About: node, Was: was, Now: now, Worse: rank > earlier})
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
		if now == violated && was != violated && !before.broken() || now == holds && was == violated {
			changes = append(changes, Change{Trial: after.Trial, About: name, Was: was, Now: now, Worse: now == violated})
		}
	}
	return changes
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

// uncertainty returns how much the share of failed requests may differ by chance. If users only notice the beginning of a
// fault, such as an election, the share depends on how long that happened to take.
func (e Effect) uncertainty() float64 { return (e.High - e.Low) / 4 }

func (r Result) hold() float64 { return cmp.Or(r.Hold, DefaultHold.Seconds()) }

// subject returns what was tried, in the same words in each result: kill redis-2, kill leader.
func (o Outcome) subject() string { return o.Kind + " " + cmp.Or(o.Role, o.Target) }

// byUsers returns the effect on each workload. If a role was tried, another node may have had it in the result to compare
// with. So it returns the worst effect on the users of that role, and on all others.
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

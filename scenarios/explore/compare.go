package explore

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/explore/gate"
)

// Change is a difference between two results for the same fault. Its Trial has the kind "none" if it is about the lab
// without faults.
type Change struct {
	Trial Trial `json:"trial"`
	// About is what has changed: a workload, "recovery", a node or an invariant. Was and Now describe it.
	About string `json:"about"`
	Was   string `json:"was"`
	Now   string `json:"now"`
	// Worse means that the change fails the comparison. With Unjudged, it does so because Now could not be measured.
	Worse    bool `json:"worse"`
	Unjudged bool `json:"unjudged,omitempty"`
	// Workload and the following fields are only set if the effect on a workload has changed.
	Workload string  `json:"workload"`
	Before   Effect  `json:"before"`
	After    Effect  `json:"after"`
	Failed   float64 `json:"failed_difference"` // above 0 if more requests fail than before
}

// Comparison is what got better or worse since an earlier result.
type Comparison struct {
	Changes []Change
	// Gate has the verdict. It fails exactly if one of the Changes is worse.
	Gate gate.Comparison
}

// noFault stands for the healthy lab in a comparison.
var noFault = Trial{Kind: "none", Fault: []string{}}

// Since compares the result with an earlier one.
func (r Result) Since(before Result) Comparison {
	c := Comparison{Changes: []Change{}}
	c.add(baselineChanges(before, r)...)
	c.addRemoved(before, r)
	matched := map[int]bool{}
	for _, o := range r.Outcomes {
		i := before.counterpart(o)
		switch {
		case i < 0 || !before.Outcomes[i].measured():
			c.addNew(before, r, i, o)
		case !matched[i] || o.measured(): // a further node with the same place need not be judged
			c.addCompared(before, r, before.Outcomes[i], o)
		}
		matched[i] = true
	}

	for i, was := range before.Outcomes {
		switch {
		case matched[i], !was.measured():
		case r.deselects(was.Trial):
			c.Gate.Add(gate.Uncompared, was.Words(), "left out by --only or --skip")
		default:
			c.add(unjudged(was.Trial, "the fault", "measured", r.whyMissing(was.Trial)))
		}
	}
	if failures := c.Gate.Failures(); len(failures) > 0 && !slices.ContainsFunc(c.Changes, Change.isWorse) {
		c.Changes = append(c.Changes, unjudged(noFault, failures[0].Subject, "", failures[0].Detail))
	}
	return c
}

func (c Change) isWorse() bool { return c.Worse }

func unjudged(t Trial, about, was, why string) Change {
	return Change{Trial: t, About: about, Was: was, Now: why, Worse: true, Unjudged: true}
}

func (c *Comparison) add(changes ...Change) {
	for _, change := range changes {
		c.Changes = append(c.Changes, change)
		subject, detail := change.Trial.Words(), change.About+": "+change.Now
		if change.Trial.Kind == noFault.Kind {
			subject = "without faults"
		}
		if change.Unjudged {
			c.Gate.Add(gate.Unjudged, subject, detail)
		} else if change.Worse {
			c.Gate.Add(gate.Worse, subject, detail+" (before: "+change.Was+")")
		}
	}
}

// addRemoved adds the workloads and the invariants that the later result lacks, and names its new workloads.
func (c *Comparison) addRemoved(before, after Result) {
	for _, was := range before.Baseline {
		if !after.hasWorkload(was.Workload) {
			c.add(unjudged(noFault, was.Workload, "measured", "this workload was removed or renamed"))
		}
	}
	for _, now := range after.Baseline {
		if len(before.Baseline) > 0 && !before.hasWorkload(now.Workload) {
			c.Gate.Add(gate.Uncompared, now.Workload, "this workload is new")
		}
	}
	for _, name := range before.Invariants {
		if !slices.Contains(after.Invariants, name) {
			c.add(unjudged(noFault, name, "measured", "this invariant was removed or renamed"))
		}
	}
}

func (r Result) hasWorkload(name string) bool {
	return slices.ContainsFunc(r.Baseline, func(f Figures) bool { return f.Workload == name })
}

// addCompared adds the outcome of a fault that the earlier result has measured.
func (c *Comparison) addCompared(before, after Result, was, o Outcome) {
	if o.Error != "" || !o.measured() {
		c.add(unjudged(o.Trial, "the fault", "measured", cmp.Or(o.Error, NoEvidence)))
		return
	}

	c.Gate.Compared = append(c.Gate.Compared, o.Words())
	c.add(slices.Concat(effectChanges(before, after, was, o), recoveryChanges(was, o), damageChanges(was, o),
		invariantChanges(before, after, was, o))...)
}

// NoEvidence explains the level Unknown.
const NoEvidence = "the fault was not verified, or there were too few requests"

// addNew adds the outcome of a fault that the earlier result has not measured. i is its counterpart, or -1.
func (c *Comparison) addNew(before, after Result, i int, o Outcome) {
	switch finding, weak := after.finding(o); {
	case !weak:
	case i >= 0 && len(o.Violations) > 0: // they do not depend on what users noticed
		c.add(invariantChanges(before, after, before.Outcomes[i], o)...)
	case before.lacks(o.Trial):
		c.Changes = append(c.Changes,
			Change{Trial: o.Trial, About: o.Target, Was: "does not exist", Now: "is a weak point", Worse: true})
		c.Gate.Add(gate.AtNewTarget, o.Words(), finding.Text)
	default:
		c.Gate.Add(gate.NewlyCovered, o.Words(), finding.Text)
	}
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

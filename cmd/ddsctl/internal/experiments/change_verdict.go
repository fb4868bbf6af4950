package experiments

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// undecided returns a result without a table.
func (c change) undecided(problem string) result {
	e := c.experiment
	return result{Name: e.Name, Label: e.Label, Figure: experiment.Title(e), Problem: problem, heading: e.Label}
}

// judge compares the working tree with the revision. The gain is what the fault has hurt in the revision: its failed
// requests, or else its latency. The other figure is the price.
func (c change) judge(control, own side) result {
	e, before, after := c.experiment, control.faulty, own.faulty
	damage := control.damage(e)
	onlySlows := damage.Gain != experiment.Worse && damage.Price == experiment.Worse
	if onlySlows {
		e = withFigures(e, latency, failures)
		before, after = swapped(before), swapped(after)
	}

	r := resultOf(experiment.Table{Experiment: e, Trials: []experiment.Trial{before, after}})
	d, v := &r.Designs[1], experiment.Weigh(e, before, after)
	if v.Outcome == experiment.Unknown {
		return r
	}

	d.Verdict, d.Why = expect.Fails, ""
	switch harm := c.harmWithoutFault(control, own); {
	case v.Outcome == experiment.Harmed:
	case harm != "":
		r.overrule("worse", "without the fault, "+harm, cell.Bad)
		d.Harms = append(d.Harms, "without the fault, "+harm)
	case control.isUnhurt(c.experiment) && own.isUnhurt(c.experiment):
		r.overrule("not compared", "", cell.Warn)
		r.withhold("The fault hurts neither side, so it cannot show what the change does. " +
			"Choose a fault that these requests depend on: `ddsctl explore` finds one.")
	case v.Outcome == experiment.Incomplete && !onlySlows && len(v.Harms) == 0: // refused requests have no latency
		r.overrule(v.Gain.String(), "", gainInks[v.Gain])
		d.Verdict = verdictOf(v.Gain == experiment.Better, true)
	case v.Gain == experiment.Better && (v.Outcome == experiment.Improved || !onlySlows):
		d.Verdict = expect.Holds
	}
	return r
}

var gainInks = map[experiment.Change]cell.Ink{
	experiment.Better: cell.Good, experiment.SlightlyBetter: cell.Warn, experiment.Same: cell.Warn,
	experiment.SlightlyWorse: cell.Warn,
}

// swapped returns a trial with its price as its gain, and its gain as its price.
func swapped(t experiment.Trial) experiment.Trial {
	if !t.Valid() || t.Price == nil {
		return t
	}

	gain := t.Result
	t.Value, t.Noise, t.Problem = t.Price.Value, t.Price.Noise, t.Price.Problem
	t.Price = &experiment.Result{Value: gain.Value, Noise: gain.Noise, Requests: gain.Requests, Failed: gain.Failed}
	return t
}

// damage compares a side under the fault with itself without it.
func (s side) damage(e format.Experiment) experiment.Verdict {
	return experiment.Weigh(e, s.healthy, s.faulty)
}

func (s side) isUnhurt(e format.Experiment) bool {
	v := s.damage(e)
	return v.HasPrice && v.Gain >= experiment.Same && v.Price >= experiment.Same && len(v.Harms) == 0
}

// harmWithoutFault describes what the change breaks in the healthy project, or returns "". Latency only counts if a
// guardrail notices it, because a few milliseconds differ by chance.
func (c change) harmWithoutFault(control, own side) string {
	e := c.experiment
	e.Price = nil

	switch v := experiment.Weigh(e, control.healthy, own.healthy); {
	case v.Outcome != experiment.Harmed:
		return ""
	case len(v.Harms) > 0:
		return v.Harms[0].Text
	}
	return fmt.Sprintf("%d of %d requests fail", own.healthy.Failed, own.healthy.Requests)
}

// overrule replaces the outcome of the working tree with one that the table cannot know.
func (r *result) overrule(remark, detail string, ink cell.Ink) {
	row := &r.drawn[1]
	row.Remark, row.Detail, row.Ink = remark, detail, ink
	row.Price.GainInk, row.Price.Ink = ink, ink
	r.Designs[1].Outcome = strings.TrimSuffix(remark+": "+detail, ": ")
}

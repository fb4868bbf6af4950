package exercise

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/mean"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// gradePersonal grades evidence by the form of the exercise that its seed gives. Whose seed that is, only a class knows.
func gradePersonal(ex format.Exercise, e Evidence) Result {
	refuse := func(v expect.Verdict, why string) Result {
		refusal := Check{Text: check.AnswerPrefix + e.Answer, Verdict: v, Why: why}
		return Result{Exercise: ex.ID, Worth: ex.Worth(), Verdict: v, Checks: []Check{refusal}}
	}
	ex, err := ex.For(e.Seed)
	switch {
	case err != nil:
		return refuse(expect.Unknown, err.Error())
	case ex.Drawn == nil:
		return refuse(expect.Unknown, "the evidence is for a personal question, but this copy of the exercise has no parameters")
	case !maps.Equal(ex.Drawn.Parameters, e.Parameters):
		return refuse(expect.Fails, "the evidence has other parameters than its seed gives")
	}
	result := gradeKeepingPoints(ex, e)
	if n := ex.Predict.Number; n != nil && n.Measure.Value != "" && result.Verdict != expect.Unknown {
		if why := misfit(n.Measure.Steps, *ex.Drawn, *e.Measure); why != "" {
			return refuse(expect.Unknown, "the measurement does not fit the parameters: "+why)
		}
	}
	return result
}

// misfit returns what the Snapshots of a sample show differently than the steps have left it, or "". It compares only
// what does not depend on the speed of the machine: rates, and the nodes and delays of faults.
func misfit(steps []format.Step, d format.Drawn, s Sample) string {
	rates := map[string]float64{}
	var faults []fault.Spec
	for _, step := range steps {
		for _, w := range d.Workloads {
			w = w.WithDefaults()
			if t := step.Traffic; t != nil && (t.Workload == "" || t.Workload == w.Name) {
				rates[w.Name] = t.Rate
			}
		}
		if step.Heal {
			faults = nil
		}
		if spec, err := fault.Parse(step.Inject); err == nil && !fault.TraitsOf(spec.Kind).Instant && spec.For == 0 {
			faults = append(faults, spec)
		}
	}
	why := ""
	for _, w := range d.Workloads {
		if w = w.WithDefaults(); rates[w.Name] > 0 && even(w) && w.Loop != workload.LoopClosed {
			why = cmp.Or(why, otherRate(w, rates[w.Name], s))
		}
	}
	for _, spec := range faults {
		why = cmp.Or(why, otherFault(spec, d.Parameters, s))
	}
	return why
}

// otherRate describes the rate of a workload if it differs from the given one by more than chance explains.
func otherRate(w workload.Spec, rate float64, s Sample) string {
	var asked []float64
	first := s.To
	for _, shot := range s.Snapshots {
		for _, t := range shot.Traffic {
			// An earlier report may include the time before the rate was changed.
			if since := cmp.Or(t.Since, shot.Time); t.Workload == w.Name && !since.Before(s.From) {
				asked = append(asked, t.Asked)
				if since.Before(first) {
					first = since
				}
			}
		}
	}
	if len(asked) == 0 {
		return "there is no report of " + w.Name
	}
	seconds, requests := max(s.To.Sub(first).Seconds(), 0.5), 2.0
	if w.Arrival.Process == workload.ProcessPoisson {
		requests += 4 * math.Sqrt(rate*seconds)
	}
	if math.Abs(mean.Of(asked)-rate) <= 0.05*rate+requests/seconds {
		return ""
	}
	return fmt.Sprintf("%s sent %s requests per second instead of %s",
		w.Name, withUnit(mean.Of(asked), ""), withUnit(rate, ""))
}

// otherFault describes a fault that the sample lacks: one on a node that is a parameter, or one with a delay.
func otherFault(spec fault.Spec, parameters map[string]string, s Sample) string {
	seen := func(is func(telemetry.Fault) bool) bool {
		return slices.ContainsFunc(s.Snapshots, func(shot telemetry.Snapshot) bool { return slices.ContainsFunc(shot.Faults, is) })
	}
	ends := strings.FieldsFunc(strings.NewReplacer("<->", ",", "->", ",").Replace(strings.Join(spec.Targets, ",")),
		func(r rune) bool { return r == ',' || r == '|' })
	for _, name := range slices.Sorted(maps.Values(parameters)) {
		node := len(s.Snapshots) > 0 && slices.ContainsFunc(s.Snapshots[0].Nodes, func(n telemetry.Node) bool { return n.Name == name })
		if node && !spec.Random && slices.Contains(ends, name) && !seen(func(f telemetry.Fault) bool { return slices.Contains(f.Nodes, name) }) {
			return name + " had no fault"
		}
	}
	delay, err := time.ParseDuration(spec.Params["delay"])
	hasDelay := func(f telemetry.Fault) bool {
		mean, _ := f.Delays()
		return mean == delay
	}
	if fault.TraitsOf(spec.Kind).Delays && err == nil && !seen(hasDelay) {
		return "no link had a delay of " + delay.String()
	}
	return ""
}

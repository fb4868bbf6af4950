package simulate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/figure"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// gap is something that the real lab does and the simulation does not. Later results say nothing about the lab.
type gap struct {
	start time.Duration // since the start of the record
	why   string
}

// firstGap returns the earliest gap of the run, and false if it has none.
func (p *player) firstGap() (gap, bool) {
	if name, found := p.incompleteService(); found {
		return gap{why: fmt.Sprintf("the model of %s lacks %s", name, p.world.model.Services[name].Lacks)}, true
	}

	gaps := slices.Clone(p.gaps)
	for _, s := range p.record.Steps {
		if s.State == record.Skipped {
			gaps = append(gaps, gap{start: s.At, why: fmt.Sprintf("the simulation skipped the step %q", s.Text)})
		}
	}
	if len(gaps) == 0 {
		return gap{}, false
	}
	return slices.MinFunc(gaps, func(a, b gap) int { return cmp.Compare(a.start, b.start) }), true
}

// noteDraining starts a gap if one of the stopped nodes would go on serving for a while. Simulated nodes stop at once.
func (p *player) noteDraining(stopped []int) {
	for _, n := range stopped {
		service := p.world.nodes[n].service
		if slices.Contains(p.lab.Project.Services[service].Command, "--drain") {
			why := fmt.Sprintf("%s drains before it stops, and a simulated node stops at once", service)
			p.gaps = append(p.gaps, gap{start: p.world.Now() - p.begin, why: why})
		}
	}
}

// incompleteService returns a service that requests reach, and whose model lacks something.
func (p *player) incompleteService() (name string, found bool) {
	services := p.world.model.Services
	reached := map[string]bool{}
	var visit func(name string)
	visit = func(name string) {
		if reached[name] {
			return
		}
		reached[name] = true
		for _, call := range services[name].Calls {
			for _, next := range call.To {
				visit(next)
			}
		}
	}
	for _, source := range p.world.sources {
		for _, target := range source.asks {
			visit(p.world.nodes[target].service)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(reached)) {
		if services[name].Lacks != "" {
			return name, true
		}
	}
	return "", false
}

// withhold makes the results of a judged record unknown if they were measured after the start of the gap.
func (g gap) withhold(r *record.Record) {
	for i, e := range r.Expectations {
		if e.Verdict != expect.Unknown && e.To > g.start {
			r.Expectations[i] = withheld(e, g.why)
		}
	}

	affected := map[string]bool{}
	for _, phase := range r.Phases {
		affected[phase.Name] = phase.End > g.start
	}
	for _, f := range r.Figures {
		for i := range f.Lines {
			withholdPoints(&f.Lines[i], affected)
		}
	}
	r.Conclude()
}

// aboutLeaders matches an expectation about the metric leaders, with or without a function around it.
var aboutLeaders = lazyre.New(`^\s*(\w+\s*\(\s*)?leaders\b`)

// withholdLeaders makes the number of leaders unknown. It would always be 0, because simulated nodes elect nobody.
func withholdLeaders(r *record.Record) {
	for i, e := range r.Expectations {
		if aboutLeaders.MatchString(e.Text) {
			r.Expectations[i] = withheld(e, "a simulation holds no elections")
			r.Conclude()
		}
	}
}

// withheld returns the result without its measurement, as unknown.
func withheld(e expect.Result, why string) expect.Result {
	return expect.Result{Text: e.Text, Expected: e.Expected, From: e.From, To: e.To, Verdict: expect.Unknown, Why: why}
}

// withholdPoints makes the points of some phases unknown.
func withholdPoints(line *figure.Drawn, phases map[string]bool) {
	known := []figure.Point{}
	for _, point := range line.Points {
		if phases[point.Phase] {
			line.Missing = append(line.Missing, point.X)
		} else {
			known = append(known, point)
		}
	}
	line.Points = known
	slices.Sort(line.Missing)
}

package script

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Limits of a scenario.
const (
	maxPhase = time.Hour
	maxScale = 200
	maxSeeds = 1 << 62
)

// Decode reads a scenario file. name is the prefix of error messages. The error lists all problems: diag.Problems.
func Decode(name string, data []byte) (*Scenario, error) {
	s := &Scenario{}
	places, err := strict.Decode(name, data, s, "a scenario")
	if err != nil {
		return nil, err
	}
	s.places = places
	if s.Seed == 0 {
		s.Seed = 1
	}
	if s.Settle == 0 {
		s.Settle = workload.Duration(2 * time.Second)
	}
	c := &check{s: s, names: map[string]bool{}, phases: map[string]bool{}}
	c.all()
	if err := c.problems.Err(); err != nil {
		return nil, err
	}
	return s, nil
}

// Expectations returns the compiled expectations of a run: those for all runs, and those of its entry in Compare.
func (s *Scenario) Expectations(entry Compare) ([]expect.Expectation, error) {
	all := slices.Clone(s.expectations)
	for _, text := range entry.Expect {
		e, err := expect.Compile(text)
		if err != nil {
			return nil, err
		}
		all = append(all, e)
	}
	return all, nil
}

// Length returns the length of all phases if none ends early.
func (s *Scenario) Length() time.Duration {
	var sum time.Duration
	for _, p := range s.Phases {
		sum += p.For.Std()
	}
	return sum
}

// check collects the problems of a decoded Scenario.
type check struct {
	s        *Scenario
	problems diag.Problems
	names    map[string]bool // names of steps
	phases   map[string]bool
}

func (c *check) add(path, format string, args ...any) {
	c.problems = append(c.problems, c.s.places.Problem(path, format, args...))
}

func (c *check) all() {
	if c.s.Seed > maxSeeds {
		c.add("seed", "seed must be at most %d", uint64(maxSeeds))
	}
	c.workloads()
	for i := range c.s.Phases {
		c.phase(fmt.Sprintf("phases[%d]", i), c.s.Phases[i])
	}
	for i, h := range c.s.Histories {
		if err := h.Validate(); err != nil {
			c.add(fmt.Sprintf("histories[%d]", i), "%s", err)
		}
	}
	for i, text := range c.s.Expect {
		if e, ok := c.expectation(fmt.Sprintf("expect[%d]", i), text); ok {
			c.s.expectations = append(c.s.expectations, e)
		}
	}
	for i, f := range c.s.Figures {
		for _, p := range f.Check(func(name string) bool { return c.phases[name] }) {
			c.add(strict.Join(fmt.Sprintf("figures[%d]", i), p.Path), "%s", p.Err)
		}
	}
	names := map[string]bool{}
	for i, entry := range c.s.Compare {
		at := fmt.Sprintf("compare[%d]", i)
		if names[entry.Name] {
			c.add(strict.Join(at, "name"), "two runs are called %q", entry.Name)
		}
		names[entry.Name] = true
		for j, text := range entry.Expect {
			c.expectation(fmt.Sprintf("%s.expect[%d]", at, j), text)
		}
	}
}

func (c *check) workloads() {
	for i, spec := range c.s.Workloads {
		if problems, ok := errors.AsType[workload.Problems](spec.Validate()); ok {
			for _, p := range problems {
				c.add(strict.Join(fmt.Sprintf("workloads[%d]", i), p.Field), "%s %s", strict.Last(p.Field), p.Text)
			}
		}
	}
}

func (c *check) expectation(at, text string) (expect.Expectation, bool) {
	e, err := expect.Compile(text)
	if err != nil {
		c.add(at, "%s", err)
		return e, false
	}
	phase, steps := e.Marks()
	if phase != "" && !c.phases[phase] {
		c.unknown(at, "phase", phase, c.phases)
	}
	for _, step := range steps {
		if !c.names[step] {
			c.unknown(at, "step", step, c.names)
		}
	}
	return e, true
}

func (c *check) unknown(at, what, name string, known map[string]bool) {
	all := slices.Sorted(maps.Keys(known))
	if near := spelling.Nearest(name, all); near != "" {
		c.add(at, "there is no %s %q; did you mean %q?", what, name, near)
		return
	}
	c.add(at, "there is no %s %q; use one of %v", what, name, all)
}

func (c *check) phase(at string, p Phase) {
	if c.phases[p.Name] {
		c.add(strict.Join(at, "name"), "two phases are called %q", p.Name)
	}
	c.phases[p.Name] = true
	if p.For.Std() < 100*time.Millisecond || p.For.Std() > maxPhase {
		c.add(strict.Join(at, "for"), "a phase must last from 100ms to %s, not %s", maxPhase, p.For)
	}
	c.condition(strict.Join(at, "until"), p.Until)
	for i, t := range p.Traffic {
		c.traffic(fmt.Sprintf("%s.traffic[%d]", at, i), t)
	}
	for i, s := range p.Steps {
		if s.Heal == "true" && !c.names[s.Heal] {
			p.Steps[i].Heal = "all"
		}
		c.step(fmt.Sprintf("%s.steps[%d]", at, i), p.Steps[i], p)
	}
}

func (c *check) condition(at, text string) {
	if text == "" {
		return
	}
	if _, err := expect.CompileCondition(text); err != nil {
		c.add(at, "%s", err)
	}
}

func (c *check) step(at string, s Step, p Phase) {
	if s.Name != "" {
		if c.names[s.Name] {
			c.add(strict.Join(at, "name"), "two steps are called %q", s.Name)
		}
		c.names[s.Name] = true
	}
	acts := 0
	for _, there := range []bool{
		s.Inject != nil, s.Heal != "", s.Traffic != nil, s.Scale != nil, s.Run != nil, s.Wait > 0, s.Until != "",
		s.Send != nil, s.Await != "", s.Release,
	} {
		if there {
			acts++
		}
	}
	if acts != 1 {
		const keys = "inject, heal, traffic, scale, run, wait, until, send, await and release"
		c.add(at, "a step needs exactly one of %s; this one has %d", keys, acts)
	}
	if s.At < 0 || s.At.Std() > p.For.Std() {
		c.add(strict.Join(at, "at"), "the phase lasts %s, but the step starts at %s", p.For, s.At)
	}
	c.condition(strict.Join(at, "when"), s.When)
	c.condition(strict.Join(at, "until"), s.Until)
	if s.Wait > p.For {
		c.add(strict.Join(at, "wait"), "the phase lasts %s, but the step waits for %s", p.For, s.Wait)
	}
	if s.Within != 0 && s.When == "" && s.Until == "" && s.Run == nil && s.Await == "" {
		c.add(strict.Join(at, "within"), "within is the timeout of a condition: add when")
	}
	if s.MaxHits != 0 && s.Await != "hit" {
		c.add(strict.Join(at, "max_hits"), "max_hits limits the requests that a fault hits: add await: hit")
	}
	if s.Invariant != "" && s.Run == nil {
		c.add(strict.Join(at, "invariant"), "invariant says what a command checks: add run")
	}
	if s.Inject != nil {
		if _, err := fault.Parse(s.Inject); err != nil {
			text := err.Error()
			if next := hint.Of(err); next != "" {
				text += "; " + next
			}
			c.add(strict.Join(at, "inject"), "%s", text)
		}
	}
	if s.Heal != "" && s.Heal != "all" && !c.names[s.Heal] {
		c.unknown(strict.Join(at, "heal"), "earlier step", s.Heal, c.names)
	}
	if s.Traffic != nil {
		c.traffic(strict.Join(at, "traffic"), *s.Traffic)
	}
	for name, n := range s.Scale {
		if n < 0 || n > maxScale {
			c.add(strict.Join(at, "scale."+name), "a service can have from 0 to %d nodes, not %d", maxScale, n)
		}
	}
	if s.Run != nil {
		if len(s.Run.Run) == 0 {
			c.add(strict.Join(at, "run"), "the command is empty")
		}
		if _, err := regexp.Compile(s.Run.Match); err != nil {
			c.add(strict.Join(at, "run.match"), "%s", err)
		}
	}
}

func (c *check) traffic(at string, t Traffic) {
	if t.Change().Empty() {
		c.add(at, "this does not change the traffic: add rate, arrival, pause, keys or mix")
	}
}

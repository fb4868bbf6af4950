package format

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/strict"
)

func (c *check) exercises(l *Lab) {
	seen := map[string]bool{}
	for i, e := range l.Exercises {
		at := fmt.Sprintf("exercises[%d]", i)
		if seen[e.ID] {
			c.add(strict.Join(at, "id"), "two exercises are called %q", e.ID)
		}
		for k, need := range e.Needs {
			if !seen[need] {
				c.add(fmt.Sprintf("%s.needs[%d]", at, k), "there is no exercise %q before this one", need)
			}
		}
		seen[e.ID] = true
		if _, known := l.Variants[e.Variant]; e.Variant != "" && !known {
			c.add(strict.Join(at, "variant"), "there is no variant %q", e.Variant)
		}
		c.exercise(at, e)
		if e.Personal != nil {
			e.Personal.workloads = l.With(l.Variants[e.Variant]).Workloads
			c.personal(strict.Join(at, "personal"), e)
		}
		if p := e.Predict; p != nil && len(p.Choices) > 1 && p.Number == nil && p.Answer.IsZero() && l.Answers == "" {
			c.add(strict.Join(at, "predict"), "a question with choices needs an answer, here or in the file that the key answers names")
		}
	}
}

func (c *check) exercise(at string, e Exercise) {
	c.oneOf(at, "an exercise", map[string]bool{"predict": e.Predict != nil, "do": e.Do != nil, "edit": e.Edit != nil})
	if e.Predict != nil {
		c.predict(strict.Join(at, "predict"), e)
	}
	if e.Do != nil {
		c.checks(strict.Join(at, "do.checks"), e.Do.Checks, false)
	}
	if e.Edit != nil {
		for i, name := range e.Edit.Files {
			c.file(fmt.Sprintf("%s.edit.files[%d]", at, i), name)
		}
		c.checks(strict.Join(at, "edit.checks"), e.Edit.Checks, true)
	}
	cost := 0
	for _, h := range e.Hints {
		cost += h.Cost
	}
	if cost > e.Worth() {
		c.add(strict.Join(at, "hints"), "the hints cost %d points, but the exercise is worth %d", cost, e.Worth())
	}
	if _, err := e.Explanation.Open(e.ID); err != nil {
		c.add(strict.Join(at, "explanation"), "%s", err)
	}
	e.CheckMisconceptions(func(path, format string, args ...any) { c.add(strict.Join(at, path), format, args...) })
}

func (c *check) predict(at string, e Exercise) {
	p := e.Predict
	if !c.oneOf(at, "a prediction", map[string]bool{"choices": p.Choices != nil, "number": p.Number != nil}) {
		return
	}
	if n := p.Number; n != nil {
		if !p.Answer.IsZero() {
			c.add(strict.Join(at, "answer"), "the correct number is measured: leave out answer")
		}
		c.number(strict.Join(at, "number"), *n)
		return
	}
	keys := map[string]bool{}
	for i, choice := range p.Choices {
		if keys[choice.Key] {
			c.add(fmt.Sprintf("%s.choices[%d].key", at, i), "two choices have the key %q", choice.Key)
		}
		keys[choice.Key] = true
	}
	_, right := p.Answer.Reveal(e.ID, p.Choices)
	switch {
	case len(p.Choices) < 2:
		c.add(strict.Join(at, "choices"), "a question needs at least two choices, not %d", len(p.Choices))
	case !right && !p.Answer.IsZero():
		c.add(strict.Join(at, "answer"), "the answer is not one of the choices of exercise %q", e.ID)
	}
}

func (c *check) number(at string, n Number) {
	if n.Min != nil && n.Max != nil && *n.Min >= *n.Max {
		c.add(strict.Join(at, "max"), "max is %s, but must be above min", strict.Plain(*n.Max))
	}
	if n.Tolerance.Absolute == 0 && n.Tolerance.Relative == 0 {
		c.add(strict.Join(at, "tolerance"), "a prediction never matches a measured value exactly: add the accepted difference")
	}
	m := n.Measure
	at = strict.Join(at, "measure")
	c.oneOf(at, "a measurement", map[string]bool{"value": m.Value != "", "command": m.Command != nil, "history": m.History != nil})
	switch {
	case m.History != nil:
		c.history(strict.Join(at, "history"), *m.History)
		c.countName(strict.Join(at, "count"), m.Count)
		if m.History.Verdict != "" || m.History.Counts != nil {
			c.add(strict.Join(at, "history"), "a measurement uses a count, whatever the verdict: leave out verdict and counts")
		}
	case m.Count != "":
		c.add(strict.Join(at, "count"), "count can only be used with history")
	}
	c.steps(strict.Join(at, "steps"), m.Steps)
	c.duration(strict.Join(at, "settle"), m.Settle, time.Millisecond, 10*time.Minute)
	c.duration(strict.Join(at, "window"), m.Window, time.Second, 10*time.Minute)
	if m.Scale < 0 {
		c.add(strict.Join(at, "scale"), "scale is %s, but must be above 0", strict.Plain(m.Scale))
	}
	if m.Command != nil {
		c.command(strict.Join(at, "command"), *m.Command)
		if m.Command.Match != "" && !strings.Contains(m.Command.Match, "(") {
			c.add(strict.Join(at, "command.match"), "the first group of the expression must be the number, but there is no group")
		}
	}
}

func (c *check) checks(at string, checks []Check, files bool) {
	for i, check := range checks {
		at := fmt.Sprintf("%s[%d]", at, i)
		c.oneOf(at, "a check", map[string]bool{"expect": check.Expect != "", "command": check.Command != nil, "file": check.File != nil, "history": check.History != nil,
			"survive": check.Survive != nil, "throughout": check.Throughout != nil})
		if check.Throughout != nil {
			c.throughout(strict.Join(at, "throughout"), check, i)
		}
		if check.Simulated {
			c.simulated(strict.Join(at, "simulated"), check, files && checks[0].Throughout == nil)
		}
		if checks[0].Throughout != nil && disturbsUsers(check) {
			c.add(at, "throughout would count the effects of this check: leave out its faults and changes of traffic")
		}
		c.steps(strict.Join(at, "steps"), check.Steps)
		c.duration(strict.Join(at, "window"), check.Window, time.Second, 10*time.Minute)
		c.duration(strict.Join(at, "within"), check.Within, time.Second, 10*time.Minute)
		if check.Window != 0 && check.Expect == "" {
			c.add(strict.Join(at, "window"), "window can only be used with expect")
		}
		if check.Figure+check.Unit != "" && check.Expect == "" && !check.Command.PrintsNumber() {
			c.add(at, "figure and unit describe a number: they need expect, or a command with number")
		}
		if check.Command != nil {
			c.command(strict.Join(at, "command"), *check.Command)
		}
		if check.History != nil {
			c.history(strict.Join(at, "history"), *check.History)
		}
		if f := check.File; f != nil {
			if !files {
				c.add(strict.Join(at, "file"), "only an edit task can check files")
			}
			c.file(strict.Join(at, "file.path"), f.Path)
			c.pattern(strict.Join(at, "file.match"), f.Match)
		}
	}
}

// simulated validates a check that needs no lab. checkedOnSave reports whether its task is about files alone.
func (c *check) simulated(at string, check Check, checkedOnSave bool) {
	switch {
	case !checkedOnSave:
		c.add(at, "a simulated check judges files before they are applied: it needs an edit task without throughout")
	case check.Command == nil:
		c.add(at, "only a command can be simulated")
	case len(check.Steps) > 0 || check.Within != 0:
		c.add(at, "a simulated check runs without the lab: leave out steps and within")
	case check.Command.Exit == ExitCannotSimulate:
		c.add(at, "the exit code %d means that the check cannot simulate something: expect another", ExitCannotSimulate)
	}
}

func (c *check) throughout(at string, check Check, position int) {
	if position > 0 || len(check.Steps) > 0 || check.Within != 0 {
		c.add(at, "throughout judges the time before the checks: make it the first one, without steps and within")
	}
	c.steps(strict.Join(at, "reset"), check.Throughout.Reset)
}

// disturbsUsers reports whether a check injects a fault or changes the traffic.
func disturbsUsers(check Check) bool {
	disturbs := func(s Step) bool { return s.Inject != nil || s.Traffic != nil }
	during := check.History != nil && slices.ContainsFunc(check.History.During, disturbs)
	return during || check.Survive != nil || slices.ContainsFunc(check.Steps, disturbs)
}

func (c *check) steps(at string, steps []Step) {
	for i, s := range steps {
		at := fmt.Sprintf("%s[%d]", at, i)
		c.oneOf(at, "a step", map[string]bool{"inject": s.Inject != nil, "heal": s.Heal, "traffic": s.Traffic != nil,
			"run": s.Run != nil, "wait": s.Wait != 0, "until": s.Until != "",
			"send": s.Send != nil, "await": s.Await != "", "release": s.Release})
		c.duration(strict.Join(at, "wait"), s.Wait, time.Millisecond, 10*time.Minute)
		c.duration(strict.Join(at, "within"), s.Within, time.Second, 10*time.Minute)
		if s.Within != 0 && s.Until == "" && s.Run == nil && s.Await == "" {
			c.add(strict.Join(at, "within"), "within can only be used with until, await or run")
		}
		if s.Figure+s.Unit != "" && s.Until == "" && !s.Run.PrintsNumber() {
			c.add(at, "figure and unit describe a number: they need until, or run with number")
		}
		if s.Run != nil {
			c.command(strict.Join(at, "run"), *s.Run)
		}
		if s.Inject != nil && len(s.Inject) < 2 {
			c.add(strict.Join(at, "inject"), "a fault needs a kind and a target, such as [kill, redis-2]")
		}
		if slices.Contains(s.Inject, "--for") {
			c.add(strict.Join(at, "inject"), "the faults of an exercise are healed after the measurement: leave out --for")
		}
	}
}

func (c *check) command(at string, command Command) {
	c.duration(strict.Join(at, "timeout"), command.Timeout, 100*time.Millisecond, 10*time.Minute)
	c.pattern(strict.Join(at, "match"), command.Match)
	if r := command.Number; r != nil && r.Min != nil && r.Max != nil && *r.Min > *r.Max {
		c.add(strict.Join(at, "number"), "the range from %s to %s is empty", strict.Plain(*r.Min), strict.Plain(*r.Max))
	}
}

package format

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/namecheck"
	"github.com/ddsctl/ddsctl/labs/code/strict"
)

// personal checks the personal form of an exercise with the first values of its parameters. Every command that opens
// the lab pays for this, so the other values are left to CheckPersonal.
func (c *check) personal(at string, e Exercise) {
	p, before := e.Personal, len(c.problems)
	if e.Predict == nil || e.Predict.Number == nil {
		c.add(at, "only a question about a number can have parameters; choices are shuffled without this key")
	}
	if len(p.Parameters) == 0 {
		c.add(strict.Join(at, "parameters"), "there is no parameter: add one, such as rate: [20, 40, 80]")
	}
	for _, name := range slices.Sorted(maps.Keys(p.Parameters)) {
		switch at, use := strict.Join(at, "parameters."+name), "{{"+name+"}}"; {
		case placeholder.ReplaceAllString(use, "$1") != name:
			c.add(at, "%q is not a valid name: use lower-case letters, digits and _", name)
		case len(p.Parameters[name]) < 2:
			c.add(at, "a parameter needs at least two values")
		}
	}
	if p.Hints != nil && len(p.Hints) != len(e.Hints) {
		c.add(strict.Join(at, "hints"), "there are %d hints, but they replace the exercise's %d", len(p.Hints), len(e.Hints))
	}
	for i, h := range p.Hints {
		if h.Cost != 0 {
			c.add(fmt.Sprintf("%s.hints[%d].cost", at, i), "the hint costs as much as the one that it replaces: leave out cost")
		}
	}
	if len(c.problems) == before {
		c.drawn(at, e, p.Samples()[0])
	}
}

// drawn checks a question with some values of its parameters. It returns false if there is no such question.
func (c *check) drawn(at string, e Exercise, values map[string]string) (Exercise, bool) {
	e, err := e.With(values)
	if problems, ok := errors.AsType[diag.Problems](err); ok {
		for _, p := range problems {
			c.add(strict.Join(at, "number."+p.Field), "%s", p.Text)
		}
	} else if err != nil {
		c.add(at, "%s", err)
	} else {
		c.number(strict.Join(at, "number"), *e.Predict.Number)
	}
	return e, err == nil
}

// CheckPersonal checks the personal questions with each value of their parameters, and calls more for further checks of
// each valid form. at is the path of its number. The error is diag.Problems.
func (l *Lab) CheckPersonal(services map[string]ComposeService, more func(at string, n Number)) error {
	c := &check{Places: l.places}
	for i, e := range l.Exercises {
		if e.Personal == nil {
			continue
		}
		at, before := fmt.Sprintf("exercises[%d].personal", i), len(c.problems)
		for _, values := range e.Personal.Samples() {
			if one, ok := c.drawn(at, e, values); ok {
				c.names(l, services, namecheck.In(strict.Join(at, "number"), one.Predict.Number))
				more(strict.Join(at, "number"), *one.Predict.Number)
			}
			if len(c.problems) > before { // the other values would repeat them
				break
			}
		}
	}
	return c.problems.Err()
}

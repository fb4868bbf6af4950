package assign

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Change is what an instructor changes about an assignment, as typed. An empty field leaves the assignment as it is.
type Change struct {
	Name      string
	Exercises []string
	Due       string // a time, or "none"
	Zone      string
	Late      string // "none", "all" or a percentage
	Wrong     string // "usual", "free" or a percentage
	Tries     string // a number, or "any"
	Personal  *bool
}

// Empty reports whether nothing is changed.
func (c Change) Empty() bool {
	return c.Name == "" && len(c.Exercises) == 0 && c.Due == "" && c.Zone == "" && c.Late == "" && c.Wrong == "" && c.Tries == "" && c.Personal == nil
}

// Apply returns the assignment that a change creates or updates, given the existing ones. Without a name, it updates the
// assignment with the same exercises, or creates one that has the name of its first lab or exercise.
func (c Change) Apply(existing []class.Assignment) (class.Assignment, error) {
	a := class.Assignment{Name: c.Name, Late: 100}
	if c.Name == "" {
		if len(c.Exercises) == 0 {
			return a, errors.New("name the labs to assign, or an existing assignment with --name")
		}
		a.Name = strings.ReplaceAll(c.Exercises[0], "/", "-")
	}
	i := slices.IndexFunc(existing, func(e class.Assignment) bool {
		return e.Name == c.Name || c.Name == "" && (e.Name == a.Name || equal(e.Exercises, c.Exercises))
	})
	if i >= 0 {
		a = existing[i]
	} else if len(c.Exercises) == 0 {
		return a, unknown(c.Name, existing)
	}
	if len(c.Exercises) > 0 {
		a.Exercises = slices.Compact(slices.Sorted(slices.Values(c.Exercises)))
	}
	if err := c.rules(&a); err != nil {
		return a, err
	}
	return a, c.due(&a)
}

func (c Change) due(a *class.Assignment) error {
	if c.Due == "" && c.Zone == "" {
		return nil
	}
	if c.Due == "none" {
		a.Due, a.Zone, a.Extensions = class.Assignment{}.Due, "", nil
		return nil
	}
	name := c.Zone
	if name == "" {
		name = a.Zone
	}
	zone, err := Zone(name)
	if err != nil {
		return err
	}
	a.Zone = name
	if c.Due == "" {
		return nil // the same moment, shown in another zone
	}
	a.Due, err = Time(c.Due, zone)
	return err
}

func (c Change) rules(a *class.Assignment) error {
	if c.Personal != nil {
		a.Personal = *c.Personal
	}
	if c.Late != "" {
		late, err := percentage(c.Late, map[string]int{"none": 0, "all": 100})
		if err != nil {
			return fmt.Errorf("late work: %w", err)
		}
		a.Late = late
	}
	if c.Wrong == "usual" {
		a.WrongCost = nil
	} else if c.Wrong != "" {
		cost, err := percentage(c.Wrong, map[string]int{"free": 0})
		if err != nil {
			return fmt.Errorf("wrong answers: %w", err)
		}
		a.WrongCost = &cost
	}
	if c.Tries == "any" {
		a.Tries = 0
	} else if c.Tries != "" {
		tries, err := strconv.Atoi(c.Tries)
		if err != nil || tries < 1 {
			return fmt.Errorf("%q is not a number of tries: use 1 or more, or any", c.Tries)
		}
		a.Tries = tries
	}
	return nil
}

func percentage(text string, words map[string]int) (int, error) {
	if value, known := words[text]; known {
		return value, nil
	}
	value, err := strconv.Atoi(strings.TrimSpace(strings.TrimSuffix(text, "%")))
	if err != nil || value < 0 || value > 100 {
		return 0, fmt.Errorf("%q is not a percentage from 0%% to 100%%", text)
	}
	return value, nil
}

// Extension is a later due time, as typed: for one student (ID), a group, or everybody.
type Extension struct {
	Until, Zone    string
	Student, Group string
}

// Apply returns the assignment with an extension. It replaces an earlier extension of the same student or group,
// but not a standing one.
func (x Extension) Apply(a class.Assignment) (class.Assignment, error) {
	if a.Due.IsZero() {
		return a, hint.Wrap(fmt.Errorf("%s has no due date to extend", a.Name), "set one with --due")
	}
	if x.Zone == "" {
		x.Zone = a.Zone
	}
	zone, err := Zone(x.Zone)
	if err != nil {
		return a, err
	}
	due, err := Later(x.Until, a.Due, zone)
	if err != nil {
		return a, err
	}
	if x.Student == "" && x.Group == "" {
		a.Due = due
		return a, nil
	}
	replaced := func(e class.Extension) bool {
		return e.Standing == "" && e.Student == x.Student && class.FoldGroup(e.Group) == class.FoldGroup(x.Group)
	}
	a.Extensions = append(slices.DeleteFunc(slices.Clone(a.Extensions), replaced), class.Extension{Student: x.Student, Group: x.Group, Due: due})
	return a, nil
}

// Find returns the assignment that an instructor means: by its name, by a lab or exercise that it contains, or the only
// one if nothing is named.
func Find(existing []class.Assignment, names ...string) (class.Assignment, error) {
	if len(names) == 0 && len(existing) == 1 {
		return existing[0], nil
	}
	if len(names) != 1 {
		return class.Assignment{}, hint.Wrap(errors.New("name one assignment"), "existing ones: %s", list(existing))
	}
	for _, a := range existing {
		if a.Name == names[0] {
			return a, nil
		}
	}
	for _, a := range existing {
		if slices.Contains(a.Exercises, names[0]) {
			return a, nil
		}
	}
	return class.Assignment{}, unknown(names[0], existing)
}

func unknown(name string, existing []class.Assignment) error {
	return hint.Wrap(fmt.Errorf("there is no assignment %q", name), "existing ones: %s", list(existing))
}

func list(existing []class.Assignment) string {
	if len(existing) == 0 {
		return "none"
	}
	var names []string
	for _, a := range existing {
		names = append(names, a.Name)
	}
	return strings.Join(names, ", ")
}

func equal(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// Late describes what late work is worth.
func Late(percent int) string {
	switch percent {
	case 0:
		return "earns no points"
	case 100:
		return "counts, and is marked late"
	}
	return fmt.Sprintf("earns %d %% of the points", percent)
}

// Wrong describes what wrong answers to questions cost.
func Wrong(cost *int, tries int) string {
	words := "the second answer earns half of the points, the third a quarter"
	switch {
	case cost == nil && tries == 0:
		return words
	case cost == nil || *cost == 0:
		words = "wrong answers cost nothing"
	default:
		words = fmt.Sprintf("each wrong answer costs %d %% of the points", *cost)
	}
	switch tries {
	case 0:
		return words
	case 1:
		return "only the first answer counts"
	}
	return fmt.Sprintf("%s; only the first %d answers count", words, tries)
}

// Named returns the assignment with a name.
func Named(all []class.Assignment, name string) (class.Assignment, error) {
	i := slices.IndexFunc(all, func(a class.Assignment) bool { return a.Name == name })
	if i < 0 {
		err := fmt.Errorf("there is no assignment %q", name)
		return class.Assignment{}, hint.Wrap(err, "`ddsctl class assign` lists them")
	}
	return all[i], nil
}

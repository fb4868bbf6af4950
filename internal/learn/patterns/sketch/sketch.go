// Package sketch draws a system without and with a pattern, and the bars of what was measured in both. Each drawing has
// two forms: SVG that fits a phone, and text that fits a terminal.
package sketch

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// Comparison is what the pictures of one pattern show.
type Comparison struct {
	// Subject is the one thing in which the two systems differ, such as "a cache".
	Subject       string
	Without, With System
	// Experiment names the failure or the load. Condition is the setting that decides the result, or "".
	Experiment, Condition string
	Gain, Price           Measure
}

// System is a list of columns. Each part sends to all parts of the next column.
type System [][]Part

// Part is a box of a diagram.
type Part struct {
	Name, Note string
	// HasPattern marks the parts that the pattern adds or changes. An Idle part neither gets nor sends anything.
	HasPattern, Failing, Idle bool
}

// Measure is a figure of both systems.
type Measure struct {
	Title          string
	HigherIsBetter bool
	// Whole is the number that stands for 100 %. It is 0 unless the figure is a percentage.
	Whole         float64
	Without, With Value
	// Unmeasured describes a price that has no figure. The other fields are then empty.
	Unmeasured string
}

// Value is a number, and its text with the unit.
type Value struct {
	Number float64
	Text   string
}

var partSyntax = regexp.MustCompile(`^([+!~]*)([a-z][a-z0-9-]*)(?: \(([^()]+)\))?$`)

// Parse reads a system such as "users > +cache (keeps a copy) > web-1, !~web-2 (dead)". A ">" separates columns, and a
// comma their parts. Before a name, + marks the pattern, ! a failing part, and ~ an idle one.
func Parse(text string) (System, error) {
	var system System
	for i, names := range strings.Split(text, " > ") {
		var column []Part
		for name := range strings.SplitSeq(names, ", ") {
			found := partSyntax.FindStringSubmatch(name)
			if found == nil {
				return nil, fmt.Errorf("%q is not a part: write its marks, its name, and a note in parentheses", name)
			}

			has := func(mark string) bool { return strings.Contains(found[1], mark) }
			column = append(column, Part{
				Name: found[2], Note: found[3], HasPattern: has("+"), Failing: has("!"), Idle: has("~"),
			})
		}

		if i > 0 && min(len(column), len(system[i-1])) > 1 {
			return nil, fmt.Errorf("the arrows to %q would cross: leave one part in it, or in the column before", names)
		}
		system = append(system, column)
	}
	return system, nil
}

// panel is one of the two systems with its heading.
type panel struct {
	heading string
	system  System
}

func (c Comparison) panels() []panel {
	return []panel{{"Without " + c.Subject, c.Without}, {"With " + c.Subject, c.With}}
}

// bar is a value as it is drawn. Its length is a fraction of the available space.
type bar struct {
	label, text string
	length      float64
}

// bars returns the bars of both systems. They start at zero, and share one scale.
func (m Measure) bars() []bar {
	full := max(m.Whole, m.Without.Number, m.With.Number)
	if full == 0 {
		full = 1
	}
	return []bar{{"without", m.Without.Text, m.Without.Number / full}, {"with", m.With.Text, m.With.Number / full}}
}

func (m Measure) direction() string {
	switch {
	case m.Unmeasured != "":
		return "not measured"
	case m.HigherIsBetter:
		return "higher is better"
	}
	return "lower is better"
}

// DescribeSystems returns the diagram in words, for readers who cannot see it.
func (c Comparison) DescribeSystems() string {
	var sentences []string
	for _, p := range c.panels() {
		var columns []string
		for _, column := range p.system {
			var parts []string
			for _, part := range column {
				parts = append(parts, part.Name+part.noteInParentheses())
			}
			columns = append(columns, strings.Join(parts, " and "))
		}
		sentences = append(sentences, p.heading+": "+strings.Join(columns, ", then ")+".")
	}
	return strings.Join(sentences, " ")
}

// DescribeBars returns the bars in words, for readers who cannot see them.
func (c Comparison) DescribeBars() string {
	describe := func(m Measure) string {
		if m.Unmeasured != "" {
			return "(not measured): " + m.Unmeasured
		}
		return fmt.Sprintf("(%s): %s without, and %s with %s.", m.Title, m.Without.Text, m.With.Text, c.Subject)
	}
	return strings.TrimSpace("Gain " + describe(c.Gain) + " Price " + describe(c.Price) + " " + c.Condition)
}

func (p Part) noteInParentheses() string {
	if p.Note == "" {
		return ""
	}
	return " (" + p.Note + ")"
}

// wrap divides a text into lines of at most that many letters. A percent sign stays with its number.
func wrap(text string, letters int) (lines []string) {
	const noBreak = "\u00a0"
	text = strings.ReplaceAll(strings.Join(strings.Fields(text), " "), " %", noBreak+"%")
	if text == "" {
		return nil
	}

	for _, line := range wordwrap.WholeWords(text, letters) {
		lines = append(lines, strings.ReplaceAll(line, noBreak, " "))
	}
	return lines
}

// Package sketch draws a system without and with a pattern, and the bars of what was measured in both. Each drawing has
// two forms: SVG that fits a phone, and text that fits a terminal.
package sketch

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// Comparison is what the pictures of one pattern show.
type Comparison struct {
	// Subject is the one thing in which the two systems differ, such as "a cache".
	Subject       string
	Without, With Diagram
	// Experiment names the failure or the load. Condition is the setting that decides the result, or "".
	Experiment, Condition string
	// Gain is the zero Measure if the comparison has no bars.
	Gain, Price Measure
}

// HasBars reports whether the comparison shows a measurement.
func (c Comparison) HasBars() bool { return c.Gain != Measure{} }

// Diagram is a System or Lanes.
type Diagram interface {
	describe() string
	lines() []string
	height() float64
	// draw draws the diagram around a horizontal line. An error names the heading.
	draw(on *card, heading string, middle float64)
}

// System is a list of columns. Each part sends to all parts of the next column.
type System [][]Part

// Part is a box of a diagram.
type Part struct {
	Name, Note string
	// HasPattern marks the parts that the pattern adds or changes. An Idle part neither gets nor sends anything.
	HasPattern, Failing, Idle bool
	// Local parts run on one machine.
	Local bool
	// Node is the lab's name for the part, which can differ from the name that is shown.
	Node string
}

// Measure is a figure of both systems.
type Measure struct {
	Title          string
	HigherIsBetter bool
	Without, With  Value
	// Unmeasured describes a price that has no figure. The other fields are then empty.
	Unmeasured string
}

// Value is a number, and its text with the unit.
type Value struct {
	Number float64
	// Whole is the number of a full bar, such as the total of a count. It is 0 if the figure has no natural limit.
	Whole float64
	Text  string
}

var partSyntax = lazyre.New(`^([+!~]*)([a-z][a-z0-9-]*)(?: as ([a-z][a-z0-9-]*))?(?: \(([^()]+)\))?$`)

// Parse reads a system such as "{users > +cache (keeps a copy)} > web-1, !~web-2 as spare (dead)". A ">" separates
// columns, and a comma their parts. Before a name, + marks the pattern, ! a failing part, and ~ an idle one. Braces
// enclose the columns on one machine, and "as" shows a part under another name.
func Parse(text string) (System, error) {
	if opened := strings.Count(text, "{"); opened > 1 || opened != strings.Count(text, "}") {
		return nil, fmt.Errorf("%q needs one pair of braces, or none", text)
	}

	var system System
	isOpen := false
	for i, names := range strings.Split(text, " > ") {
		isLocal := isOpen || strings.HasPrefix(names, "{")
		isOpen = isLocal && !strings.HasSuffix(names, "}")

		var column []Part
		for name := range strings.SplitSeq(strings.Trim(names, "{}"), ", ") {
			found := partSyntax.FindStringSubmatch(name)
			if found == nil {
				return nil, fmt.Errorf("%q is not a part: write its marks, its name, and a note in parentheses", name)
			}

			part := marked(found[1])
			part.Node, part.Name, part.Note, part.Local = found[2], cmp.Or(found[3], found[2]), found[4], isLocal
			column = append(column, part)
		}

		if i > 0 && min(len(column), len(system[i-1])) > 1 {
			return nil, fmt.Errorf("the arrows to %q would cross: leave one part in it, or in the column before", names)
		}
		system = append(system, column)
	}
	return system, nil
}

func marked(marks string) Part {
	has := func(mark string) bool { return strings.Contains(marks, mark) }
	return Part{HasPattern: has("+"), Failing: has("!"), Idle: has("~")}
}

// machineLabel names the frame around the local parts.
const machineLabel = "one machine"

// machine returns the range of the columns that run on one machine. It is empty if there are none.
func (s System) machine() (from, to int) {
	for i, column := range s {
		if !column[0].Local {
			continue
		}
		if to == 0 {
			from = i
		}
		to = i + 1
	}
	return from, to
}

// panel is one of the two systems with its heading.
type panel struct {
	heading string
	diagram Diagram
}

func (c Comparison) panels() []panel {
	return []panel{{"Without " + c.Subject, c.Without}, {"With " + c.Subject, c.With}}
}

// bar is a value as it is drawn. Its length is a fraction of the available space.
type bar struct {
	label, text string
	length      float64
	// hasWhole is true if a full bar represents a total, or 100 %.
	hasWhole bool
}

// bars returns both bars, which start at zero. Each is a fraction of its whole, or else of the larger one.
func (m Measure) bars() []bar {
	of := func(label string, v Value) bar {
		return bar{label, v.Text, v.Number / cmp.Or(v.Whole, max(m.Without.Number, m.With.Number), 1), v.Whole > 0}
	}
	return []bar{of("without", m.Without), of("with", m.With)}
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
		sentences = append(sentences, p.heading+": "+p.diagram.describe()+".")
	}
	return strings.Join(sentences, " ")
}

func (s System) describe() string {
	var columns, local []string
	for _, column := range s {
		var parts []string
		for _, part := range column {
			parts = append(parts, part.Name+part.noteInParentheses())
			if part.Local {
				local = append(local, part.Name)
			}
		}
		columns = append(columns, strings.Join(parts, " and "))
	}

	text := strings.Join(columns, ", then ")
	if len(local) > 1 {
		text += "; " + strings.Join(local, " and ") + " share " + machineLabel
	}
	return text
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

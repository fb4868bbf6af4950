package moment

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// objection returns the sentence that replaces the conclusion of a card with bars, or "" if the measurement supports
// the conclusion. A table weighs its own trials, and the sentence below a view is that of a moment that has come.
func (s Step) objection(c *card.Card, v Verdict, found *Found, seen []telemetry.Snapshot) string {
	if len(c.Bars) == 0 {
		return ""
	}
	if s.Question != nil && s.Moment != nil && found == nil {
		return "This run has measured the number, but has not shown its cause."
	}

	figures := figuresOn(c)
	if s.Demonstration != nil {
		figures = s.Demonstration.figures(v, found, seen)
	}
	for _, text := range s.ConclusionIf {
		if why := refute(text, figures); why != "" {
			return fmt.Sprintf("This run has not shown the expected effect (%s).", why)
		}
	}
	return ""
}

// refute returns the figures that make a premise false, or "" if it is true. One that has no number does, too.
func refute(text string, figures map[string]card.Bar) string {
	premise, err := format.ParsePremise(text)
	if err != nil { // it comes from a recording
		return err.Error()
	}

	var quoted []string
	for _, name := range premise.Figures() {
		bar, isMeasured := figures[name]
		if !isMeasured {
			return name + ": unknown"
		}
		quoted = append(quoted, bar.Label+": "+bar.Text)
	}

	if premise.Holds(func(name string) float64 { return figures[name].Value }) {
		return ""
	}
	return strings.Join(quoted, "; ")
}

// figuresOn returns the bars on the card of a question or a task, by their names in premises.
func figuresOn(c *card.Card) map[string]card.Bar {
	figures := map[string]card.Bar{}
	for _, bar := range c.Bars {
		if bar.Kind == card.Baseline {
			figures[format.FigureBaseline] = bar
		} else {
			figures[format.FigureMeasured] = bar
		}
	}
	return figures
}

// figures returns the readings and the claims that have a number, by their names in premises. Unlike on a card, a
// share is a fraction.
func (d *Demonstration) figures(v Verdict, found *Found, seen []telemetry.Snapshot) map[string]card.Bar {
	var scene *Scene
	if found != nil {
		scene = found.In(seen)
	}

	figures := map[string]card.Bar{}
	for _, r := range d.Readings {
		if bar, taken := take(r, v.Output, scene); taken && bar.Kind != card.Quoted {
			figures[r.Label] = bar
		}
	}
	for i, r := range v.Claims[:min(len(v.Claims), len(d.Claims))] {
		if name := d.Claims[i].Figure(); r.Value != nil {
			figures[name] = card.Bar{Label: name, Value: *r.Value, Text: check.Rounded(r)}
		}
	}
	return figures
}

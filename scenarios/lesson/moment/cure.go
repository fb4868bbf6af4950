package moment

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// This file draws the cards of released labs and recordings that have the deprecated key cure.

const withoutFix, withFix = "without the fix", "with the fix"

// Recheck is a check of a task that measures the number of an earlier question again.
type Recheck struct {
	Question
	Check uint `json:"check"` // its index
}

// recheckOf returns the last check of a task that has the value of the question that it cures, or nil.
func recheckOf(task format.Exercise, m *format.Moment, earlier []Step) *Recheck {
	if m == nil || m.Cure == nil {
		return nil
	}
	at := slices.IndexFunc(earlier, func(s Step) bool { return s.Name == m.Cure.Of && s.Question != nil })
	if at < 0 {
		return nil
	}

	question := earlier[at].Question
	for i, c := range slices.Backward(task.Checks()) {
		if strings.HasPrefix(c.Expect, question.Value+" ") {
			return &Recheck{*question, uint(i)}
		}
	}
	return nil
}

// card compares the verdict on a question with that on its fix. It returns nil if one of them is missing.
func (r *Recheck) card(v Verdict, found *Found) *card.Card {
	without := found.Without.Found.Measured
	if r == nil || without == nil || r.Check >= uint(len(v.Checks)) {
		return nil
	}
	with, ok := r.measure(v.Checks[r.Check])
	if !ok {
		return nil
	}

	return &card.Card{Title: r.Quantity, Unit: r.Unit, Sentence: found.Text, Bars: []card.Bar{
		card.Number(card.WithoutFix, withoutFix, *without, r.Unit),
		card.Number(card.WithFix, withFix, with, r.Unit),
	}}
}

// figureCard compares the figure that a cure declares at its two moments. It has no bars unless both were measured.
func figureCard(found *Found, seen []telemetry.Snapshot) *card.Card {
	cure := found.Cure
	unit, _ := series.BaseUnit(cure.Value, cure.Unit)

	c := &card.Card{Title: cure.Figure, Sentence: found.Text}
	without, hasWithout := found.Without.Measure(cure.Value, unit)
	with, hasWith := found.In(seen).Measure(cure.Value, unit)
	if hasWithout && hasWith {
		c.Bars = []card.Bar{
			{Kind: card.WithoutFix, Label: withoutFix, Value: without, Text: numfmt.WithUnit(without, unit)},
			{Kind: card.WithFix, Label: withFix, Value: with, Text: numfmt.WithUnit(with, unit)},
		}
	}
	return c
}

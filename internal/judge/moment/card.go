package moment

import (
	"cmp"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/draw/card"
	"github.com/ddsctl/ddsctl/internal/judge/period"
	"github.com/ddsctl/ddsctl/internal/series"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

const withoutFix, withFix = "without the fix", "with the fix"

// Conclude returns the result card of a step, or nil if it has no result. found is nil if no moment has come. A card
// without bars is to show the step's view at that moment.
func (s Step) Conclude(v Verdict, found *Found, seen []telemetry.Snapshot) *card.Card {
	switch {
	case s.Question != nil && v.Measured != nil:
		return s.Question.card(*v.Measured, found, seen)
	case found == nil:
		return nil
	case found.Without != nil:
		return cmp.Or(s.Recheck.card(v, found), figureCard(found, seen))
	}
	return cmp.Or(s.Demonstration.card(v.Claims, found, seen), &card.Card{Sentence: found.Text})
}

// calm returns the seconds before the step's fault, in which a baseline is measured.
func (f Found) calm(seen []telemetry.Snapshot) expect.Run {
	return expect.Run{Start: f.From, End: f.Before, Snapshots: period.Until(f.In(seen).Seen, f.Before)}
}

// card returns the card with the number of the verdict.
func (q *Question) card(measured float64, found *Found, seen []telemetry.Snapshot) *card.Card {
	c := &card.Card{Title: q.Quantity, Unit: q.Unit, Sentence: q.Conclusion}
	if found != nil {
		c.Sentence = cmp.Or(q.Conclusion, found.Text)
	}

	switch {
	case q.Given != nil:
		c.Bars = append(c.Bars, card.Number(card.Baseline, q.Baseline+" (given)", *q.Given, q.Unit))
	case q.Baseline != "" && found != nil && found.Unhealthy == nil:
		if value, ok := q.measure(found.calm(seen)); ok {
			c.Bars = append(c.Bars, card.Number(card.Baseline, q.Baseline, value, q.Unit))
		}
	}

	c.Bars = append(c.Bars, card.Number(card.Measured, "measured", measured, q.Unit))
	return c
}

// measure returns the question's number for another period, rounded as in a verdict.
func (q *Question) measure(run expect.Run) (float64, bool) {
	value, err := expect.CompileValue(q.Value)
	if err != nil || len(run.Snapshots) == 0 {
		return 0, false
	}
	measured, ok := value.Measure(run)
	return figure.Rounded(measured * cmp.Or(q.Scale, 1)), ok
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
			{Kind: card.WithoutFix, Label: withoutFix, Value: without, Text: figure.WithUnit(without, unit)},
			{Kind: card.WithFix, Label: withFix, Value: with, Text: figure.WithUnit(with, unit)},
		}
	}
	return c
}

package moment

import (
	"cmp"

	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// Conclude returns the result card of a step, or nil if it has no result. found is nil if no moment has come. A card
// without bars is to show the step's view at that moment. It has its conclusion only if the measurement supports it.
func (s Step) Conclude(v Verdict, found *Found, seen []telemetry.Snapshot) *card.Card {
	c := s.result(v, found, seen)
	if c == nil {
		return nil
	}

	if objection := s.objection(c, v, found, seen); objection != "" {
		c.Sentence, c.Inconclusive = objection, true
	}

	c.Question = s.Decides
	if c.Question == "" && s.Question != nil {
		c.Question = s.Question.Text
	}
	return c
}

func (s Step) result(v Verdict, found *Found, seen []telemetry.Snapshot) *card.Card {
	if c := s.fixCard(v); c != nil {
		return c
	}

	switch {
	case s.Question != nil && v.Measured != nil:
		return s.Question.card(*v.Measured, found, seen)
	case s.Moment == nil && found == nil:
		return s.Demonstration.card(v, nil, seen)
	case found == nil:
		return nil
	case found.Without != nil:
		return cmp.Or(s.Recheck.card(v, found), figureCard(found, seen))
	}
	return cmp.Or(s.Demonstration.card(v, found, seen), &card.Card{Sentence: found.Text})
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
	return numfmt.Rounded(measured * cmp.Or(q.Scale, 1)), ok
}

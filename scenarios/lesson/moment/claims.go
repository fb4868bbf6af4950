package moment

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// Demonstration is a step whose result card has a row for each reading, and for each claim with a label.
type Demonstration struct {
	Quantity   string           `json:"quantity"`
	Baseline   string           `json:"baseline,omitempty"`
	Conclusion string           `json:"conclusion,omitempty"`
	Claims     []format.Claim   `json:"claims"`
	Readings   []format.Reading `json:"readings,omitempty"`
}

// demonstrationOf returns nil unless a step has claims or readings, and names their quantity.
func demonstrationOf(s format.LessonStep) *Demonstration {
	if s.Quantity == "" || len(s.Claims)+len(s.Readings) == 0 {
		return nil
	}
	return &Demonstration{s.Quantity, s.Baseline, s.Conclusion, s.Claims, s.Readings}
}

// card returns the card with the readings and the numbers of the claims' verdicts. It returns nil unless all claims
// hold and all readings were taken. found is nil if the step has no moment.
func (d *Demonstration) card(v Verdict, found *Found, seen []telemetry.Snapshot) *card.Card {
	if d == nil || len(v.Claims) != len(d.Claims) || !check.Hold(v.Claims...) {
		return nil
	}

	c := &card.Card{Title: d.Quantity, Sentence: d.Conclusion}
	var scene *Scene
	if found != nil {
		c.Sentence, scene = cmp.Or(d.Conclusion, found.Text), found.In(seen)
	}
	if !addReadings(c, d.Readings, v.Output, scene) {
		return nil
	}

	first := slices.IndexFunc(d.Claims, func(c format.Claim) bool { return c.Label != "" })
	if first >= 0 && found != nil && found.Unhealthy == nil {
		if e, err := expect.Compile(d.Claims[first].Expect); err == nil {
			addResult(c, card.Baseline, d.Baseline, d.Claims[first].Expect, e.Judge(found.calm(seen)))
		}
	}
	for i, claim := range d.Claims {
		addResult(c, card.Claimed, claim.Label, claim.Expect, v.Claims[i])
	}
	return c
}

// addResult adds the bar for a result that has a label and a value.
func addResult(c *card.Card, kind card.Kind, label, expectation string, r expect.Result) {
	if label == "" || r.Value == nil {
		return
	}

	bar := card.Bar{Kind: kind, Label: label, Value: *r.Value, Text: check.Rounded(r)}
	if e, err := expect.Compile(expectation); err == nil && e.Dimension() == expect.Ratio {
		c.Unit = "%"
		bar.Value, bar.Text = 100*bar.Value, strings.TrimSuffix(bar.Text, "%")+" %"
	}
	c.Bars = append(c.Bars, bar)
}

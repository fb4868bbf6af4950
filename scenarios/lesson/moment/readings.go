package moment

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// addReadings adds a row for each reading to a card, and reports whether all could be taken. scene may be nil.
func addReadings(c *card.Card, readings []format.Reading, output string, scene *Scene) bool {
	for _, r := range readings {
		bar, taken := take(r, output, scene)
		if !taken {
			return false
		}

		switch {
		case r.Unit != readings[0].Unit: // they have no common scale
			bar.Kind = card.Quoted
		case r.Unit == "%":
			c.Unit = "%"
			bar.Value *= 100
		}
		c.Bars = append(c.Bars, bar)
	}
	return true
}

func take(r format.Reading, output string, scene *Scene) (bar card.Bar, taken bool) {
	switch {
	case r.Given != nil:
		return exactBar(card.Baseline, r.Label+" (given)", *r.Given, r.Unit), true
	case r.Match != "":
		return quotedBar(r, output)
	case scene == nil:
		return card.Bar{}, false
	}

	unit, _ := series.BaseUnit(r.Value, r.Unit)
	value, measured := scene.Measure(r.Value, unit)
	return card.Bar{Kind: card.Claimed, Label: r.Label, Value: value, Text: numfmt.WithUnit(value, unit)}, measured
}

// Quote returns what a reading with a match finds in the output of a step's commands, in one line.
func Quote(r format.Reading, output string) (text string, found bool) {
	pattern, err := regexp.Compile(r.Match)
	if err != nil {
		return "", false
	}
	groups := pattern.FindStringSubmatch(output)
	if groups == nil {
		return "", false
	}
	return strings.Join(strings.Fields(groups[min(1, len(groups)-1)]), " "), true
}

// printedNumber matches a number as commands print it. Some use the decimal comma of the learner's locale.
var printedNumber = lazyre.New(`^-?\d+([.,]\d+)?$`)

func quotedBar(r format.Reading, output string) (bar card.Bar, found bool) {
	text, found := Quote(r, output)
	value, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	if err != nil || !printedNumber.MatchString(text) {
		return card.Bar{Kind: card.Quoted, Label: r.Label, Text: text}, found
	}
	return exactBar(card.Claimed, r.Label, value, r.Unit), true
}

// exactBar returns the bar for a number in the unit of a view. It keeps all digits of a count, because the difference
// of one can be the point.
func exactBar(kind card.Kind, label string, value float64, unit string) card.Bar {
	switch unit {
	case "/s", "s", "B", "B/s", "%":
	default:
		if value == math.Trunc(value) {
			return card.Number(kind, label, value, unit)
		}
	}
	return card.Bar{Kind: kind, Label: label, Value: value, Text: numfmt.WithUnit(value, unit)}
}

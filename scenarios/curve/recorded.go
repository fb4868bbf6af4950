package curve

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/chart"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/scenarios/figure"
)

// Recorded is the curve that a step of a lesson shows.
type Recorded struct {
	Scenario string
	// Step is the heading of the step's section in the guide.
	Step       string
	Conclusion string
	// Figures are those that the step names, with the lines of all designs.
	Figures []figure.Figure
	// Problem is why there are no Figures, or "".
	Problem string
}

// Note returns a line that says where the numbers come from, and how to measure them again. It is empty if there are
// no numbers.
func (r Recorded) Note() string {
	if r.Problem != "" {
		return ""
	}
	return "Measured earlier. Measure it yourself: ddsctl scenario run " + r.Scenario
}

func (r Recorded) charts() (charts []chart.Chart) {
	if r.Problem != "" {
		return []chart.Chart{{Title: r.Step, Remarks: []string{"unknown: " + r.Problem}}}
	}

	for _, f := range r.Figures {
		charts = append(charts, Chart(f))
	}
	return charts
}

// Card returns the step's result card. It has the conclusion only if it has the numbers.
func (r Recorded) Card() *card.Card {
	c := &card.Card{Charts: r.charts(), Note: r.Note()}
	if r.Problem == "" {
		c.Sentence = r.Conclusion
	}
	return c
}

// Text returns the charts and the note as plain text of some width, without a final newline.
func (r Recorded) Text(width int) string {
	text := chart.Canvas(r.charts(), width).Encode(&cell.Palette{Plain: true})
	if note := r.Note(); note != "" {
		text += "\n" + strings.Join(wordwrap.Text(note, width), "\n")
	}
	return text
}

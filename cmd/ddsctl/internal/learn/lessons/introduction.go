package lessons

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/labs/format"
)

// Introduction returns the paragraph that announces the table of the current step, or "" if it will show none.
func (s sessionStage) Introduction() string {
	if s.cards.step.Comparison == nil {
		return ""
	}

	e := s.cards.step.Comparison.Recorded.Experiment
	var labels []string
	for _, d := range experiment.Designs(e) {
		labels = append(labels, "*"+d.Label+"*")
	}
	last := len(labels) - 1
	return introduction("A table will then compare "+strings.Join(labels[:last], ", ")+" and "+labels[last], e)
}

// solutionIntroduction returns the paragraph that announces the table with the learner's solution.
func solutionIntroduction(e format.Experiment) string {
	return introduction("The table compares your solution with *"+experiment.Designs(e)[0].Label+"*", e)
}

// introduction completes a sentence about the rows of a table with its experiment, and names its columns.
func introduction(rows string, e format.Experiment) string {
	text := fmt.Sprintf("\n%s in the experiment %q", rows, e.Label)
	if e.About != "" {
		text += ": " + e.About
	}
	if !strings.HasSuffix(text, "?") {
		text += "."
	}

	if e.Price == nil {
		return fmt.Sprintf("%s Its figure is *%s*.\n", text, e.Figure)
	}
	return fmt.Sprintf("%s Its columns are *%s* and, as the price, *%s*.\n", text, e.Figure, e.Price.Figure)
}

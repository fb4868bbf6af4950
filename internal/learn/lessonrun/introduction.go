package lessonrun

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// Introduction returns the paragraph that announces the table of the current step, or "" if it will show none.
func (s sessionStage) Introduction() string {
	if s.cards.step.Comparison == nil {
		return ""
	}
	return tableIntroduction(s.cards.step.Comparison.Recorded.Experiment)
}

// tableIntroduction returns the paragraph that announces a table with all designs of an experiment.
func tableIntroduction(e format.Experiment) string {
	var labels []string
	for _, d := range experiment.Designs(e) {
		labels = append(labels, strconv.Quote(d.Label))
	}
	last := len(labels) - 1
	listed := strings.Join(labels[:last], ", ") + " and " + labels[last]
	return introduction("ddsctl will then compare the designs "+listed, e)
}

// solutionIntroduction returns the paragraph that announces the table with the learner's solution.
func solutionIntroduction(e format.Experiment) string {
	control := strconv.Quote(experiment.Designs(e)[0].Label)
	return introduction("ddsctl compares your solution with the design "+control, e)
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

	figure := experiment.Name(e.Figure)
	if e.Price == nil {
		return fmt.Sprintf("%s The table shows *%s*.\n", text, figure)
	}
	price := experiment.Name(e.Price.Figure)
	return fmt.Sprintf("%s The table shows *%s*, and the price is *%s*.\n", text, figure, price)
}

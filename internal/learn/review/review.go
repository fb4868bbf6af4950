// Package review looks back on a learner's lessons: on the tables of their experiments, and on the predictions that
// have surprised them.
package review

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// Surprises returns the predictions that the learner has missed, in Markdown and in the order of the labs. It returns
// "" if they have made none.
func Surprises(taken []*labs.Lab) (string, error) {
	var surprises strings.Builder
	store, made, wrong := progress.New("", nil), 0, 0
	for _, lab := range taken {
		predictions, err := predictionsIn(store, lab)
		if err != nil {
			return "", err
		}

		made += len(predictions)
		for _, p := range predictions {
			if !p.Right {
				wrong++
				surprises.WriteString(p.markdown(lab.Slug))
			}
		}
	}

	if made == 0 {
		return "", nil
	}
	return fmt.Sprintf("You made %s, and missed %d.\n%s", plural.Count(made, "prediction"), wrong, &surprises), nil
}

// Tables returns the tables of the lessons' experiments, in Markdown and in the order of the labs.
func Tables(ctx context.Context, taken []*labs.Lab) string {
	var text strings.Builder
	text.WriteString("\n## The gain and the price of each design\n")
	for _, lab := range taken {
		text.WriteString(tablesOf(ctx, lab))
	}
	return text.String()
}

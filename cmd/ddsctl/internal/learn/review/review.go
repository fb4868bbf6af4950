// Package review looks back on a learner's lessons: on the tables of their experiments, and on the predictions that
// have surprised them.
package review

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// Markdown returns the learner's surprises, and then their tables, in the order of the labs.
func Markdown(ctx context.Context, taken []*labs.Lab) (string, error) {
	var surprises, tables strings.Builder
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
		tables.WriteString(tablesOf(ctx, lab))
	}

	text := ""
	if made > 0 {
		text = fmt.Sprintf("\n## What surprised you\n\nYou made %s, and missed %d.\n%s",
			console.Count(made, "prediction"), wrong, &surprises)
	}
	if tables.Len() > 0 {
		text += "\n## What each design bought, and what it cost\n" + tables.String()
	}
	return text, nil
}

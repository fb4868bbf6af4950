package review

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// tableWidth lets a table fit on a screen of 80 columns.
const tableWidth = 74

func tableNote(experiment string) string { return "table " + experiment }

// KeepTable remembers the table of an experiment that has run on the learner's machine. It replaces an earlier one.
func KeepTable(slug, experiment string, table card.Table) {
	if text, err := json.Marshal(table); err == nil {
		note.Write(slug, tableNote(experiment), text)
	}
}

// tablesOf returns the tables of a lab's lesson. If the learner has measured none, it uses the recorded one.
func tablesOf(ctx context.Context, lab *labs.Lab) (text string) {
	for _, e := range curriculum.Experiments(lab.Format) {
		var own card.Table
		if json.Unmarshal(note.Read(lab.Slug, tableNote(e.Name)), &own) == nil && len(own) > 0 {
			text += tableText(lab.Slug, e, "your trials", own)
			continue
		}

		recorded := experiment.Comparison{Recorded: builtin.Table(ctx, lab, e)}
		if c := recorded.Card(time.Now()); c != nil {
			text += tableText(lab.Slug, e, "recorded", c.Table)
		}
	}
	return text
}

func tableText(slug string, e format.Experiment, origin string, table card.Table) string {
	var b strings.Builder
	fmt.Fprintf(&b, "\n**%s:** %s (%s)\n\n```\n", slug, experiment.Heading(e, false), origin)
	for _, line := range table.Lines(tableWidth) {
		for _, span := range line {
			b.WriteString(span.Text)
		}
		b.WriteString("\n")
	}
	b.WriteString("```\n")

	if notes := strings.TrimSpace(e.Condition + " " + experiment.UnmeasuredPrice(e)); notes != "" {
		b.WriteString("\n" + notes + "\n")
	}
	return b.String()
}

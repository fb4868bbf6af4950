package lab

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"charm.land/lipgloss/v2"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/course"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// minSummaryWidth keeps a summary readable on a terminal that is too narrow for the list.
const minSummaryWidth = 20

// printByChapter prints labs for a reader: below their chapters, each with the first sentence of its summary.
func printByChapter(con *console.Console, entries []labs.Entry) error {
	var headings []string
	byHeading, nameWidth := map[string][]labs.Entry{}, 0
	for _, e := range entries {
		heading := chapterHeading(e)
		if byHeading[heading] == nil {
			headings = append(headings, heading)
		}
		byHeading[heading] = append(byHeading[heading], e)
		nameWidth = max(nameWidth, len(markedName(e))+2)
	}

	var b strings.Builder
	if slices.ContainsFunc(entries, func(e labs.Entry) bool { return e.ShortPath }) {
		fmt.Fprint(&b, "* marks the short path: begin with these labs.\n\n")
	}

	summaryWidth := max(con.Width(con.Stdout)-nameWidth, minSummaryWidth)
	for _, heading := range headings {
		fmt.Fprintln(&b, con.Paint(heading, lipgloss.NewStyle().Bold(true)))
		for _, e := range byHeading[heading] {
			name, summary := markedName(e), summaryOf(e, firstSentence(e.Summary))
			for _, line := range wordwrap.Paragraph(output.Plain(summary), summaryWidth) {
				fmt.Fprintf(&b, "%-*s%s\n", nameWidth, name, line)
				name = ""
			}
		}
		fmt.Fprintln(&b)
	}

	fmt.Fprintln(&b, "`ddsctl lab show LAB` describes a lab, and `ddsctl learn LAB` opens its lesson.")
	_, err := io.WriteString(con.Stdout, b.String())
	return err
}

func chapterHeading(e labs.Entry) string {
	topic := course.ChapterTopic(e.SecondEdition)
	if topic == "" {
		return "Your class"
	}
	return topic + ", " + format.ChapterWords(e.Chapter, e.SecondEdition)
}

func markedName(e labs.Entry) string {
	if e.ShortPath {
		return "* " + output.Plain(e.Slug)
	}
	return "  " + output.Plain(e.Slug)
}

func firstSentence(text string) string {
	if first, _, found := strings.Cut(text, ". "); found {
		return first + "."
	}
	return text
}

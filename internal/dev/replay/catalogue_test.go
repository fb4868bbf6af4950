package replay

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

const labsFile = "docs/labs.md"

const labsIntroduction = `# The labs

<!-- Generated from the labs by: make generate -->

The labs follow the chapters of Brendan Burns' *Designing Distributed Systems*. Each link opens a lab's guide, and
` + "`ddsctl learn LAB`" + ` starts its [lesson](learning.md). The [syllabus](syllabus.md) suggests an order.

- The labs in **bold** are the *short path*. Begin with them: they cover the main ideas in a weekend.
- *config* means a server's configuration file, as for nginx.
- The minutes are an estimate. We measured how long you wait for the lab, and assumed how long you read and think.
- In a [programming exercise](implement.md), you write one of the lab's services yourself.
- In an [incident](incident.md), you look for a hidden fault in the lab.
`

func TestTheListOfLabsIsTheCatalogue(t *testing.T) {
	generated := listOfLabs(t)
	if *update {
		require.NoError(t, os.WriteFile(labsFile, []byte(generated), 0o644))
	}

	page, err := os.ReadFile(labsFile)
	require.NoError(t, err)
	isGenerated(t, labsFile, string(page), generated)
}

func listOfLabs(t *testing.T) string {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	var b strings.Builder
	b.WriteString(labsIntroduction)
	chapter := 0
	for _, entry := range entries {
		if entry.SecondEdition != chapter {
			chapter = entry.SecondEdition
			b.WriteString(chapterHeading(t, entry))
		}
		name := linkTo(entry)
		if entry.ShortPath {
			name = "**" + name + "**"
		}
		notes := "you edit " + demandsOf(t, entry.Slug).String()
		if names := extras(entry); len(names) > 0 {
			notes += "; also has " + strings.Join(names, " and ")
		}
		fmt.Fprintf(&b, "- %s (%s): %s", name, notes, entry.Summary)
		if earlier := curriculum.BuildsOn(entry.Slug); len(earlier) > 0 {
			fmt.Fprintf(&b, " After %s.", strings.Join(earlier, ", "))
		}
		if entry.Section != "" {
			fmt.Fprintf(&b, " In the book: *%s*.", entry.Section)
		}
		b.WriteString("\n")
	}
	return b.String()
}

func linkTo(entry labs.Entry) string {
	return fmt.Sprintf("[%s](../labs/%s/guide.md)", entry.Slug, entry.Path)
}

// citedChapter matches the title of a chapter in a guide's section about the book.
var citedChapter = regexp.MustCompile(`(?m)^Chapter \d+(?: of the second edition)?,\s+"([^"]+)"`)

// chapterHeading returns the heading above the first lab of a chapter, with the title that its guide cites.
func chapterHeading(t *testing.T, entry labs.Entry) string {
	guide, err := os.ReadFile("labs/" + entry.Path + "/guide.md")
	require.NoError(t, err)
	cited := citedChapter.FindSubmatch(guide)
	require.NotNil(t, cited, "the guide of %s must cite the title of its chapter", entry.Slug)
	if entry.Chapter == 0 {
		return fmt.Sprintf("\n## %s\n\nChapter %d of the second edition; the first edition does not have it.\n\n",
			cited[1], entry.SecondEdition)
	}
	return fmt.Sprintf("\n## %s\n\nChapter %d of the first edition, and %d of the second.\n\n",
		cited[1], entry.Chapter, entry.SecondEdition)
}

// extras names what a lab has besides its lesson.
func extras(entry labs.Entry) (names []string) {
	all := []struct{ file, name string }{{"implement", "a programming exercise"}, {"incidents.yaml", "incidents"}}
	for _, extra := range all {
		if _, err := os.Stat("labs/" + entry.Path + "/" + extra.file); err == nil {
			names = append(names, extra.name)
		}
	}
	return names
}

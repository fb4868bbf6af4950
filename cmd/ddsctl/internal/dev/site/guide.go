package main

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/ddsctl/ddsctl/internal/base/text/sample"
	"github.com/ddsctl/ddsctl/internal/base/text/section"
)

// withResultsFolded joins the sections of a guide, and folds the parts that reveal answers.
func withResultsFolded(sections []section.Section) string {
	var guide strings.Builder
	for _, s := range sections {
		text := fencedBlock.ReplaceAllStringFunc(s.Text, withOutputFolded)
		if s.Kind.Answers() {
			text = "\n" + folded("Open this after you have made your predictions", text) + "\n"
		}
		guide.WriteString(s.Heading + text)
	}
	return guide.String()
}

// withOutputFolded returns a block of commands without its samples, followed by a folded copy that has them.
func withOutputFolded(block string) string {
	block = strings.Replace(block, sample.Legend, "", 1)
	commands := sample.Remove(block)
	if commands == block {
		return block
	}
	_, lines, _ := strings.Cut(block, "\n")
	transcript := "```console\n" + sampleMarker.ReplaceAllString(lines, "")
	return commands + "\n\n" + folded("What this printed in a recorded run", transcript)
}

var sampleMarker = regexp.MustCompile("(?m)^" + sample.Marker + " ?")

func folded(summary, markdown string) string {
	const details = "<details markdown>\n<summary>%s</summary>\n\n%s\n\n</details>\n"
	return fmt.Sprintf(details, summary, strings.TrimSpace(markdown))
}

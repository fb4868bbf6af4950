package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// sectionsWithPictures returns the sections of a lab's guide. Unlike Lab.Guide, it keeps the pictures.
func sectionsWithPictures(lab *labs.Lab) ([]guidetext.Section, error) {
	file, err := lab.File(labs.GuideFile)
	if err != nil {
		return nil, err
	}

	shown, stored := guidetext.Sections(lab.Guide()), guidetext.Sections(string(file))
	if i := slices.IndexFunc(stored, func(s guidetext.Section) bool { return s.Kind == guidetext.Pattern }); i >= 0 {
		shown[i] = stored[i]
	}
	return shown, nil
}

const afterPredicting = "Open this after you have made your predictions"

// withResultsFolded joins the sections of a guide, and folds the parts that reveal answers.
func withResultsFolded(sections []guidetext.Section) string {
	var guide strings.Builder
	for _, s := range sections {
		text := fencedBlock.ReplaceAllStringFunc(s.Text, withOutputFolded)
		// its links stay visible
		if pictures := strings.Index(text, "!["); s.Kind == guidetext.Pattern && pictures >= 0 {
			text = text[:pictures] + folded(afterPredicting, text[pictures:]) + "\n"
		} else if s.Kind.Answers() {
			text = "\n" + folded(afterPredicting, text) + "\n"
		}
		guide.WriteString(s.Heading + text)
	}
	return guide.String()
}

// withOutputFolded returns a block of commands without its samples, followed by a folded copy that has them.
func withOutputFolded(block string) string {
	block = strings.Replace(block, guidetext.SampleLegend, "", 1)
	commands := guidetext.RemoveSamples(block)
	if commands == block {
		return block
	}
	_, lines, _ := strings.Cut(block, "\n")
	transcript := "```console\n" + sampleMarker.ReplaceAllString(lines, "")
	return commands + "\n\n" + folded("What this printed in a recorded run", transcript)
}

var sampleMarker = regexp.MustCompile("(?m)^" + guidetext.SampleMarker + " ?")

func folded(summary, markdown string) string {
	const details = "<details markdown>\n<summary>%s</summary>\n\n%s\n\n</details>\n"
	return fmt.Sprintf(details, summary, strings.TrimSpace(markdown))
}

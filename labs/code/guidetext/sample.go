package guidetext

import "strings"

// This file marks the lines of a guide that show what a command has printed.

// SampleMarker starts each line of a sample. It looks like a comment, so it is highlighted as one.
const SampleMarker = "#>"

// SampleLegend is the line that explains the marker. It is a plain comment, so that it does not look like output.
const SampleLegend = "# Lines with #> show the output of a recorded run. Your numbers will differ.\n"

// SampleLine returns text as a line of a sample.
func SampleLine(text string) string { return strings.TrimRight(SampleMarker+" "+text, " ") + "\n" }

// RemoveSamples returns a guide without its samples and their legend.
func RemoveSamples(guide string) string {
	var b strings.Builder
	for line := range strings.Lines(guide) {
		if !strings.HasPrefix(line, SampleMarker) && line != SampleLegend {
			b.WriteString(line)
		}
	}
	return b.String()
}

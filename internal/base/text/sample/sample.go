// Package sample marks the lines of a guide that show what a command has printed.
package sample

import "strings"

// Marker starts each line of a sample. It looks like a comment, so it is highlighted as one.
const Marker = "#>"

// Legend is the line that explains the marker. It is a plain comment, so that it does not look like output.
const Legend = "# Lines with #> show the output of a recorded run. Your numbers will differ.\n"

// Line returns text as a line of a sample.
func Line(text string) string { return strings.TrimRight(Marker+" "+text, " ") + "\n" }

// Remove returns a guide without its samples and their legend.
func Remove(guide string) string {
	var b strings.Builder
	for line := range strings.Lines(guide) {
		if !strings.HasPrefix(line, Marker) && line != Legend {
			b.WriteString(line)
		}
	}
	return b.String()
}

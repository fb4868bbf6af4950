package replay

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// The size of a sample. Of a longer output, it has the first lines and the last ones, which often hold a total.
const (
	sampleHead  = 6
	sampleTail  = 3
	sampleWidth = 140
	minOmitted  = 4 // lines; a note in place of fewer would save next to nothing
)

// bookkeeping matches lines whose last command only echoes its input, or prints a file of the lab.
var bookkeeping = regexp.MustCompile(
	`(^|; )ddsctl (fault (inject|heal)|traffic (set|start|stop)|lab (up|down|apply|scale|show|init)) [^;]*$`)

// GuideFile returns the path of the lab's guide.
func (s Subject) GuideFile() string { return filepath.Join(s.Dir, labs.GuideFile) }

// WriteSamples replaces the samples in the lab's guide with those of a recording of its lesson.
func (s Subject) WriteSamples(r recording.Recording) error {
	guide, err := os.ReadFile(s.GuideFile())
	if err != nil {
		return err
	}
	return atomicfile.Put(s.GuideFile(), 0o644, []byte(withSamples(string(guide), r.Notes)))
}

// withSamples returns a guide in which commands are followed by what they printed. A command gets only its output
// from the step of its own section, so a sample never shows the solution of an exercise. The legend opens the first
// code block that has a sample.
func withSamples(guide string, notes []recording.Note) string {
	notes = slices.Clone(notes)
	var b strings.Builder
	section, blockStart, legendAt := "", 0, -1
	for line := range strings.Lines(guidetext.RemoveSamples(guide)) {
		if strings.HasPrefix(line, "## ") || strings.HasPrefix(line, "### ") {
			section = strings.TrimSpace(strings.TrimLeft(line, "#"))
		}
		at := slices.IndexFunc(notes, func(n recording.Note) bool {
			return n.Step == section && n.Command != nil && "$ "+n.Command.Line+"\n" == line
		})
		if at >= 0 {
			if printed := sampleOf(*notes[at].Command); printed != "" {
				line += printed
				if legendAt < 0 {
					legendAt = blockStart
				}
			}
			notes = slices.Delete(notes, at, at+1) // a section can run the same command again
		}
		b.WriteString(line)
		if strings.HasPrefix(line, "```") {
			blockStart = b.Len()
		}
	}
	text := b.String()
	if legendAt < 0 {
		return text
	}
	return text[:legendAt] + guidetext.SampleLegend + text[legendAt:]
}

// sampleOf returns the lines that show a command's output, or "" if it is of no use to the reader.
func sampleOf(c recording.Command) string {
	output := strings.Trim(strings.ReplaceAll(c.Output, "\r\n", "\n"), "\n")
	if strings.TrimSpace(output) == "" || bookkeeping.MatchString(c.Line) {
		return ""
	}
	lines := strings.Split(output, "\n")
	if omitted := len(lines) - sampleHead - sampleTail; omitted >= minOmitted {
		lines = slices.Replace(lines, sampleHead, sampleHead+omitted, fmt.Sprintf("[%d more lines]", omitted))
	}
	var b strings.Builder
	for _, line := range lines {
		if letters := []rune(line); len(letters) > sampleWidth {
			line = string(letters[:sampleWidth]) + " [...]"
		}
		b.WriteString(guidetext.SampleLine(line))
	}
	return b.String()
}

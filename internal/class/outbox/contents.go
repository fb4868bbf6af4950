package outbox

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// SourceContents lists what some evidence contains of a student's files. The zero value is empty.
type SourceContents struct{ whole, excerpts []string }

// Add adds a piece of evidence. checks returns those of its exercise. It is only called for evidence from an older
// ddsctl, which kept each file that a check had read, and did not name it.
func (c *SourceContents) Add(e exercise.Evidence, checks func() []format.Check) {
	for _, f := range e.Source {
		if f.Omitted == "" {
			c.whole = append(c.whole, f.Name)
		}
	}

	for i, sample := range e.Checks {
		switch {
		case strings.TrimSpace(sample.File) == "":
		case sample.ExcerptOf != "":
			c.excerpts = append(c.excerpts, sample.ExcerptOf)
		default:
			c.whole = append(c.whole, fileOf(checks(), i))
		}
	}
}

func fileOf(checks []format.Check, i int) string {
	if i < len(checks) && checks[i].File != nil {
		return checks[i].File.Path
	}
	return "a file that a check has read"
}

// String names the files, or returns "" if there are none.
func (c *SourceContents) String() string {
	parts := others(c.whole, nil)
	switch excerpts := others(c.excerpts, c.whole); {
	case len(excerpts) > 0 && len(parts) > 0:
		parts = append(parts, "and "+excerptWords(excerpts))
	case len(excerpts) > 0:
		return excerptWords(excerpts)
	}
	return strings.Join(parts, ", ")
}

// The reasons why the text of a source file is left out.
const (
	TooLarge   = "too large"
	TooMany    = "too many"
	Link       = "a link"
	NotText    = "not text"
	NotUTF8    = "not UTF-8"
	Unreadable = "unreadable"
)

var remedies = map[string]string{
	TooLarge: fmt.Sprintf("shorten your files to %d KiB in all", exercise.MaxSource>>10),
	TooMany:  "move the files that you do not need out of the folder",
	NotText:  "save it as UTF-8 text, or move it out of the folder",
	NotUTF8:  "save it with the encoding UTF-8",
	Link:     "replace the link with a copy of the file",
}

// IsWhole reports whether no file of a source was left out.
func IsWhole(files []exercise.SourceFile) bool {
	return !slices.ContainsFunc(files, func(f exercise.SourceFile) bool { return f.Omitted != "" })
}

// Warnings tells a student which files were left out, and what to do about each.
func Warnings(files []exercise.SourceFile) (warnings []string) {
	for _, f := range files {
		if f.Omitted == "" {
			continue
		}

		remedy, known := remedies[f.Omitted]
		if !known {
			remedy = "make sure that it exists and can be read"
		}
		warnings = append(warnings,
			fmt.Sprintf("your instructor does not get %s (%s): %s, and check again", f.Name, f.Omitted, remedy))
	}
	return warnings
}

package source

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/diff"

	"github.com/ddsctl/ddsctl/internal/class/taught"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// ChangesTo returns files whose texts are unified diffs against those that students start with. The text of an
// unchanged file is "".
func ChangesTo(lab taught.Lab, files []exercise.SourceFile) []exercise.SourceFile {
	files = slices.Clone(files)
	for i, f := range files {
		if f.Omitted != "" {
			continue
		}

		name := oneLine(f.Name)
		from := "start/" + name
		start, err := lab.Start(f.Name)
		if err != nil { // the student has added the file
			from = "/dev/null"
		}
		changes := diff.Diff(from, []byte(visible(string(start))), "submitted/"+name, []byte(visible(f.Text)))
		_, files[i].Text, _ = strings.Cut(string(changes), "\n") // the first line only repeats the names
	}
	return files
}

// Print prints files as `head` does. If there are several solutions, each heading says whose file it is.
func Print(con *console.Console, all []Solution, isDiff bool) error {
	var parts []string
	for _, s := range all {
		prefix := s.heading() + ": "
		if len(all) == 1 {
			con.Say("%s", s.heading())
			prefix = ""
		}

		for _, f := range s.files {
			text := strings.TrimSuffix(f.Text, "\n")
			if f.Omitted != "" {
				text = "(left out: " + oneLine(f.Omitted) + ")"
			} else if isDiff {
				text = cmp.Or(text, "(unchanged)")
			}
			parts = append(parts, fmt.Sprintf("==> %s <==\n%s\n", oneLine(prefix+titleOf(f)), visible(text)))
		}
	}

	_, err := io.WriteString(con.Stdout, strings.Join(parts, "\n"))
	return err
}

// heading says whose attempt a solution is, how it has ended, and when it counts.
func (s Solution) heading() string {
	result := s.attempt.Result()
	if !s.attempt.Received.IsZero() {
		result += ", " + s.attempt.Received.Local().Format("2006-01-02 15:04")
	}
	return fmt.Sprintf("%s, %s (%s)", s.student(), path.Join(s.Lab, s.Exercise), result)
}

func titleOf(f exercise.SourceFile) string {
	if f.Encoding == "" {
		return f.Name
	}
	return f.Name + ", converted from " + f.Encoding
}

// visible replaces each character that a terminal would obey. Removing whole escape sequences could hide code.
func visible(text string) string {
	return strings.Map(func(r rune) rune {
		if output.Plain(string(r)) == "" {
			return '\uFFFD'
		}
		return r
	}, strings.ReplaceAll(text, "\r\n", "\n"))
}

// oneLine is like visible, and also replaces line breaks.
func oneLine(text string) string { return strings.ReplaceAll(visible(text), "\n", "\uFFFD") }

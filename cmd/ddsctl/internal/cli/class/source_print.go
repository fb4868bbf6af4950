package class

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/diff"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// changesTo returns files whose texts are unified diffs against those that students start with. The text of an
// unchanged file is "".
func changesTo(lab taughtLab, files []exercise.SourceFile) []exercise.SourceFile {
	files = slices.Clone(files)
	for i, f := range files {
		if f.Omitted != "" {
			continue
		}

		name := oneLine(f.Name)
		from := "start/" + name
		start, err := lab.start(f.Name)
		if err != nil { // the student has added the file
			from = "/dev/null"
		}
		changes := diff.Diff(from, []byte(visible(string(start))), "submitted/"+name, []byte(visible(f.Text)))
		_, files[i].Text, _ = strings.Cut(string(changes), "\n") // the first line only repeats the names
	}
	return files
}

// printSolutions prints files as `head` does. If there are several solutions, each heading says whose file it is.
func printSolutions(con *console.Console, all []solution, isDiff bool) error {
	var parts []string
	for _, s := range all {
		prefix := s.Name + ", " + path.Join(s.Lab, s.Exercise) + ": "
		if len(all) == 1 {
			con.Say("%s passed %s/%s with this source", s.Name, s.Lab, s.Exercise)
			prefix = ""
		}

		for _, f := range s.files {
			text := strings.TrimSuffix(f.Text, "\n")
			if f.Omitted != "" {
				text = "(left out: " + oneLine(f.Omitted) + ")"
			} else if isDiff {
				text = cmp.Or(text, "(unchanged)")
			}
			parts = append(parts, fmt.Sprintf("==> %s <==\n%s\n", oneLine(prefix+f.Name), visible(text)))
		}
	}

	_, err := io.WriteString(con.Stdout, strings.Join(parts, "\n"))
	return err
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

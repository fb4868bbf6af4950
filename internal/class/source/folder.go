package source

import (
	"errors"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/attempts"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// Limits for the paths that students choose.
const (
	maxNameLength = 100 // bytes
	maxDepth      = 6
)

var (
	// unsafeInName matches what a shell or a file system treats specially. A leading dot would make the settings of an
	// editor or of Git, which can run commands, and a leading dash would make a flag.
	unsafeInName = lazyre.New(`^[.-]|[^\pL\pM\pN._-]|\.$`)
	// device matches the names that Windows reserves.
	device = lazyre.New(`(?i)^(?:con|prn|aux|nul|(?:com|lpt)\pN)(?:\.|$)`)
)

// Write writes each solution to a folder of its own below dir.
func Write(con *console.Console, dir string, all []Solution, isDiff bool) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("create the folder for the source: %w", err)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return fmt.Errorf("open the folder for the source: %w", err)
	}
	defer func() { _ = root.Close() }()

	written, students := 0, map[string]bool{}
	for _, s := range all {
		folder := path.Join(folderOf(s, all), safeName(s.Lab), safeName(s.Exercise)+suffixOf(s.attempt))
		if s.attempt.IsLater {
			con.Say("%s: %s", folder, s.heading())
		}
		for i, f := range s.files {
			if f.Omitted != "" {
				con.Say("%s: %s was left out: %s", folder, oneLine(f.Name), oneLine(f.Omitted))
				continue
			}
			if isDiff {
				f.Name += ".diff"
			}

			name, err := writeSource(root, folder, i, f.Name, visible(f.Text))
			if err != nil {
				return fmt.Errorf("write the source of %s: %w", s.Name, err)
			}
			if name != f.Name {
				con.Say("%s: %.100q is saved as %s", folder, f.Name, name)
			}
			written++
			students[s.Student] = true
		}
	}

	con.Say("wrote %s of %s to %s",
		plural.Count(written, "file"), plural.Count(len(students), "student"), quote.Path(dir))
	return nil
}

// suffixOf returns what follows the name of the exercise in the folder of an attempt. No safe name has a plus sign.
func suffixOf(a attempts.Attempt) string {
	switch {
	case a.IsLater:
		return "+later"
	case !a.Passed && !a.IsGraded:
		return "+not-passed"
	}
	return ""
}

// folderOf returns the name of a student's folder. It includes the ID if another student would get the same one.
func folderOf(s Solution, all []Solution) string {
	plain := func(s Solution) string {
		return safeName(strings.ReplaceAll(strings.ToLower(strings.TrimSpace(s.Name+" "+s.tag)), " ", "-"))
	}
	name := plain(s)
	clashes := func(other Solution) bool {
		return other.Student != s.Student && class.Fold(plain(other)) == class.Fold(name)
	}
	if slices.ContainsFunc(all, clashes) {
		name += "." + safeName(s.Student)
	}
	return name
}

// writeSource writes the file with an index in a solution, and returns its name in the folder. If that name is taken,
// for example by one that differs only in case, the file gets a number. No safe name contains its plus sign.
func writeSource(root *os.Root, folder string, index int, name, text string) (string, error) {
	parts := strings.SplitN(name, "/", maxDepth)
	for i, part := range parts {
		parts[i] = safeName(part)
	}

	name = path.Join(parts...)
	if createIn(root, path.Join(folder, name), text) == nil {
		return name, nil
	}
	name = fmt.Sprintf("%d+%s", index+1, path.Base(name))
	return name, createIn(root, path.Join(folder, name), text)
}

// safeName returns a name for one file or folder that is harmless on every system.
func safeName(name string) string {
	name = strings.ToValidUTF8(name[max(0, len(name)-maxNameLength):], "")
	if name == "" || device.MatchString(name) {
		name = "_" + name
	}
	return unsafeInName.ReplaceAllString(name, "_")
}

// createIn writes a new file, which is not executable.
func createIn(root *os.Root, name, text string) error {
	if err := root.MkdirAll(path.Dir(name), 0o700); err != nil {
		return err
	}
	file, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}

	_, err = file.WriteString(text)
	return errors.Join(err, file.Close())
}

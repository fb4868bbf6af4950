package design

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

const examplesFile = "designs.yaml" // in the folder solution

// Examples are the designs of a brief's author.
type Examples struct {
	References []Example `yaml:"references"`
	// Right designs must pass too, but learners do not see them.
	Right []Example `yaml:"right"`
	Wrong []Example `yaml:"wrong"`
}

// Example is a design in a folder of the brief.
type Example struct {
	Folder string `yaml:"folder"`
	About  string `yaml:"about" jsonschema:"required"`
	Edits  []Edit `yaml:"edits"`
	// EachService replaces Folder in a wrong design. It is made in one service of a reference at a time.
	EachService *Change `yaml:"each_service"`
	// Round is the only round to run. Default: all but the one that changes a requirement.
	Round string `yaml:"round"`
	// Fails is a regular expression for the "OBJECTIVE: REASON" that must reject a wrong design.
	Fails string `yaml:"fails"`

	service string // the one that EachService has changed
	compose string // the Compose file with that change
}

// Edit replaces every occurrence of a text in a file.
type Edit struct {
	File string `yaml:"file" jsonschema:"required"`
	Old  string `yaml:"old" jsonschema:"required"`
	New  string `yaml:"new"`
}

// Examples returns the author's designs. A brief from a class has none.
func (b *Brief) Examples() (all Examples, err error) {
	text, err := b.Solution(examplesFile)
	if errors.Is(err, fs.ErrNotExist) || b.ClassVersion() != "" {
		return all, nil
	}
	if err != nil {
		return all, err
	}
	if _, err := strict.Decode(examplesFile, text, &all, "a list of designs"); err != nil {
		return all, err
	}
	for _, e := range slices.Concat(all.References, all.Right) {
		if e.Folder == "" || e.EachService != nil {
			return all, fmt.Errorf("%s: %q needs a folder, and cannot have each_service", examplesFile, e.About)
		}
	}
	for _, e := range all.References {
		if e.Fails != "" || e.Round != "" || len(e.Edits) > 0 {
			return all, fmt.Errorf("%s: the reference %s can have only folder and about", examplesFile, e.Folder)
		}
	}
	for _, e := range all.Right {
		if e.Fails != "" {
			return all, fmt.Errorf("%s: the right design %q cannot have fails", examplesFile, e.About)
		}
	}
	for _, e := range all.Wrong {
		if _, err := regexp.Compile(e.Fails); err != nil || e.Fails == "" {
			return all, fmt.Errorf("%s: %q needs a regular expression in fails", examplesFile, e.About)
		}
		if (e.Folder == "") == (e.EachService == nil) {
			return all, fmt.Errorf("%s: %q needs either folder or each_service", examplesFile, e.About)
		}
	}
	all.Wrong, err = b.spread(all.Wrong, all.References)
	return all, err
}

// filesOf returns the texts of an example by name. It reads only regular files directly in its folder.
func (b *Brief) filesOf(e Example) (map[string]string, error) {
	folder, err := b.Subfolder(e.Folder)
	if err != nil {
		return nil, err
	}
	entries, err := fs.ReadDir(folder, ".")
	if err != nil {
		return nil, fmt.Errorf("read %s of %s: %w", e.Folder, b.Name, err)
	}
	files := map[string]string{}
	for _, entry := range slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return !e.Type().IsRegular() }) {
		text, err := userfile.ReadIn(folder, entry.Name(), userfile.Text)
		if err != nil {
			return nil, err
		}
		files[entry.Name()] = string(text)
	}
	if e.compose != "" {
		files[composeIn(files)] = e.compose
	}
	for _, edit := range e.Edits {
		text, err := labs.Replacement(edit).Apply(files[edit.File])
		if err != nil || edit.Old == "" {
			return nil, fmt.Errorf("%s/%s does not contain %q: correct %s", e.Folder, edit.File, edit.Old, examplesFile)
		}
		files[edit.File] = text
	}
	return files, nil
}

// Write writes an example into a folder. It never overwrites a file.
func (b *Brief) Write(e Example, dir string) error {
	files, err := b.filesOf(e)
	if err != nil {
		return err
	}
	err = os.MkdirAll(dir, 0o755)
	for name, text := range files {
		err = cmp.Or(err, workbench.Create(filepath.Join(dir, name), []byte(text)))
	}
	return err
}

// RunExample runs an example. It stores and submits nothing.
func RunExample(ctx context.Context, ws *workspace.Workspace, b *Brief, e Example) (result Result, err error) {
	round, err := b.RoundNumber(e.Round)
	if err != nil {
		return result, err
	}
	dir, err := os.MkdirTemp("", "ddsctl-design-")
	if err != nil {
		return result, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	if err := b.Write(e, dir); err != nil {
		return result, err
	}
	err = withSession(ctx, ws, b, workbench.Files{Dir: e.Folder, Absolute: dir}, func(s *session) error {
		s.silent, s.forAuthor, s.suspect = true, true, e.service
		result, err = s.once(ctx, round)
		return err
	})
	return result, err
}

// Judge returns whether a result is the one that the author expects, with the objectives that show it.
func (e Example) Judge(r Result) (expect.Verdict, string) {
	verdict := expect.Holds
	var others []string
	for _, round := range r.Rounds {
		for _, o := range round.Objectives {
			expected, _ := regexp.MatchString("(?s)"+e.Fails, o.String()) // Examples has compiled it
			if expected && e.Fails != "" && o.Verdict == expect.Fails {
				return expect.Holds, o.String()
			}
			if o.Verdict != expect.Holds {
				verdict = check.Worse(verdict, o.Verdict)
				others = append(others, o.String())
			}
		}
	}
	if e.Fails != "" && verdict == expect.Holds {
		return expect.Fails, "it passes"
	}
	return verdict, strings.Join(others, "\n")
}

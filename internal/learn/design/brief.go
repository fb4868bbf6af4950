// Package design runs and breaks a learner's design, and calculates its cost.
//
// A Brief is a lab with users, a template for each part, and rounds as its exercises. The learner's Compose file is
// never started: it is read as a design, which selects and configures parts. A site is the running lab with these
// parts, and a session checks the rounds on it.
package design

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// Brief is a lab in which the learner chooses the architecture.
type Brief struct {
	*labs.Lab
	Name string // what the learner types
	// Trusted allows the brief to reach beyond its folder and its containers. A design never may.
	Trusted bool

	ref   string
	sheet score.Sheet
}

// Open opens a brief of the catalogue, of the class, or in a folder.
func Open(ctx context.Context, name string) (b *Brief, err error) {
	b = &Brief{Name: name, ref: name}
	known := handout.Briefs()
	switch {
	case slices.Contains(known, name):
		b.Name = strings.TrimPrefix(name, labs.BriefPrefix)
	case slices.Contains(known, labs.BriefPrefix+name):
		b.ref = labs.BriefPrefix + name
	case !workspace.LooksLikePath(name):
		return nil, hint.Wrap(fmt.Errorf("there is no brief %q", name),
			"`ddsctl design` lists them; write a folder with a slash")
	}
	if b.Lab, err = workspace.Read(ctx, b.ref); err != nil {
		return nil, err
	}
	if !b.IsBrief() {
		return nil, hint.Wrap(fmt.Errorf("%s is no brief: it has no lab.yaml with the key design", name),
			"name the brief before your own folder, as in `ddsctl design shop %s`", quote.Path(name))
	}
	b.sheet = score.For(b.Slug, b.ClassVersion())
	return b, nil
}

// Rounds returns the rounds in their order.
func (b *Brief) Rounds() []format.Exercise { return b.Format.Exercises }

// isChange reports whether the round with an index changes a requirement. Only the last one can.
func (b *Brief) isChange(at int) bool { return at >= 0 && b.Rounds()[at].ID == b.Format.Design.Change }

// originalRounds returns the number of rounds before a requirement changes.
func (b *Brief) originalRounds() int {
	if last := len(b.Rounds()) - 1; b.isChange(last) {
		return last
	}
	return len(b.Rounds())
}

// RoundNumber returns the number of the round that has a number or an ID, or 0 for "".
func (b *Brief) RoundNumber(name string) (int, error) {
	return workbench.Number(b.Rounds(), name, b.Name+" has no round")
}

// Score returns the learner's progress.
func (b *Brief) Score() (score.Total, error) {
	done, err := b.sheet.Load()
	return b.sheet.Sum(b.Rounds(), done), err
}

// Labs returns the labs that the brief builds on.
func (b *Brief) Labs() (slugs []string) {
	for _, advice := range b.Format.Design.Advice {
		slugs = append(slugs, advice.Lab)
	}
	return slugs
}

// labFor returns the lab that teaches the way out of a failure, or "".
func (b *Brief) labFor(o Objective) string {
	for _, advice := range b.Format.Design.Advice {
		if matches, _ := regexp.MatchString(advice.Match, o.String()); matches { // lab.yaml was validated
			return advice.Lab
		}
	}
	return ""
}

// DefaultDir returns the folder for the design if the learner names none.
func (b *Brief) DefaultDir() string { return "./my-" + strings.TrimPrefix(b.Slug, labs.BriefPrefix) }

// OpenFolder opens a folder that contains a design. Without one, the error is compose.ErrNone.
func OpenFolder(dir string) (f workbench.Files, err error) {
	f = workbench.Files{Dir: dir, Page: pageFile}
	if f.Absolute, err = filepath.Abs(dir); err != nil {
		return f, err
	}
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return f, hint.Wrap(fmt.Errorf("%s is a file", dir), "name the folder that contains your design")
	}
	for _, f.Main = range compose.Names() {
		if _, err := os.Lstat(filepath.Join(dir, f.Main)); err == nil {
			return f, nil
		}
	}
	return f, hint.Wrap(fmt.Errorf("%s has %w", dir, compose.ErrNone), "without --once, ddsctl writes a starter there")
}

// StartFolder is like OpenFolder, but it writes the starter if there is no design, and the page if that is missing. It
// never overwrites a file.
func (b *Brief) StartFolder(dir string) (workbench.Files, error) {
	if f, err := OpenFolder(dir); errors.Is(err, compose.ErrNone) {
		if err := b.Write(Example{Folder: "starter"}, dir); err != nil {
			return f, hint.Wrap(fmt.Errorf("write the starter: %w", err), "name a new folder that you can write to")
		}
	}
	_ = workbench.Create(filepath.Join(dir, pageFile), []byte(b.Page())) // the screen shows it too
	return OpenFolder(dir)
}

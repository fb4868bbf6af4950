// Package implement tests a learner's program in place of a service of a lab, stage by stage.
//
// A Pattern is the lab with its stages, and a Folder contains the program. A tester has the rules: it restarts the
// program in its containers, and runs the checks of a stage as those of any exercise. They go through a recorder, which
// remembers the faults and the requests that a counterexample needs.
package implement

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// Pattern is a lab in which the learner writes a service.
type Pattern struct {
	*labs.Lab
	Name string // as the learner has typed it
	// Trusted allows the lab to reach beyond its folder and its containers.
	Trusted bool

	ref   string
	sheet score.Sheet
}

// Open opens the pattern of a lab of the catalogue or of a folder.
func Open(ctx context.Context, name string) (*Pattern, error) {
	outer, err := workspace.Read(ctx, name)
	if err != nil {
		return nil, err
	}
	return Of(ctx, outer, name)
}

// Of opens the pattern of a lab. name is what the learner would type for that lab.
func Of(ctx context.Context, outer *labs.Lab, name string) (p *Pattern, err error) {
	p = &Pattern{Name: name, ref: outer.Implementation()}
	if p.ref == "" {
		return nil, hint.Wrap(fmt.Errorf("%s has no program to write", name), "`ddsctl implement` lists the labs that have one")
	}
	if p.Lab, err = workspace.Read(ctx, p.ref); err != nil {
		return nil, err
	}
	if p.Format.Implement == nil {
		return nil, hint.Wrap(fmt.Errorf("the lab.yaml in %s has no key implement", p.ref),
			"docs/authors/writing-patterns.md explains how to add a programming exercise")
	}
	p.sheet = score.For(p.Slug, p.ClassVersion())
	return p, nil
}

// DefaultDir returns the folder for the program if the learner names none. It differs from that of a copy of the lab.
func (p *Pattern) DefaultDir() string {
	return "./my-" + strings.TrimPrefix(p.Slug, "implement-") + "-program"
}

// NewSeed returns a random seed that is short enough to type.
func NewSeed() uint64 { return 1 + rand.Uint64N(9999) }

// Options are the learner's choices for a run.
type Options struct {
	Seed uint64
	// Stage is the number of the stage to begin with, and for Once the only one. 0 means no choice.
	Stage int
	// Search is how long each stage with faults of ddsctl's choice goes on with further seeds.
	Search time.Duration
	// Compare measures the program and the real component after the last stage, which may build further images.
	Compare bool
}

// StageNumber returns the number of the stage that has a number or an ID, or 0 for "".
func (p *Pattern) StageNumber(name string) (int, error) {
	return workbench.Number(p.Stages(), name, p.Name+" has no stage")
}

// Stages returns the stages in their order.
func (p *Pattern) Stages() []format.Exercise { return p.Format.Exercises }

// Score is a learner's progress in a pattern.
type Score struct {
	Passed int     `json:"passed"`
	Stages int     `json:"stages"`
	Points float64 `json:"points"`
	Worth  int     `json:"worth"`
}

// Score returns the learner's progress.
func (p *Pattern) Score() (Score, error) {
	done, err := p.sheet.Load()
	total := p.sheet.Sum(p.Stages(), done)
	return Score{Passed: total.Passed, Stages: len(p.Stages()), Points: total.Points, Worth: total.Worth}, err
}

// Checklist returns the stages with the learner's points, in Markdown.
func (p *Pattern) Checklist() (string, error) {
	done, err := p.sheet.Load()
	var b strings.Builder
	for i, stage := range p.Stages() {
		points := plural.Count(stage.Worth(), "point")
		if state := done.Of(stage.ID); state.Passed != nil {
			points = "✓ " + console.Points(p.sheet.Points(stage, state)) + " of " + points
		}
		fmt.Fprintf(&b, "%d. %s (%s)\n", i+1, stage.Title, points)
	}
	return b.String(), err
}

// Contract returns what the program must do, and the stages, in Markdown.
func (p *Pattern) Contract() string {
	text, err := p.File(labs.GuideFile)
	if err != nil {
		text = fmt.Appendf(nil, "The contract cannot be shown: %v.\n", err)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n## The stages\n\n", text)
	for i, stage := range p.Stages() {
		fmt.Fprintf(&b, "%d. **%s.** %s\n", i+1, stage.Title, strings.Join(strings.Fields(stage.Text), " "))
	}
	fmt.Fprintf(&b, "\nYour program starts again before each stage. It runs as the user 65534, with %d MB of memory. "+
		"It can write to `/tmp`, which a restart empties.\n", memoryLimit>>20)
	if p.Format.Implement.WarmUp != nil && p.Format.Implement.Port != 0 {
		b.WriteString("After each start, it gets a few requests that are not judged, so that it can warm up.\n")
	}
	b.WriteString("It can use only the standard library, unless a Dockerfile builds it (`--language docker`).\n")
	b.WriteString("\nIn a class, your instructor gets the source of each stage, passed or not, without hidden files.\n")
	return b.String()
}

// Reference returns the reference solution in a language. The learner must have passed the stages with fixed faults,
// or given up their points.
func (p *Pattern) Reference(l Language) (string, error) {
	done, err := p.sheet.Load()
	if err != nil {
		return "", err
	}
	for i, stage := range p.Stages() {
		if state := done.Of(stage.ID); state.Passed == nil && state.Revealed == nil && !p.Searches(stage) {
			return "", hint.Wrap(fmt.Errorf("the solution is locked until you pass stage %d, %s", i+1, stage.Title),
				"take a hint with `ddsctl exercise hint %s --lab %s`, or give up the stage's points with `ddsctl exercise answer %[1]s --reveal --lab %[2]s`",
				stage.ID, quote.Path(p.ref))
		}
	}
	text, err := p.Solution(l.main)
	return string(text), err
}

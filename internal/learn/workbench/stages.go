package workbench

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// Stages are the stages of a program or the rounds of a design, with the verdicts of their latest runs.
type Stages struct {
	// Rows has an entry for each one. Only the Work that is running may use them.
	Rows []lessonport.Stage

	sheet     score.Sheet
	exercises []format.Exercise
	index     atomic.Int64 // a Loop reads it while a Work is running
}

// NewStages returns stages without verdicts, of which the first is the current one. sheet has their points.
func NewStages(sheet score.Sheet, exercises []format.Exercise) *Stages {
	s := &Stages{sheet: sheet, exercises: exercises}
	for _, ex := range exercises {
		s.Rows = append(s.Rows, lessonport.Stage{Title: ex.Title})
	}
	return s
}

// Index returns the position of the current stage, from 0.
func (s *Stages) Index() int { return int(s.index.Load()) }

// MoveTo makes the stage with an index the current one.
func (s *Stages) MoveTo(index int) { s.index.Store(int64(index)) }

// Current returns the current stage.
func (s *Stages) Current() format.Exercise { return s.exercises[s.Index()] }

// Outdate marks all verdicts as those of an earlier version of the learner's files.
func (s *Stages) Outdate() {
	for i := range s.Rows {
		s.Rows[i].Stale = true
	}
}

// SetVerdict notes what the latest version has got in the current stage.
func (s *Stages) SetVerdict(v expect.Verdict) {
	row := &s.Rows[s.Index()]
	row.Verdict, row.Stale = v, false
}

// hint takes the next hint of the current stage, and returns it together with the earlier ones.
func (s *Stages) hint(ctx context.Context, con *console.Console) (string, error) {
	ex := s.Current()
	taken, _, err := s.sheet.Hint(ex)
	if errors.Is(err, progress.ErrNoHint) {
		taken, err = len(ex.Hints), nil
	}
	if err != nil {
		return "", err
	}
	defer s.sheet.Submit(ctx, con, false)
	var b strings.Builder
	for i, h := range ex.Hints[:taken] {
		fmt.Fprintf(&b, "**Hint %d.** %s\n\n", i+1, h.Text)
	}
	switch {
	case taken == len(ex.Hints):
		b.WriteString("*This stage has no more hints.*")
	case ex.Hints[taken].Cost > 0:
		fmt.Fprintf(&b, "*The next hint costs %d of its %d points.*", ex.Hints[taken].Cost, ex.Worth())
	}
	return b.String(), nil
}

// Number returns the number of the stage that has a number or an ID, or 0 for "". missing begins the error.
func Number(stages []format.Exercise, name, missing string) (int, error) {
	var ids []string
	for i, stage := range stages {
		if name == stage.ID || name == strconv.Itoa(i+1) {
			return i + 1, nil
		}
		ids = append(ids, stage.ID)
	}
	if name == "" {
		return 0, nil
	}
	return 0, exit.Usagef("%s %q: use a number from 1 to %d, or one of %s",
		missing, name, len(ids), strings.Join(ids, ", "))
}

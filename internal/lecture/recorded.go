package lecture

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/lesson/timing"
)

// useRecording loads a recording from a file, and assigns it to its lab.
func (l *lecture) useRecording(name string) error {
	r, err := recording.Load(name)
	if err != nil {
		return err
	}

	var slugs []string
	for _, p := range l.parts {
		slugs = append(slugs, p.lab.Slug)
		if p.lab.Slug == r.Snapshots[0].Lab {
			p.recorded = &r
		}
	}
	if !slices.Contains(slugs, r.Snapshots[0].Lab) || len(r.Played(nil)) == 0 {
		return hint.Wrap(fmt.Errorf("%s is not a recording of the lesson of %s", name, strings.Join(slugs, " or ")),
			"`ddsctl lab test DIR --record FILE` makes one")
	}
	return nil
}

// useBuiltInRecordings loads the recordings of the catalogue's labs and their copies, unless they already have one.
func (l *lecture) useBuiltInRecordings(ctx context.Context) error {
	for _, p := range l.parts {
		if p.recorded != nil || !builtin.Has(p.lab.Slug) || p.lab.ClassVersion() != "" || p.lab.Plain() {
			continue
		}
		if p.lab.Source != labs.SourceCatalogue {
			if err := p.compareWithOriginal(ctx); err != nil {
				return fmt.Errorf("compare %s with the built-in lab: %w", p.lab.Source, err)
			}
		}
		if len(p.changed) > 0 {
			continue
		}

		r, err := builtin.Load(p.lab.Slug)
		if err != nil {
			return err
		}
		p.recorded = &r
	}
	return nil
}

// compareWithOriginal finds what a copy of a lab would play differently.
func (p *part) compareWithOriginal(ctx context.Context) error {
	original, err := labs.Open(ctx, p.lab.Slug, labs.Options{})
	if err != nil {
		return err
	}
	changed, err := p.lab.ChangedFiles()
	if err != nil {
		return err
	}
	p.changed = slices.DeleteFunc(changed, func(name string) bool {
		return name == labs.FormatFile && systemOf(p.lab.Format) == systemOf(original.Format)
	})

	p.outdated, err = changedSteps(p.lab, original)
	return err
}

// changedSteps returns the names of the steps that a copy plays differently. An exercise also changes with the solution
// of an earlier task, because its edits stay in place.
func changedSteps(copied, original *labs.Lab) (names []string, _ error) {
	then := map[string]string{}
	for _, s := range lesson.Of(original.Guide(), original.Format) {
		then[s.ID] = actionsOf(s)
	}
	solved, err := original.ModelSolutions()
	if err != nil {
		return nil, err
	}
	solutions, err := copied.ModelSolutions()
	if err != nil {
		return nil, err
	}

	hasOtherFiles := false
	for _, s := range lesson.Of(copied.Guide(), copied.Format) {
		name, isChanged := s.Title, actionsOf(s) != then[s.ID]
		if ex := s.Exercise; ex != nil {
			own := solutions[ex.ID]
			isSolvedOtherwise := own.Acts() &&
				format.OmitWording(own.Rounds()) != format.OmitWording(solved[ex.ID].Rounds())
			hasOtherFiles = hasOtherFiles || (isSolvedOtherwise && ex.Edit != nil)
			name, isChanged = ex.ID, isChanged || isSolvedOtherwise || hasOtherFiles
		}
		if isChanged {
			names = append(names, name)
		}
	}
	return names, nil
}

// systemOf returns a text that is equal for two lab.yaml files that start the same system with the same traffic.
func systemOf(lab *format.Lab) string {
	return format.OmitWording(lab.Services, lab.Workloads, lab.Variants)
}

// actionsOf returns a text that is equal for two steps that do and measure the same, whatever their words are.
func actionsOf(s lesson.Step) string {
	if ex := s.Exercise; ex != nil {
		return format.OmitWording(timing.OfExercise(*ex), ex.Needs)
	}
	return string(timing.OfCommands(s.Commands, s.Declared))
}

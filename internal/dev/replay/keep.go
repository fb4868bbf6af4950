package replay

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// Keep turns a recording of `ddsctl lab test` into the subject's files, and into the samples in its guide.
// sources are those from before the test began.
//
// It refuses a recording that would fail its replay, for example because a figure was so close to its limit that
// rounding has moved it across, or because a moment is missing. It also refuses one whose healthy lab has errors.
func (s Subject) Keep(ctx context.Context, r recording.Recording, sources map[string]string) error {
	if s.Experiment != "" {
		thinTrials(&r)
	} else if err := s.requireHealthy(r); err != nil {
		return err
	}
	s.Shrink(&r)
	if err := Anonymize(&r); err != nil {
		return err
	}
	r.Notes = slices.Insert(r.Notes, 0, recording.Note{Time: r.Snapshots[0].Time, Sources: sources})
	judged, err := s.Judge(ctx, r)
	if err != nil {
		return err
	}
	if len(judged.Mistakes) > 0 {
		return fmt.Errorf("the replay differs from the run:\n%s", strings.Join(judged.Mistakes, "\n"))
	}
	if err := s.requireRightMarks(ctx, r); err != nil {
		return err
	}
	transcript, err := s.Transcript(ctx, r, judged)
	if err != nil {
		return err
	}
	if err := r.Save(s.File()); err != nil {
		return err
	}
	if s.IsLesson() {
		if err := s.WriteSamples(r); err != nil {
			return err
		}
	}
	return atomicfile.Put(s.TranscriptFile(), 0o644, []byte(transcript.Text))
}

// requireRightMarks returns an error if a healthy node has a mark. The lab of an experiment is never at rest.
func (s Subject) requireRightMarks(ctx context.Context, r recording.Recording) error {
	if s.Experiment != "" {
		return nil
	}

	wrong, err := s.WrongMarks(ctx, r)
	if err == nil && len(wrong) > 0 {
		err = fmt.Errorf("a healthy node has a mark, perhaps because the machine was busy: %v", wrong)
	}
	return err
}

// Load reads the subject's recording. It returns an error that names the next step if the recording is missing, or if
// the lab has changed since.
func (s Subject) Load(ctx context.Context) (recording.Recording, error) {
	r, err := recording.Load(s.File())
	if err != nil {
		return r, s.outdated(err)
	}

	if s.Opened, err = s.Open(ctx); err != nil {
		return r, err
	}
	if err := s.requireCurrent(ctx, r); err != nil {
		return r, err
	}
	return r, s.applyDiagram(ctx, r)
}

// requireCurrent returns an error that names the next step if the lab has changed since a recording was made.
func (s Subject) requireCurrent(ctx context.Context, r recording.Recording) error {
	return s.requireSources(ctx, sourcesOf(r))
}

func (s Subject) requireSources(ctx context.Context, then map[string]string) error {
	changed, err := s.changedSince(ctx, then)
	if err == nil && len(changed) > 0 {
		err = s.outdated(errors.New(strings.Join(changed, " and ") + " changed since it was recorded"))
	}
	return err
}

// applyDiagram updates the Snapshots with the pulled links and the machines that the lab declares now.
func (s Subject) applyDiagram(ctx context.Context, r recording.Recording) error {
	lab, err := s.Open(ctx)
	if err != nil {
		return err
	}
	declared := diagram.Of(lab)
	for i := range r.Snapshots {
		declared.Apply(&r.Snapshots[i])
	}
	return nil
}

func (s Subject) outdated(why error) error {
	return fmt.Errorf("%s: %w; record it with: %s", s.Name(), why, s.RecordCommand())
}

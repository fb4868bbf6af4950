// Package score turns a verdict into points, evidence and a submission. Exercises, the stages of a program and
// incidents all count through it.
//
//	sheet := score.For(lab.Slug, lab.ClassVersion())
//	result := sheet.Grade(ex, evidence)
//	state, err := sheet.Record(ex, evidence, result)
//	points := sheet.Points(ex, state)
//	sheet.Submit(ctx, con, result.Passed())
package score

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Sheet is the learner's record in one lab.
type Sheet struct {
	store   progress.Store
	lab     string
	version string
	// standing returns the rules and marks of the learner's class, or nil without a class.
	standing func() *member.Standing
	now      func() time.Time
}

// For returns the sheet of a lab. version is that of a class's own lab, and "" for other labs.
func For(lab, version string) Sheet {
	return Sheet{store: progress.New("", nil), lab: lab, version: version, standing: member.LastStanding, now: time.Now}
}

// Load returns the progress in the lab.
func (s Sheet) Load() (progress.Lab, error) { return s.store.Load(s.lab) }

// Hint takes the next hint of an exercise, and returns its number, starting at 1.
func (s Sheet) Hint(ex format.Exercise) (int, progress.Exercise, error) {
	return s.store.Hint(s.lab, ex)
}

// Reveal records that the learner has seen the answer. The exercise then earns no more points.
func (s Sheet) Reveal(ex format.Exercise) (progress.Exercise, error) {
	return s.store.Reveal(s.lab, ex.ID)
}

// Grade grades evidence as the class's server will.
func (s Sheet) Grade(ex format.Exercise, evidence exercise.Evidence) exercise.Result {
	return exercise.Grade(ex, s.label(ex, evidence))
}

// label adds to evidence what it is about.
func (s Sheet) label(ex format.Exercise, e exercise.Evidence) exercise.Evidence {
	e.Version = exercise.EvidenceVersion
	e.Lab, e.LabVersion = s.lab, s.version
	e.Exercise = ex.ID
	return e
}

// Record stores an attempt, with its evidence if it earns points, and returns the progress in the exercise. An attempt
// with the verdict unknown costs nothing: it is only stored if the checks that held earn more than the best one.
func (s Sheet) Record(ex format.Exercise, e exercise.Evidence, r exercise.Result) (progress.Exercise, error) {
	done, err := s.Load()
	state := done.Of(ex.ID)
	if err != nil || r.Verdict == expect.Unknown && !improves(r, state) {
		return state, err
	}
	e.Failed = failedChecks(ex, r)
	if r.Passed() || s.provesPart(ex, r, state) { // first, so that there are never points without evidence
		text, err := Encode(outbox.Minimal(ex, s.label(ex, e)))
		if err != nil {
			return state, err
		}
		if err := s.store.KeepEvidence(s.lab, ex.ID, text); err != nil {
			return state, err
		}
		member.DropAttempt(s.lab, ex.ID)
	} else if err := s.NoteFailure(ex, r); err != nil {
		return state, err
	}
	attempt := progress.Attempt{Answer: e.Answer, Passed: r.Passed(), Points: r.Points, Verdict: string(r.Verdict)}
	if len(ex.Choices()) > 0 || e.Measure != nil {
		attempt.Asked = &progress.Asked{
			LabVersion: s.version, Seed: e.Seed, Hints: state.Hints, Revealed: state.Revealed != nil,
		}
	}
	return s.store.Attempt(s.lab, ex.ID, attempt)
}

// NoteFailure lets the learner's class know which checks the files of KeepSource have failed.
func (s Sheet) NoteFailure(ex format.Exercise, r exercise.Result) error {
	return member.NoteFailure(s.lab, ex.ID, failedChecks(ex, r))
}

// failedChecks returns the author's texts of the checks that a task has failed. What they have found stays on this
// machine, because it may quote any of the learner's files.
func failedChecks(ex format.Exercise, r exercise.Result) (texts []string) {
	for _, c := range r.Checks {
		if c.Verdict == expect.Fails && ex.Predict == nil {
			texts = append(texts, c.Text)
		}
	}
	return texts
}

// Comment returns the instructor's comment on the learner's work in an exercise, as of the last contact, or "".
func (s Sheet) Comment(id string) string {
	if standing := s.standing(); standing != nil {
		return output.Plain(standing.Mark(s.lab, id).Comment)
	}
	return ""
}

// KeepSource keeps the files that are about to be checked, so that a class gets them even if they do not pass, or do
// not start. It does nothing for an exercise that is passed already.
func (s Sheet) KeepSource(ex format.Exercise, source []exercise.SourceFile) error {
	if len(source) == 0 {
		return nil
	}
	done, err := s.Load()
	if err != nil || done.Of(ex.ID).Passed != nil {
		return err
	}

	text, err := Encode(s.label(ex, exercise.Evidence{Time: s.now(), Source: source}))
	if err != nil {
		return err
	}
	return member.KeepAttempt(text, ex.Worth())
}

// provesPart reports whether an attempt that has not passed is the evidence for the points of a task. Stored progress
// may have none, so an attempt that only repeats the best one may be needed, too.
func (s Sheet) provesPart(ex format.Exercise, r exercise.Result, state progress.Exercise) bool {
	if state.Passed != nil || r.Points == 0 || r.Points < state.Best {
		return false
	}
	kept, _ := s.store.Evidence(s.lab, ex.ID) // evidence that cannot be read is replaced
	return len(kept) == 0 || state.Revealed == nil && improves(r, state)
}

// Improves reports whether a result earns more points than the best attempt so far.
func (s Sheet) Improves(r exercise.Result, ex format.Exercise) bool {
	done, _ := s.Load() // Record reports progress that cannot be read
	return improves(r, done.Of(ex.ID))
}

func improves(r exercise.Result, state progress.Exercise) bool {
	return r.Points-float64(state.Paid) > state.Best
}

// Evidence returns the JSON of the evidence with which an exercise was passed, or nil if there is none.
func (s Sheet) Evidence(id string) ([]byte, error) {
	done, err := s.Load()
	if err != nil || done.Of(id).Passed == nil {
		return nil, err
	}
	return s.store.Evidence(s.lab, id)
}

// Passed reports whether an exercise was passed. In a class's own lab, a pass in another version does not count.
func (s Sheet) Passed(ex format.Exercise) (bool, error) {
	done, err := s.Load()
	if err != nil || done.Of(ex.ID).Passed == nil {
		return false, err
	}
	evidence, _ := s.store.Evidence(s.lab, ex.ID) // the next pass replaces evidence that cannot be read
	return s.version == "" || exercise.LabVersionOf(evidence) == s.version, nil
}

// PassedWhole is like Passed, but a pass whose source lacks a file does not count, so that the next one replaces it.
func (s Sheet) PassedWhole(ex format.Exercise) (bool, error) {
	passed, err := s.Passed(ex)
	evidence, _ := s.store.Evidence(s.lab, ex.ID)
	files, _ := exercise.SourceIn(evidence) // an older ddsctl kept none
	return passed && outbox.IsWhole(files), err
}

// Encode returns evidence as JSON, with as many of its source files as fit into a submission.
func Encode(e exercise.Evidence) ([]byte, error) {
	e.Source = slices.Clone(e.Source)
	for last := len(e.Source) - 1; ; last-- {
		text, err := json.Marshal(e)
		if err != nil || last < 0 {
			return text, err
		}
		if _, err := class.Pack(text); err == nil {
			return text, nil
		}
		if file := &e.Source[last]; len(file.Text) > len(outbox.TooLarge) {
			file.Text, file.Omitted = "", outbox.TooLarge
		}
	}
}

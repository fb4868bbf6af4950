package outbox

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// This file creates submissions from a learner's progress.

// maxEvidence is the maximum number of bytes of evidence in one submission, so that its JSON stays below class.MaxBody.
const maxEvidence = 384 << 10

// Lab is a learner's progress in a lab, with information about the lab.
type Lab struct {
	Done progress.Lab
	// Worth returns the points of an exercise, or 0 if they are unknown.
	Worth func(id string) int
	// Evidence returns the evidence of a passed attempt, or else of the best attempt at a task. It is nil if there is
	// none.
	Evidence func(id string) ([]byte, error)
}

// Gathered contains the submissions for a lab.
type Gathered struct {
	Submissions []class.Submission
	Remember    Remembered
	// Left lists exercises whose evidence is too large to submit. The instructor decides about their points.
	Left []string
}

// Submissions returns the changes in a lab since the last submission. It returns no submissions if there are none.
func Submissions(lab Lab, before Remembered, now time.Time) (Gathered, error) {
	if !class.ID(lab.Done.Lab) {
		return Gathered{}, fmt.Errorf("%q is not a valid lab name in a class", lab.Done.Lab)
	}
	out := Gathered{Remember: Remembered{Evidence: map[string]string{}}}
	states, fresh := map[string]class.Exercise{}, map[string]class.Evidence{}
	for id, e := range lab.Done.Exercises {
		if e == nil || !class.ID(id) || !touched(*e) {
			continue
		}
		state := stateOf(*e, lab.Worth(id))
		if e.Passed != nil {
			text, err := lab.Evidence(id)
			if err != nil {
				return Gathered{}, err
			}
			if len(text) > 0 {
				if state.LabVersion = exercise.LabVersionOf(text); state.LabVersion != "" {
					// The exercise may be worth less now. The server knows what it was worth in that version.
					state.Points, state.Worth = e.Best, max(state.Worth, int(math.Ceil(e.Best)))
				}
				packed, err := class.Pack(text)
				switch {
				case errors.Is(err, class.ErrTooLarge):
					// The digest shows later whether the file on this disk is the one that the points are for.
					state.Evidence, state.Size = class.Digest(text), len(text)
					out.Left = append(out.Left, id)
				case err != nil:
					return Gathered{}, err
				default:
					state.Evidence = packed.Digest
					out.Remember.Evidence[id] = packed.Digest
					if before.Evidence[id] != packed.Digest {
						fresh[id] = packed
					}
				}
			}
		}
		if e.Passed == nil && state.Points > 0 {
			packed, err := partOf(lab, id)
			if err != nil {
				return Gathered{}, err
			}
			if state.Part = packed.Digest; state.Part != "" {
				out.Remember.Evidence[id] = state.Part
				if before.Evidence[id] != state.Part {
					fresh[id] = packed
				}
			}
		}
		states[id] = state
	}
	slices.Sort(out.Left)
	text, err := json.Marshal(states)
	if err != nil {
		return Gathered{}, err
	}
	out.Remember.State = class.Digest(text)
	if len(states) == 0 || out.Remember.State == before.State {
		return out, nil
	}
	out.Submissions = split(lab.Done, states, fresh, now)
	return out, nil
}

// partOf returns the evidence for the points of a task that is not passed yet. It is the zero value if there is none
// that can be submitted.
func partOf(lab Lab, id string) (class.Evidence, error) {
	text, err := lab.Evidence(id)
	if err != nil || len(text) == 0 {
		return class.Evidence{}, err
	}
	packed, err := class.Pack(text)
	if errors.Is(err, class.ErrTooLarge) {
		return class.Evidence{}, nil
	}
	return packed, err
}

func stateOf(e progress.Exercise, worth int) class.Exercise {
	if worth == 0 { // the lab no longer exists here
		worth = max(1, int(math.Ceil(e.Best)))
	}
	return class.Exercise{Attempts: len(e.Attempts), Points: min(e.Best, float64(worth)), Worth: worth, Hints: e.Hints, Revealed: e.Revealed, Passed: e.Passed,
		Wrong: new(wrong(e))}
}

// wrong returns how many different wrong answers were given before the right one.
func wrong(e progress.Exercise) int {
	right := slices.IndexFunc(e.Attempts, func(a progress.Attempt) bool { return a.Passed })
	if right < 0 {
		return e.Wrong("")
	}
	answer := e.Attempts[right].Answer
	e.Attempts = e.Attempts[:right]
	return e.Wrong(answer)
}

// answers returns the different answers to a question, until its answer was revealed.
func answers(e progress.Exercise) (list []class.Answer) {
	var keys []string
	for _, a := range e.Attempts {
		if a.Answer != "" && !slices.Contains(keys, a.Answer) {
			keys = append(keys, a.Answer)
		}
		if a.Asked == nil || a.Asked.Revealed || !class.ID(a.Answer) {
			continue
		}
		next := class.Answer{
			Key: a.Answer, Seed: a.Asked.Seed, LabVersion: a.Asked.LabVersion,
			Right: a.Passed, Before: slices.Index(keys, a.Answer), Hints: a.Asked.Hints,
		}
		isRepeated := slices.ContainsFunc(list, func(old class.Answer) bool {
			return old.Key == next.Key && old.Seed == next.Seed && old.LabVersion == next.LabVersion
		})
		if !isRepeated && len(list) < class.MaxAnswers {
			list = append(list, next)
		}
	}
	return list
}

// split divides the data into submissions that respect the limits.
func split(done progress.Lab, states map[string]class.Exercise, evidence map[string]class.Evidence,
	now time.Time,
) (list []class.Submission) {
	var s class.Submission
	size, answered := 0, 0
	for _, id := range slices.Sorted(maps.Keys(states)) {
		packed, with := evidence[id]
		given := answers(done.Of(id))
		isFull := len(s.Exercises) == class.MaxExercises || answered+len(given) > class.MaxAnswers
		noRoomForEvidence := len(s.Evidence)+len(s.Parts) == class.MaxEvidence || size+len(packed.Gzip) > maxEvidence
		if len(list) == 0 || isFull || with && noRoomForEvidence {
			s = class.Submission{
				Version: class.Version, Key: secret.Key(), Lab: done.Lab, Time: now.UTC(),
				Exercises: map[string]class.Exercise{}, Evidence: map[string]class.Evidence{},
				Answers: map[string][]class.Answer{}, Parts: map[string]class.Evidence{},
			}
			list = append(list, s)
			size, answered = 0, 0
		}
		s.Exercises[id] = states[id]
		size += len(packed.Gzip)
		switch {
		case with && states[id].Passed == nil:
			s.Parts[id] = packed
		case with:
			s.Evidence[id] = packed
		}
		if len(given) > 0 {
			s.Answers[id] = given
			answered += len(given)
		}
	}
	return list
}

// touched reports whether a learner has done anything about an exercise.
func touched(e progress.Exercise) bool {
	return len(e.Attempts) > 0 || e.Hints > 0 || e.Revealed != nil
}

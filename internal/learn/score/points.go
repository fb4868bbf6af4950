package score

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// Points returns the learner's points in an exercise. In a class, they are those that its server has given, or will
// give if the progress is submitted now.
func (s Sheet) Points(ex format.Exercise, state progress.Exercise) float64 {
	return s.points(s.standing(), ex, state)
}

func (s Sheet) points(standing *member.Standing, ex format.Exercise, state progress.Exercise) float64 {
	if standing == nil {
		return state.Best
	}
	known := s.known(*standing, ex)
	state = regraded(known, state)
	if isFinal(known) || hasAll(known, state) {
		return known.Points
	}
	if state.Passed == nil && known.Claimed != nil && state.Best <= *known.Claimed {
		state.Best = 0 // the mark has these points already, and they may be from another version of the lab
	}
	if known.Regraded { // this machine has not charged for hints since it saw the first pass
		known.Hints = max(known.Hints, state.Hints)
	}
	return s.forecast(*standing, ex, known, state)
}

// NextAnswer returns the points that the next answer to a question can earn.
func (s Sheet) NextAnswer(ex format.Exercise, state progress.Exercise) float64 {
	var standing member.Standing
	if last := s.standing(); last != nil {
		standing = *last
	}
	known := s.known(standing, ex)
	if isFinal(known) {
		return known.Points
	}
	state = regraded(known, state)
	right := state
	right.Attempts = append(slices.Clone(state.Attempts), progress.Attempt{Passed: true})
	right.Passed = new(s.now())
	right.Best = max(0, float64(ex.Worth())*progress.Share(state.Wrong(""))-float64(state.Paid)) // as it is stored
	return s.forecast(standing, ex, known, state, right)
}

// known returns the class's mark for an exercise, in the points that the exercise has on this machine.
func (s Sheet) known(standing member.Standing, ex format.Exercise) board.Mark {
	m := standing.Mark(s.lab, ex.ID)
	if m.Worth == 0 || m.Judged == class.Unknown && m.Assignment == "" { // the class has nothing to do with this lab
		return board.Mark{}
	}
	m.Points = cents(standing.Points(m) * float64(ex.Worth()) / float64(m.Worth))
	return m
}

// isFinal reports whether further attempts cannot change a mark.
func isFinal(m board.Mark) bool {
	return m.Set || m.Passed != nil && (m.Counts || !m.Judged.Doubtful())
}

// regraded returns the progress in a question without the passes that a corrected answer key has made wrong.
func regraded(m board.Mark, state progress.Exercise) progress.Exercise {
	if !m.Regraded || m.Passed != nil {
		return state
	}
	out := progress.Exercise{Hints: state.Hints, Revealed: state.Revealed}
	for i, a := range state.Attempts {
		a.Passed = a.Passed && i >= m.Attempts
		out.Attempts = append(out.Attempts, a)
		if a.Passed && out.Passed == nil {
			out.Passed = &a.Time
			out.Best = a.Points // the calculation deducts for wrong answers and hints
		}
	}
	return out
}

// Corrected returns progress in which the questions that the class has graded again are passed as it has decided. It is
// for display and for prerequisites: Points and NextAnswer need the stored progress.
func (s Sheet) Corrected(done progress.Lab) progress.Lab {
	standing := s.standing()
	if standing == nil {
		return done
	}
	done.Exercises = maps.Clone(done.Exercises)
	for id := range done.Exercises {
		if m := standing.Mark(s.lab, id); m.Regraded {
			state := regraded(m, done.Of(id))
			state.Passed = cmp.Or(state.Passed, m.Passed)
			done.Exercises[id] = &state
		}
	}
	return done
}

// hasAll reports whether a mark includes all of the learner's progress.
func hasAll(m board.Mark, state progress.Exercise) bool {
	samePass := (m.Passed == nil) == (state.Passed == nil)
	return samePass && m.Attempts >= len(state.Attempts) && m.Hints >= state.Hints
}

// forecast returns the points that the class's server gives if it has a mark, and receives further states of the
// exercise now. The server's own calculation runs here, on a board with only this exercise.
func (s Sheet) forecast(standing member.Standing, ex format.Exercise, known board.Mark,
	states ...progress.Exercise,
) float64 {
	const name = "forecast" // of the student, the lab and the exercise
	rules := s.rules(standing, ex.ID)
	rules.Exercises = []string{name}
	ex.ID = name
	version := board.VersionOf([]format.Exercise{ex})
	lab := board.Lab{Slug: name, Exercises: version.Exercises}
	b := board.New(board.Course{Labs: []board.Lab{lab}, HintCost: version.HintCost})
	b.Assign(rules)
	b.Join(class.Student{ID: name})
	before := class.Exercise{Points: known.Points, Hints: known.Hints, Wrong: &known.Wrong, Revealed: known.Revealed}
	b.Submit(class.Record{
		Student: name, Lab: name, Received: time.Unix(0, 0), Exercises: map[string]class.Exercise{name: before},
	})
	now := s.now()
	for _, state := range states {
		done := outbox.Lab{
			Done:     progress.Lab{Lab: name, Exercises: map[string]*progress.Exercise{name: &state}},
			Worth:    func(string) int { return ex.Worth() },
			Evidence: func(string) ([]byte, error) { return nil, nil },
		}
		found, _ := outbox.Submissions(done, outbox.Remembered{}, now) // only names and evidence cause errors
		for _, submission := range found.Submissions {
			record, _ := submission.Record(name, now) // it has just been encoded
			b.Submit(record)
		}
		now = now.Add(time.Nanosecond)
	}
	return b.Marks(name)[0].Points
}

// rules returns the rules of the assignment that has an exercise, or the usual ones.
func (s Sheet) rules(standing member.Standing, id string) class.Assignment {
	for _, d := range standing.Assignments {
		if a := d.Rules(); a.Includes(s.lab, id) {
			return a
		}
	}
	return class.Assignment{}
}

// Total is the progress in several exercises.
type Total struct {
	Passed int
	Points float64
	Worth  int
}

// Sum adds up the progress in exercises.
func (s Sheet) Sum(exercises []format.Exercise, done progress.Lab) (total Total) {
	standing := s.standing()
	corrected := s.Corrected(done)
	for _, ex := range exercises {
		state := done.Of(ex.ID)
		total.Points = cents(total.Points + s.points(standing, ex, state))
		total.Worth += ex.Worth()
		if corrected.Of(ex.ID).Passed != nil {
			total.Passed++
		}
	}
	return total
}

func cents(points float64) float64 { return math.Round(points*100) / 100 }

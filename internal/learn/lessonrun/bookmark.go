package lessonrun

import (
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// bookmark keeps the learner's place in a lesson.
type bookmark struct {
	store progress.Store
	slug  string
	steps []lesson.Step
}

// NewBookmark returns the learner's place in the lesson of a lab.
func NewBookmark(store progress.Store, slug string, steps []lesson.Step) lesson.Bookmark {
	return bookmark{store, slug, steps}
}

// Finished implements lesson.Bookmark.
func (b bookmark) Finished(step lesson.Step) bool {
	done, err := b.store.Load(b.slug)
	isStep := func(s lesson.Step) bool { return s.ID == step.ID }
	return err == nil && !slices.ContainsFunc(StepsLeft(b.steps, done), isStep)
}

// Finish implements lesson.Bookmark.
func (b bookmark) Finish(step lesson.Step) error {
	return b.store.FinishStep(b.slug, step.ID)
}

// PassOver implements lesson.Bookmark.
func (b bookmark) PassOver(step lesson.Step) error {
	return b.store.FinishStep(b.slug, passedOver(step))
}

// passedOver returns what is stored among the finished steps for one that the learner has jumped over.
func passedOver(step lesson.Step) string { return "passed over " + step.ID }

// StepsLeft returns the steps with which a lesson goes on. After an update, the first one is that at which the learner
// has stopped. Exercises that the update has put before it are offered the next time.
func StepsLeft(steps []lesson.Step, done progress.Lab) []lesson.Step {
	left := unfinished(steps, done)

	var earlier []lesson.Step // the lesson before the update
	for _, id := range done.Begun {
		if at := indexOfStep(steps, id); at >= 0 {
			earlier = append(earlier, steps[at])
		}
	}
	open := unfinished(earlier, done)
	if len(open) == 0 {
		return left
	}

	place := indexOfStep(steps, open[0].ID)
	isPassedOver := func(s lesson.Step) bool { return indexOfStep(steps, s.ID) <= place }
	return slices.Concat(open[:1], slices.DeleteFunc(left, isPassedOver))
}

// HasEnded reports whether the learner has finished the last step of a lesson.
func HasEnded(steps []lesson.Step, done progress.Lab) bool {
	isLast := func(s lesson.Step) bool { return s.ID == steps[len(steps)-1].ID }
	return !slices.ContainsFunc(StepsLeft(steps, done), isLast)
}

// indexOfStep returns the position of the step that has an ID, or -1.
func indexOfStep(steps []lesson.Step, id string) int {
	return slices.IndexFunc(steps, func(s lesson.Step) bool { return s.ID == id })
}

// unfinished returns the steps that the learner has not finished. A lesson that was finished before its lab declared
// the steps stays finished: it had the step "watch", and ended with its exercises.
func unfinished(steps []lesson.Step, done progress.Lab) (left []lesson.Step) {
	isFinished := func(s lesson.Step) bool { return slices.Contains(done.Steps, s.ID) }
	isWatch := func(s lesson.Step) bool { return s.ID == "watch" }
	rearranged := slices.Contains(done.Steps, "watch") && !slices.ContainsFunc(steps, isWatch)

	for i, s := range steps {
		// Unless the learner can have left it open, an update has added this step behind them.
		mayBeOpen := s.Exercise != nil || slices.Contains(done.Steps, passedOver(s))
		inserted := !rearranged && !mayBeOpen && slices.ContainsFunc(steps[i+1:], isFinished)
		if !isFinished(s) && !inserted {
			left = append(left, s)
		}
	}

	if rearranged && !slices.ContainsFunc(left, func(s lesson.Step) bool { return s.Exercise != nil }) {
		return nil
	}
	return left
}

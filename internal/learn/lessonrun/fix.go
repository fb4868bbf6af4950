package lessonrun

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// ownLabel is the name of the learner's own number on the card of a task.
const ownLabel = "with your solution"

// Prepare implements lesson.Tasks. The state of the lab is the solution of a task without files, so only a task with
// files gets a trial while the learner works on it.
func (s *Session) Prepare(ctx context.Context, ex format.Exercise) error {
	if err := s.Grader.Prepare(ctx, ex); err != nil {
		return err
	}

	if c := s.cards.step.Comparison; c != nil && ex.Edit != nil {
		s.nextImages.Pause()
		s.cards.trials.measureControl(ctx, c.Recorded.Experiment, ex)
	}
	return nil
}

// showTable shows the table of the step's experiment, and starts the trial of the step's own row. It waits for
// that of a solution, because the row is the learner's reward.
func (c *resultCards) showTable(ctx context.Context) {
	comparison := *c.step.Comparison
	comparison.Recorded = builtin.Table(ctx, c.lab.Lab, comparison.Recorded.Experiment)
	if comparison.Subject == "" {
		_ = c.ws.Markdown(solutionIntroduction(comparison.Recorded.Experiment)) // the prompt reports a closed screen
	}

	step := c.step.Name // a trial can outlast the step
	c.trials.compare(ctx, comparison, func(current experiment.Comparison) {
		c.hold(moment.TableCard(c.lab.Format, step, current))
	})
	if comparison.Subject == "" {
		c.trials.wait("measuring your solution; Ctrl-C skips this")
	}
}

// keepForResult stores the number on the card of a step, if that of a later task repeats it.
func (c *resultCards) keepForResult(result *card.Card) {
	number := moment.NumberOn(result)
	repeats := func(s format.LessonStep) bool { return s.Result != nil && s.Result.Before == c.step.Name }
	if c.step.Name == "" || number == nil || !slices.ContainsFunc(c.lab.Format.Lesson, repeats) {
		return
	}

	if text, err := json.Marshal(number); err == nil {
		note.Write(c.lab.Slug, "measured "+c.step.Name, text)
	}
}

// measuredBefore returns the measurement that the task's number is compared with, or nil if the learner has seen none.
func (c *resultCards) measuredBefore() *float64 {
	var measured float64
	if r := c.step.Result; r == nil || json.Unmarshal(note.Read(c.lab.Slug, "measured "+r.Before), &measured) != nil {
		return nil
	}
	return &measured
}

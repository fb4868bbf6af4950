package lesson

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// Explainer is the part of Tasks that keeps the verdict on a choice back until the lab has shown the result.
type Explainer interface {
	// Choose stores the prediction for a question with choices, and shows no verdict. It reports whether it has taken
	// the prediction.
	Choose(ctx context.Context, ex format.Exercise, answer string) (bool, error)
	// Explain grades the stored prediction, and shows the verdict. The explanation follows if it is right.
	Explain(ctx context.Context, ex format.Exercise) error
	// Recall returns the key of the prediction that waits for its verdict, or "". refuted reports whether the last
	// answer was wrong, and the learner has not given up since.
	Recall(ctx context.Context, ex format.Exercise) (prediction string, refuted bool)
}

// verdict is the verdict that a step owes to the question that it answers.
type verdict struct {
	question format.Exercise
	given    bool
}

// placed returns a step with its part in a prediction: it may take one, or owe the verdict on one.
func (p Player) placed(steps []Step, at int) Step {
	s := steps[at]
	for _, earlier := range steps[:at] {
		if earlier.answeredBy != "" && earlier.answeredBy == s.ID {
			s.verdict = &verdict{question: *earlier.Exercise}
		}
	}

	if s.experiment != nil {
		s.predicts = p.Stage != nil && !p.Bookmark.Finished(s)
	} else if s.answeredBy != "" {
		isToCome := func(later Step) bool { return later.ID == s.answeredBy && !p.Bookmark.Finished(later) }
		s.predicts = slices.ContainsFunc(steps[at+1:], isToCome)
	}
	return s
}

// recall returns the text of the choice that waits for its verdict, or "", and whether the last answer was wrong.
func (p Player) recall(ctx context.Context, ex format.Exercise) (choice string, refuted bool) {
	key, refuted := p.Tasks.Recall(ctx, ex)
	if at := slices.Index(ex.Choices(), key); at >= 0 {
		return ex.Predict.Choices[at].Text, false
	}
	return "", refuted
}

// reminder returns the paragraph that repeats the prediction for a question, or "" if none waits for its verdict.
func (p Player) reminder(ctx context.Context, ex format.Exercise) string {
	choice, _ := p.recall(ctx, ex)
	if choice == "" {
		return ""
	}
	return "\n\n**Your prediction:** " + choice
}

// attempt grades an answer or a task, and reports whether it has passed. A prediction is only stored.
func (p Player) attempt(ctx context.Context, s Step, line string) (bool, error) {
	if s.predicts {
		return p.Tasks.Choose(ctx, *s.Exercise, line)
	}
	return p.Tasks.Attempt(ctx, *s.Exercise, line)
}

// predict asks for a prediction. One that waits for its verdict stays, because the learner may have seen the result.
func (p Player) predict(ctx context.Context, s Step, number string) error {
	reminder := p.reminder(ctx, *s.Exercise)
	if reminder == "" {
		return p.exercise(ctx, s, number)
	}

	if err := p.Screen.Show(heading(number, s.Title) + s.Text + reminder + "\n"); err != nil {
		return err
	}
	if s.experiment != nil {
		return p.offerExperiment(ctx, s)
	}
	return p.pause(ctx)
}

// predicted goes on from a prediction to what answers it.
func (p Player) predicted(ctx context.Context, s Step) error {
	if s.experiment == nil {
		return nil
	}
	return p.offerExperiment(ctx, s)
}

// offerExperiment runs the experiment that answers a question, unless the learner skips it, and gives the verdict.
func (p Player) offerExperiment(ctx context.Context, s Step) error {
	text := fmt.Sprintf("\nThe experiment \"%s\" decides: it measures each design in turn.\n", s.experiment.Label)
	if err := p.Screen.Show(text); err != nil {
		return err
	}
	if err := p.runExperiment(ctx, *s.experiment); err != nil {
		return err
	}

	s.verdict = &verdict{question: *s.Exercise}
	return p.finish(ctx, s, nil)
}

// runExperiment offers an experiment until it has succeeded or the learner skips it.
func (p Player) runExperiment(ctx context.Context, e format.Experiment) error {
	const preparation = 5 * time.Second // of each trial
	takes := time.Duration(len(experiment.Designs(e))) * (preparation + e.Settle.Std() + experiment.Window(e))
	prompt := fmt.Sprintf("Enter: run it (about %.0f s), s: skip it", takes.Round(long).Seconds())

	for {
		line, err := p.ask(ctx, prompt)
		switch {
		case err != nil, line == "s", line == "skip":
			return err
		case line != "":
			err = p.try(ctx, line)
		default:
			if err = p.Stage.Experiment(ctx, e); err == nil || ctx.Err() != nil {
				return err
			}
			err = p.Screen.Show(failure(err, true))
		}
		if err != nil {
			return err
		}
	}
}

// failure returns what to tell a learner about a run that has failed.
func failure(err error, owesVerdict bool) string {
	skipping := "skip it"
	if owesVerdict {
		skipping = "get the verdict without it"
	}
	return fmt.Sprintf("The step failed: %v. Press Enter to run it again, or enter `s` to %s.\n", err, skipping)
}

// giveVerdict gives the verdict that a step owes, once. After a wrong prediction, it asks the question again.
func (p Player) giveVerdict(ctx context.Context, s Step) error {
	if !s.owesVerdict() {
		return nil
	}
	s.verdict.given = true

	question := s.verdict.question
	if err := p.Tasks.Explain(ctx, question); err != nil {
		return err
	}
	if _, refuted := p.recall(ctx, question); !refuted {
		return nil
	}

	again := asking(question)
	again.Text, again.repeated = "", true
	return p.exercise(ctx, again, "Again:")
}

func (s Step) owesVerdict() bool { return s.verdict != nil && !s.verdict.given }

// leave gives the verdict that a step still owes because the learner has skipped it, or has left it for later.
func (p Player) leave(ctx context.Context, s Step) error {
	if !s.owesVerdict() {
		return nil
	}

	choice, refuted := p.recall(ctx, s.verdict.question)
	if err := p.giveVerdict(ctx, s); err != nil || (choice == "" && !refuted) {
		return err
	}
	return p.pause(ctx) // the next step would replace the verdict
}

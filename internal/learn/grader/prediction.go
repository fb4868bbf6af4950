package grader

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Choose implements lesson.Explainer. The prediction is the next attempt at the question, also outside the lesson.
func (g *Grader) Choose(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	l, err := g.Exercises(ctx)
	if err != nil {
		return false, err
	}

	if l.openPrediction(ex) == "" {
		l.writeNote(predictionNote(ex), []byte(answer))
	}
	if l.openPrediction(ex) == "" {
		return false, hint.Wrap(errors.New("cannot save your prediction"), "set XDG_STATE_HOME to a writable folder")
	}
	return true, nil
}

// Explain implements lesson.Explainer. Without a prediction, it repeats the explanation of a solved question.
func (g *Grader) Explain(ctx context.Context, ex format.Exercise) error {
	l, err := g.Exercises(ctx)
	if err != nil {
		return err
	}
	if prediction := l.openPrediction(ex); prediction != "" {
		_, err := g.attempt(ctx, ex, prediction)
		return err
	}

	if state := l.Done.Of(ex.ID); state.Passed == nil || state.Revealed != nil || ex.Explanation.IsZero() {
		return nil
	}
	text, err := ex.Explanation.Open(ex.ID)
	if err != nil {
		return err
	}
	return g.env.Markdown(fmt.Sprintf("\n**Back to your answer** (%s). %s", ex.Title, text))
}

// Recall returns the prediction that waits for its verdict, or "". refuted reports whether the last answer was wrong,
// and the learner has not given up since.
func (g *Grader) Recall(ctx context.Context, ex format.Exercise) (prediction string, refuted bool) {
	l, err := g.Exercises(ctx)
	if err != nil {
		return "", false // Choose and Explain report it
	}
	return l.openPrediction(ex), l.isRefuted(ex)
}

func (l *Lab) isRefuted(ex format.Exercise) bool {
	state := l.Done.Of(ex.ID)
	if len(state.Attempts) == 0 {
		return false
	}

	last := state.Attempts[len(state.Attempts)-1]
	hasGivenUp := state.Revealed != nil && !state.Revealed.Before(last.Time)
	return last.Verdict == string(expect.Fails) && !hasGivenUp
}

// IsSettled reports whether the learner has found the answer to a question, or has asked for it.
func (l *Lab) IsSettled(ex format.Exercise) bool {
	state := l.Done.Of(ex.ID)
	return (state.Passed != nil || state.Revealed != nil) && l.openPrediction(ex) == "" && !l.isRefuted(ex)
}

// FirstPrediction returns the number that the learner has predicted before seeing a result: an earlier answer, or else
// the one just entered. A later answer may be copied from the card.
func (g *Grader) FirstPrediction(ctx context.Context, ex format.Exercise, entered float64) float64 {
	l, err := g.Exercises(ctx)
	if err != nil {
		return entered // the attempt reports it
	}

	for _, a := range l.Done.Of(ex.ID).Attempts {
		if first, err := strconv.ParseFloat(a.Answer, 64); err == nil {
			return first
		}
	}
	if open, ok := lesson.Predicted(ex, l.openPrediction(ex)); ok {
		return open
	}
	return entered
}

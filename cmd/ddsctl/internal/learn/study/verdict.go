package study

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/draw/card"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

var _ lesson.Explainer = (*tutor)(nil)

// Choose implements lesson.Explainer. The prediction is the next attempt at the question, also outside the lesson.
func (t *tutor) Choose(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	l, err := t.exercises(ctx)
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
func (t *tutor) Explain(ctx context.Context, ex format.Exercise) error {
	l, err := t.exercises(ctx)
	if err != nil {
		return err
	}
	if prediction := l.openPrediction(ex); prediction != "" {
		_, err := t.attempt(ctx, ex, prediction)
		return err
	}

	if state := l.Done.Of(ex.ID); state.Passed == nil || state.Revealed != nil || ex.Explanation.IsZero() {
		return nil
	}
	text, err := ex.Explanation.Open(ex.ID)
	if err != nil {
		return err
	}
	return t.env.Markdown(fmt.Sprintf("\n**Back to your answer** (%s). %s", ex.Title, text))
}

// Recall returns the prediction that waits for its verdict, or "". refuted reports whether the last answer was wrong,
// and the learner has not given up since.
func (t *tutor) Recall(ctx context.Context, ex format.Exercise) (prediction string, refuted bool) {
	l, err := t.exercises(ctx)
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

// isSettled reports whether the learner has found the answer to a question, or has asked for it.
func (l *Lab) isSettled(ex format.Exercise) bool {
	state := l.Done.Of(ex.ID)
	return (state.Passed != nil || state.Revealed != nil) && l.openPrediction(ex) == "" && !l.isRefuted(ex)
}

// Explain implements lesson.Explainer. The card states the answer once the question is settled.
func (h *host) Explain(ctx context.Context, ex format.Exercise) error {
	h.judged = ex.ID
	if prediction, _ := h.Recall(ctx, ex); prediction != "" && !h.holder.hasShownResult() {
		h.ws.Tell("The lab has not shown the result, so the author's answer decides.")
		h.holder.showUnknown(ex)
	}

	if err := h.teacher.Explain(ctx, ex); err != nil {
		return err
	}
	l, err := h.exercises(ctx)
	if err == nil && l.isSettled(ex) {
		h.holder.stateAnswer(ex)
	}
	return err
}

// attemptAgain grades another answer after the verdict on a prediction. The card of the run stays.
func (h *host) attemptAgain(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	grade, err := h.Grade(ctx, ex, answer)
	if grade.Passed() {
		h.holder.stateAnswer(ex)
	}
	return grade.Passed(), err
}

// hasShownResult reports whether the current try has ended, and has done what its step claims.
func (h *holder) hasShownResult() bool {
	isInDoubt := func(r expect.Result) bool { return r.Verdict != expect.Holds }
	return h.ended && !slices.ContainsFunc(h.verdict.Claims, isInDoubt)
}

// showUnknown shows the card of a question whose run has been skipped, or has failed.
func (h *holder) showUnknown(ex format.Exercise) {
	h.hold(&card.Card{
		Title: ex.Title, Bars: []card.Bar{{Kind: card.Measured, Label: "measured", Text: "unknown"}},
		Sentence: "The run was skipped, or has not gone as planned, so it proves nothing.",
	})
}

// stateAnswer adds the right choice of a question to the cards of the current step.
func (h *holder) stateAnswer(ex format.Exercise) {
	h.mu.Lock()
	defer h.mu.Unlock()

	for _, c := range ex.Predict.Choices {
		if ex.Predict.Answer.Is(ex.ID, c.Key) {
			h.answer = c.Text
		}
	}
	if h.held != nil {
		h.present()
	}
}

// hold shows a card, if there is a screen.
func (h *holder) hold(result *card.Card) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.held = result
	h.present()
}

func (h *holder) present() {
	if h.ws.Page != nil {
		h.ws.Page.Hold(h.held.Answering(h.answer), h.found)
	}
}

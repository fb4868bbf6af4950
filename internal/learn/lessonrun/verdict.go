package lessonrun

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Explain implements lesson.Explainer. The card states the answer once the question is settled.
func (s *Session) Explain(ctx context.Context, ex format.Exercise) error {
	s.judged = ex.ID
	const notShown = "The lab has not shown the result, so the author's answer decides."
	switch prediction, _ := s.Recall(ctx, ex); {
	case prediction == "":
	case !s.cards.hasShownResult():
		s.ws.Tell(notShown)
		s.cards.showUnknown(ex)
	case s.cards.inconclusive:
		s.ws.Tell(notShown)
	}

	if err := s.Grader.Explain(ctx, ex); err != nil {
		return err
	}
	l, err := s.Exercises(ctx)
	if err == nil && l.IsSettled(ex) {
		s.cards.stateAnswer(ex)
	}
	return err
}

// attemptAgain grades another answer after the verdict on a prediction. The card of the run stays.
func (s *Session) attemptAgain(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	grade, err := s.Grade(ctx, ex, answer)
	if grade.Passed() {
		s.cards.stateAnswer(ex)
	}
	return grade.Passed(), err
}

// hasShownResult reports whether the current try has ended, and has done what its step claims.
func (c *resultCards) hasShownResult() bool {
	isInDoubt := func(r expect.Result) bool { return r.Verdict != expect.Holds }
	return c.ended && !slices.ContainsFunc(c.verdict.Claims, isInDoubt)
}

// showUnknown shows the card of a question whose run has been skipped, or has failed.
func (c *resultCards) showUnknown(ex format.Exercise) {
	c.hold(&card.Card{
		Title: ex.Title, Bars: []card.Bar{{Kind: card.Measured, Label: "measured", Text: "unknown"}},
		Sentence: "The run was skipped, or has not gone as planned, so it proves nothing.",
	})
}

// stateAnswer adds the right choice of a question to the cards of the current step.
func (c *resultCards) stateAnswer(ex format.Exercise) {
	c.mu.Lock()
	defer c.mu.Unlock()

	for _, choice := range ex.Predict.Choices {
		if ex.Predict.Answer.Is(ex.ID, choice.Key) {
			c.answer = choice.Text
		}
	}
	if c.held != nil {
		c.present()
	}
}

// hold shows a card, if there is a screen.
func (c *resultCards) hold(result *card.Card) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.held = result
	c.present()
}

func (c *resultCards) present() {
	if c.ws.Page != nil {
		c.ws.Page.Hold(c.held.Answering(c.answer), c.found)
	}
}

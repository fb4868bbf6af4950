package lesson

import (
	"context"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// isDone reports whether the learner returns to an exercise whose explanation they have earned. After a restart of the
// lesson, no step is finished, so it is asked like a new one.
func (p Player) isDone(ctx context.Context, s Step) bool {
	return p.Bookmark.Finished(s) && p.Tasks.Settled(ctx, *s.Exercise)
}

// explainAgain shows the answer and the explanation of a settled exercise, which costs nothing.
func (p Player) explainAgain(ctx context.Context, ex format.Exercise) error {
	if err := p.Screen.Show("\n**You have done this exercise, and you keep your points.**\n"); err != nil {
		return err
	}
	return p.Tasks.Reveal(ctx, ex)
}

// review shows a settled question with its explanation, and asks it again only if the learner wants that.
func (p Player) review(ctx context.Context, s Step, number string) error {
	if err := p.Screen.Show(heading(number, s.Title) + s.Text + "\n"); err != nil {
		return err
	}
	if err := p.explainAgain(ctx, *s.Exercise); err != nil {
		return err
	}
	if s.code != "" {
		if err := p.Screen.Show(s.code); err != nil {
			return err
		}
	}

	for {
		line, err := p.ask(ctx, "Enter: continue, r: answer it again")
		switch {
		case err != nil, line == "", line == "s", line == "skip":
			return err
		case line == "r":
			p.turn()
			return p.exercise(ctx, s, number)
		}
		if err := p.try(ctx, line); err != nil {
			return err
		}
	}
}

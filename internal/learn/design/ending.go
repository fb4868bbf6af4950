package design

import (
	"fmt"

	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
)

// IsFinished reports whether the learner has passed all rounds.
func (b *Brief) IsFinished() bool {
	total, err := b.Score()
	return err == nil && total.Passed == len(b.Rounds())
}

// Ending returns what to tell a learner who has passed all rounds, in Markdown.
func (b *Brief) Ending() string {
	if b.Name != curriculum.FinalProject {
		return fmt.Sprintf("You have finished the brief %s: your designs have passed all %d rounds. "+
			"`ddsctl design` lists the other briefs, and `ddsctl learn` returns to your path.", b.Name, len(b.Rounds()))
	}
	return fmt.Sprintf("You have finished your final project: you chose the patterns yourself, and your designs have "+
		"passed all %d rounds. From here, `ddsctl design` lists more briefs, `ddsctl incident` gives you a broken "+
		"system to diagnose, and `ddsctl learn` has the other labs of the book.", len(b.Rounds()))
}

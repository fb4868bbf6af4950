package course

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// lastScreen is the screen after a lesson: the learner's result, and all that they can do next. Its texts are Markdown.
type lastScreen struct {
	result    string
	next      sequel
	program   *implement.Pattern // nil if the lab has none
	stages    string             // of the program
	incidents tally
	brief     string // the name of one that the learner is ready for, or ""
	more      string // the place in the book, and further reading
}

func (n *navigator) loadLastScreen(ctx context.Context, lab *labs.Lab, steps []lesson.Step) (s lastScreen, err error) {
	p, err := loadPath(ctx, n.store)
	if err != nil {
		return s, err
	}
	s.next = p.sequelTo(lab.Slug, n.order)
	s.more = cmp.Or(steps[len(steps)-1].More(), "The lesson has shown all of this lab's guide.")

	if s.result, err = n.result(lab, steps); err != nil {
		return s, err
	}
	if s.program, s.stages, err = programOf(ctx, lab); err != nil {
		return s, err
	}
	solved, err := solvedCases()
	if err != nil {
		return s, err
	}
	s.incidents = solved[lab.Slug]

	briefs, err := loadBriefs(ctx, p)
	if p.next() != "" { // at the end, the final project comes first
		s.brief = nextBrief(briefs)
	}
	return s, err
}

// result returns the heading of a lesson's last screen, and the learner's points.
func (n *navigator) result(lab *labs.Lab, steps []lesson.Step) (string, error) {
	done, err := n.store.Load(lab.Slug)
	if err != nil {
		return "", err
	}

	var total score.Total
	if lab.Format != nil {
		total = score.For(lab.Slug, lab.ClassVersion()).Sum(lab.Format.Exercises, done)
	}
	text := fmt.Sprintf("\n## %s is finished\n\nYou have %s of %d points.",
		lab.Title, console.Points(total.Points), total.Worth)
	if len(lessonrun.StepsLeft(steps, done)) > 0 {
		text += fmt.Sprintf(" `ddsctl learn %s` returns to what you have left open.", quote.Path(handout.Ref(lab)))
	}
	return text, nil
}

// markdown returns the screen. It begins with the choices, so that they are on the first page of a small terminal.
func (s lastScreen) markdown(withOverview bool) string {
	text := s.result + " " + s.onward() + s.stages
	if s.brief != "" {
		text += fmt.Sprintf("\nYou are ready to design a system yourself: `ddsctl design %s`.\n", s.brief)
	}
	if withOverview {
		text += s.next.overview()
	}
	return text
}

// onward names the next lab, and lists the other keys.
func (s lastScreen) onward() string {
	var items []string
	if key, leadsTo := s.next.alternative(); key != "" {
		items = append(items, fmt.Sprintf("`%s`: %s", key, leadsTo))
	}
	if s.program != nil {
		items = append(items, fmt.Sprintf("`%s`: write this lab's program yourself", keyWrite))
	}
	if s.incidents.of > 0 {
		items = append(items, fmt.Sprintf("`%s`: find the cause of an incident in this lab (%d of %d solved)",
			keyIncident, s.incidents.done, s.incidents.of))
	}
	items = append(items, fmt.Sprintf("`%s`: go back, `%s`: go to any step, `%s`: the book and more",
		keyBack, keySteps, keyMore))
	return s.next.sentence() + "\n\n- " + strings.Join(items, "\n- ") + "\n"
}

// keys returns those that work besides keyContinue and keyStop.
func (s lastScreen) keys() []string {
	keys := []string{keyKeep}
	if key, _ := s.next.alternative(); key != "" {
		keys = append(keys, key)
	}
	if s.program != nil {
		keys = append(keys, keyWrite)
	}
	if s.incidents.of > 0 {
		keys = append(keys, keyIncident)
	}
	return append(keys, keyBack, keySteps, keyMore)
}

func (s lastScreen) prompt() string {
	if s.program != nil {
		return "[Enter: remove this lab and continue, k: keep it, w: write it, q: stop] "
	}
	return "[Enter: remove this lab and continue, k: keep it and continue, q: stop] "
}

package lecture

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// selection is one argument of a lecture: a whole lab, or one of its questions.
type selection struct {
	lab      *labs.Lab
	steps    []lesson.Step
	live     demonstrator // nil for a learner alone
	question string       // "" for all of them
}

// part is one lab of a lecture.
type part struct {
	lab   *labs.Lab
	live  demonstrator
	items []*item // in the order of its lesson, after its diagram

	isWhole bool // an argument names the lab without a question

	recorded *recording.Recording // nil if there is none
	outdated []string             // the steps of that recording that the lab would play differently
	changed  []string             // the files of a copy that keep it from using the original's recording

	diagram    slide.Block
	hasDiagram bool
}

// splitQuestion divides LAB/QUESTION. A folder with that whole path has precedence.
func splitQuestion(ctx context.Context, argument string, trust bool) (ref, question string) {
	var source workspace.Source
	source.Trust = trust
	isLab := func(ref string) bool {
		lab, err := source.Read(ctx, ref)
		return err == nil && !lab.Plain()
	}

	before, after, found := strings.CutLast(argument, "/")
	if _, err := os.Stat(argument); err == nil || !found || before == "" || isLab(argument) || !isLab(before) {
		return argument, ""
	}
	return before, after
}

// nameOf returns a name that differs for each choice of questions.
func nameOf(chosen []selection) string {
	var names []string
	for _, s := range chosen {
		name := s.lab.Project.Name
		if s.question != "" {
			name += "." + url.PathEscape(s.question)
		}
		names = append(names, name)
	}

	if len(names) == 1 {
		return names[0]
	}
	sum := sha256.Sum256([]byte(strings.Join(names, " ")))
	return fmt.Sprintf("%s+%x", names[0], sum[:4])
}

// include adds the questions of a selection to the agenda, after the diagram of their lab. Nothing comes twice.
func (l *lecture) include(s selection) error {
	p, err := l.partFor(s)
	if err != nil {
		return err
	}
	wanted, err := p.choose(s.question)
	if err != nil {
		return err
	}
	p.isWhole = p.isWhole || s.question == ""

	for _, it := range slices.Concat(p.items[:1], wanted) {
		if !slices.Contains(l.agenda, it) {
			l.agenda = append(l.agenda, it)
		}
	}
	return nil
}

func (l *lecture) partFor(s selection) (_ *part, err error) {
	for _, p := range l.parts {
		if p.lab == s.lab {
			return p, nil
		}
	}

	p := &part{lab: s.lab, live: s.live}
	if p.items, err = itemsOf(s.lab, s.steps); err != nil {
		return nil, err
	}
	for _, it := range p.items {
		it.part = p
	}
	l.parts = append(l.parts, p)
	l.items = append(l.items, p.items...)
	return p, nil
}

// choose returns the question or the task with an ID. Without one, it returns all questions that a room can answer or,
// if there are none, the demonstrations.
func (p *part) choose(id string) ([]*item, error) {
	var ids []string
	var questions, others []*item
	for _, it := range p.items {
		switch {
		case it.is(id):
			it.isNamed = true
			return []*item{it}, nil
		case it.isQuestion() && !it.declared.NeedsTerminal:
			questions = append(questions, it)
		case !it.isQuestion() && it.fixes == nil:
			others = append(others, it)
		}
		if it.Exercise != nil {
			ids = append(ids, it.Exercise.ID)
		}
	}

	switch {
	case id != "":
		return nil, hint.Wrap(exit.Usagef("%s has no question %q", p.lab.Slug, id),
			"name only the lab, or one of its questions or tasks: %s", cmp.Or(strings.Join(ids, ", "), "it has none"))
	case len(questions) == 0:
		return others, nil
	}
	return questions, nil
}

// scheduleFollowUps adds the fixes of the chosen questions and the curves of whole labs to the agenda. Each follows all
// that precedes it in its lesson, because it could answer those questions.
func (l *lecture) scheduleFollowUps() {
	for _, p := range l.parts {
		for i, it := range p.items {
			isWantedFix := slices.Contains(l.agenda, it.fixes) && !it.isNamed
			isWantedCurve := it.curve != nil && p.isWhole && !slices.Contains(l.agenda, it)
			if !isWantedFix && !isWantedCurve {
				continue
			}

			last := 0
			for _, earlier := range p.items[:i] {
				last = max(last, slices.Index(l.agenda, earlier))
			}
			l.agenda = slices.Insert(l.agenda, last+1, it)
		}
	}
}

// qualifyQuestions adds the name of its lab to that of each question, because two labs can use the same ID. A lab and
// its copy even have the same name, so the later one also gets its number.
func (l *lecture) qualifyQuestions() {
	var taken []string
	for i, p := range l.parts {
		name := p.lab.Project.Name
		if slices.Contains(taken, name) {
			name = fmt.Sprintf("%s (%d)", name, i+1)
		}
		taken = append(taken, name)

		for _, it := range p.items {
			if it.isQuestion() {
				it.question.Name = name + "/" + it.question.ID
			}
		}
	}
}

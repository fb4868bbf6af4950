package course

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/internal/learn/design"
)

// brief is a brief of `ddsctl design` with the learner's progress.
type brief struct {
	name, title string
	rounds      tally
	lessons     tally // of the learner's route, in the chapters that the brief builds on
}

func loadBriefs(ctx context.Context, p path) (briefs []brief, err error) {
	for _, slug := range handout.Briefs() {
		b, err := design.Open(ctx, slug)
		if err != nil {
			continue // its own command reports the error
		}
		total, err := b.Score()
		if err != nil {
			return nil, err
		}
		lessons := finishedLessons(p.chaptersOf(b.Labs()))
		briefs = append(briefs, brief{b.Name, b.Title, tally{total.Passed, len(b.Rounds())}, lessons})
	}
	return briefs, nil
}

// chaptersOf returns the route's labs in the chapters of some labs. A lab stands for a chapter that the route skips.
func (p path) chaptersOf(slugs []string) []stop {
	wanted, visited := map[int]bool{}, map[int]bool{}
	route := p.stops(p.route)
	for _, s := range p.all {
		wanted[s.SecondEdition] = wanted[s.SecondEdition] || slices.Contains(slugs, s.Slug)
		visited[s.SecondEdition] = visited[s.SecondEdition] || slices.Contains(route, s)
	}
	return slices.DeleteFunc(slices.Clone(p.all), func(s stop) bool {
		if visited[s.SecondEdition] {
			return !wanted[s.SecondEdition] || !slices.Contains(route, s)
		}
		return !slices.Contains(slugs, s.Slug)
	})
}

// nextBrief returns the name of an unfinished brief whose chapters are done, or "". The final project is
// left to the end of the path.
func nextBrief(briefs []brief) string {
	for _, b := range briefs {
		if b.lessons.finished() && !b.rounds.finished() && b.name != curriculum.FinalProject {
			return b.name
		}
	}
	return ""
}

func (m *courseMap) briefTable() string {
	var text strings.Builder
	text.WriteString(tableHead("", "brief", "you design", "lessons", "rounds"))
	for i, b := range m.briefs {
		text.WriteString(tableRow(strconv.Itoa(i+1), b.name, b.title, b.lessons.String(), b.rounds.String()))
	}
	return text.String() + "\nA brief has requirements and a budget, and the architecture is yours. " +
		"It builds on the lessons of several chapters, but you can start it at any time.\n"
}

func (m *courseMap) selectBrief(line string) (s selection, advice string) {
	if line == "b" {
		m.showsBriefs = false
		return s, ""
	}
	n, err := strconv.Atoi(line)
	if err != nil || n < 1 || n > len(m.briefs) {
		return s, fmt.Sprintf("Type the number of a brief, from 1 to %d.", len(m.briefs))
	}
	return selection{designSystem, m.briefs[n-1].name}, ""
}

// design checks the learner's design each time it is saved, until the learner stops.
func (n *navigator) design(ctx context.Context, name string) error {
	b, err := design.Open(ctx, name)
	if err != nil {
		return err
	}
	files, err := b.StartFolder(b.DefaultDir())
	if err != nil {
		return err
	}

	err = design.Watch(ctx, n.ws, b, files, 0)
	n.farewell = fmt.Sprintf("`ddsctl design %s` continues with your design, and `ddsctl learn` with your path.", name)
	if b.IsFinished() {
		n.farewell = b.Ending()
	}
	return err
}

// projectRounds returns the learner's progress in the final project.
func projectRounds(ctx context.Context) (tally, error) {
	project, err := design.Open(ctx, curriculum.FinalProject)
	if err != nil {
		return tally{}, nil // its own command reports the error
	}
	total, err := project.Score()
	return tally{total.Passed, len(project.Rounds())}, err
}

package course

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// tally is the progress in steps, stages, cases or labs.
type tally struct{ done, of int }

func (t tally) finished() bool { return t.of > 0 && t.done == t.of }

// with returns the tally with one more item.
func (t tally) with(done bool) tally {
	if done {
		t.done++
	}
	t.of++
	return t
}

func (t tally) String() string {
	switch {
	case t.of == 0:
		return ""
	case t.finished():
		return "done"
	}
	return fmt.Sprintf("%d/%d", t.done, t.of)
}

// courseMap is the first screen of `ddsctl learn`. It shows the labs of the short path, the chapters of the book, or
// the labs of one chapter.
type courseMap struct {
	path
	stages, cases map[string]tally              // by lab
	demands       map[string]curriculum.Demands // of the labs that have been listed
	opened        *chapter
	briefs        []brief
	showsBriefs   bool
	running       string // the lab whose lesson is offered because it is running, if any
}

func loadMap(ctx context.Context, store progress.Store) (*courseMap, error) {
	p, err := loadPath(ctx, store)
	if err != nil {
		return nil, err
	}
	m := &courseMap{path: p, demands: map[string]curriculum.Demands{}}
	if m.stages, err = passedStages(ctx); err != nil {
		return nil, err
	}
	if m.briefs, err = loadBriefs(ctx, p); err != nil {
		return nil, err
	}
	m.cases, err = solvedCases()
	return m, err
}

func passedStages(ctx context.Context) (map[string]tally, error) {
	entries, err := handout.Implementable(ctx)
	if err != nil {
		return nil, err
	}
	stages := map[string]tally{}
	for _, e := range entries {
		program, err := implement.Open(ctx, e.Slug)
		if err != nil {
			continue // its own lesson reports the error
		}
		s, err := program.Score()
		if err != nil {
			return nil, err
		}
		stages[e.Slug] = tally{s.Passed, s.Stages}
	}
	return stages, nil
}

func solvedCases() (map[string]tally, error) {
	all, err := cases.Offered()
	if err != nil {
		return nil, err
	}
	solved := map[string]tally{}
	for _, c := range all {
		done, err := score.For(c.Progress(), c.LabVersion).Load()
		if err != nil {
			return nil, err
		}
		solved[c.Lab] = solved[c.Lab].with(done.Of(c.Exercise().ID).Passed != nil)
	}
	return solved, nil
}

// loadDemands reads the labs that the screen lists.
func (m *courseMap) loadDemands(ctx context.Context) {
	for _, s := range m.shownLabs() {
		if _, isLoaded := m.demands[s.Slug]; isLoaded || m.showsChapters() {
			continue
		}
		if lab, err := workspace.Read(ctx, s.Slug); err == nil { // its own lesson reports the error
			m.demands[s.Slug] = curriculum.DemandsOf(lab)
		}
	}
}

func (m *courseMap) showsChapters() bool { return m.route == wholeBook && m.opened == nil }

// shownLabs returns the labs that the screen is about.
func (m *courseMap) shownLabs() []stop {
	if m.opened != nil {
		return m.labsOf(*m.opened)
	}
	return m.stops(m.route)
}

// nextLab returns the lab that Enter starts, or "" if there is none. A running lab comes first, unless the learner has
// opened another chapter.
func (m *courseMap) nextLab() string {
	if m.running != "" && (m.opened == nil || m.shows(m.running)) {
		return m.running
	}
	return m.nextAmong(m.shownLabs())
}

// isAtEnd reports whether Enter leads to the last screen of the path.
func (m *courseMap) isAtEnd() bool { return m.nextLab() == "" && m.next() == "" }

func (m *courseMap) shows(slug string) bool {
	return slices.ContainsFunc(m.shownLabs(), func(s stop) bool { return s.Slug == slug })
}

// markdown returns the screen. Advice replaces its first line, so that it still fits.
func (m *courseMap) markdown(advice string) string {
	name := m.route.String()
	if m.opened != nil {
		name = m.opened.String()
	}
	lessons := finishedLessons(m.shownLabs())
	text := fmt.Sprintf("You have finished %d of the %d labs of **%s**.\n\n", lessons.done, lessons.of, name)
	if m.noEngine && m.isAtEnd() && lessons.done == 0 {
		text = fmt.Sprintf("You have watched the recordings of **%s**.\n\n", m.route)
	}
	if advice != "" {
		text = "**" + advice + "**\n\n"
	} else if m.isAtEnd() && !m.showsBriefs {
		text = strings.TrimSpace(text) + " " + m.endNote() + "\n\n"
	} else if name := nextBrief(m.briefs); name != "" && !m.showsBriefs {
		text = fmt.Sprintf("%s **You are ready for the brief %s:** type `d`.\n\n", strings.TrimSpace(text), name)
	}
	if m.showsBriefs {
		return text + m.briefTable()
	}
	if m.running != "" && m.running == m.nextLab() && advice == "" {
		text = fmt.Sprintf("**%s is running:** Enter opens its lesson. %s", m.running, text)
	}
	if m.showsChapters() {
		return text + m.chapterTable()
	}
	text += m.labTable() + "\n" + m.instructions()
	if !m.chosen && m.route == shortPath {
		text += fmt.Sprintf("\nThe full course has %d labs. Your progress counts there, too.\n", len(m.all))
	}
	return text
}

// endNote returns what Enter does at the end of the path.
func (m *courseMap) endNote() string {
	if m.project.finished() {
		return "**Your final project is finished, too.** Enter looks back."
	}
	return "**Enter looks back,** and leads to your final project."
}

// listsProject reports whether the final project follows the labs in their table.
func (m *courseMap) listsProject() bool { return m.opened == nil && m.project.of > 0 }

// projectRow returns the cells that name the final project, and that show its progress.
func (m *courseMap) projectRow() (name, state string) {
	state = m.project.String()
	if m.project.done == 0 {
		state = "new"
	}
	return "final project: " + curriculum.FinalProject, state
}

func tableRow(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

func tableHead(cells ...string) string {
	return tableRow(cells...) + strings.Repeat("| --- ", len(cells)) + "|\n"
}

func (m *courseMap) chapterTable() string {
	text, next := tableHead("", "chapter", "lessons", "programs", "incidents", ""), m.nextLab()
	for _, c := range m.chapters() {
		var programs, incidents tally
		stops, note := m.labsOf(c), ""
		for _, s := range stops {
			if stages, ok := m.stages[s.Slug]; ok {
				programs = programs.with(stages.finished())
			}
			incidents.done += m.cases[s.Slug].done
			incidents.of += m.cases[s.Slug].of
			if s.Slug == next {
				note = "**next: " + next + "**"
			}
		}
		text += tableRow(strconv.Itoa(c.number), c.topic,
			finishedLessons(stops).String(), programs.String(), incidents.String(), note)
	}

	if m.listsProject() {
		name, state := m.projectRow()
		text += tableRow(string(designSystem), name, state, "", "", "")
	}
	return text
}

func (m *courseMap) labTable() string {
	text, next := tableHead("", "lab", "needs", "time", "lesson", "program", "incidents"), m.nextLab()
	for i, s := range m.shownLabs() {
		name := s.Slug
		if name == next {
			name = "**next: " + name + "**"
		}
		text += tableRow(strconv.Itoa(i+1), name, m.demands[s.Slug].Needs(), m.demands[s.Slug].Takes(),
			s.lessonState(), m.stages[s.Slug].String(), m.cases[s.Slug].String())
	}

	if m.listsProject() {
		name, state := m.projectRow()
		text += tableRow(strconv.Itoa(len(m.shownLabs())+1), name, "", "", state, "", "")
	}
	return text
}

func (s stop) lessonState() string {
	if s.steps == 0 && s.watched {
		return "watched"
	}
	return cmp.Or(tally{s.done, s.steps}.String(), "new")
}

// instructions explains how to choose, with examples that work on this screen.
func (m *courseMap) instructions() string {
	firstWith := func(in map[string]tally) int {
		return slices.IndexFunc(m.shownLabs(), func(s stop) bool { return in[s.Slug].of > 0 }) + 1
	}
	text := "Type a number for a lesson"
	if n := firstWith(m.stages); n > 0 {
		text += fmt.Sprintf(", `%s%d` to write a program", writeProgram, n)
	}
	if n := firstWith(m.cases); n > 0 {
		text += fmt.Sprintf(", `%s%d` for an incident", solveIncident, n)
	}
	return text + ".\n"
}

func (m *courseMap) prompt() string {
	keys := "p: switch to the full course"
	switch {
	case m.showsBriefs:
		return "[a number: start a brief, b: back, q: stop] "
	case m.opened != nil:
		keys = "b: back to the chapters"
	case m.showsChapters():
		keys = "a number: open a chapter, p: short path"
	}
	if m.nextLab() != "" || m.isAtEnd() {
		keys = "Enter: continue, " + keys
	}
	return "[" + keys + ", d: design, q: stop] "
}

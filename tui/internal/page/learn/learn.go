// Package learn is the page of a lesson: its current step with a prompt, and the live lab next to it or above it.
package learn

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
	"github.com/ddsctl/ddsctl/tui/topology"
)

type learn struct {
	page.Env

	nodes  panel.Nodes
	whole  *topology.View // is never drawn: it measures what fits without a focus
	rows   int            // that the text had when it was last drawn
	top    int            // the row of the screen in which it then began
	covers bool           // the text then had the place of the lab or the card
}

// New returns the page.
func New(env page.Env) page.Page {
	return &learn{Env: env, nodes: panel.Nodes{Env: env}, whole: topology.NewView(env.Lab.Feed.Memory)}
}

// prompting returns the lesson whose prompt receives the keys, or nil.
func (p *learn) prompting() *lesson.Lesson {
	if l := p.Lab.Lesson(); l.Running() && p.Screen.Overlay == nil {
		return l
	}
	return nil
}

// step returns the step of a running lesson, or an empty one.
func (p *learn) step() *lesson.Step {
	if l := p.Lab.Lesson(); l.Running() {
		return &l.Step
	}
	return &lesson.Step{}
}

// resultCard returns the card that the page shows in place of the lab, or nil.
func (p *learn) resultCard() *card.Card {
	if step := p.step(); !step.Watching {
		return step.Result
	}
	return nil
}

// whyNoFigures returns a note if the page draws the lab without its figures, and "" otherwise.
func (p *learn) whyNoFigures() string {
	switch l := p.Lab.Lesson(); {
	case p.step().Subject.Measurable:
		return "the metrics return when you have answered"
	case l != nil && l.Workbench != nil && passed(l.Workbench):
		return "no check is running; Esc: metrics" // the last ones show the errors that a check has caused
	}
	return ""
}

func (p *learn) Status() page.Status {
	status := page.Status{
		Hints:     []keymap.Hint{keymap.Enter.As("continue"), keymap.Undo.As("undo"), keymap.Back.As("back")},
		Card:      p.resultCard() != nil,
		NoFigures: p.whyNoFigures() != "",
		Focus:     p.step().Subject.Nodes,
		TextRow:   p.top,
	}
	if l := p.prompting(); l != nil {
		status.Prompt = prompt{p, l}
		status.NoTabs = p.Screen.Height < screen.TabsHeight || p.Lessons.Course != nil
	}
	return status
}

func (p *learn) Marked() page.Mark {
	if !p.showsLab() {
		return page.Mark{}
	}
	return page.Mark{Node: p.Lab.Graph.Selected(), Text: p.Lab.Graph.Selected()}
}

// Keys returns the bindings for the time in which no lesson runs.
func (p *learn) Keys() []keymap.Binding {
	play := keymap.Run(keymap.Enter, func() tea.Cmd { return p.Lessons.Play(p.Lab.Feed.Session) }).
		If(p.hasLesson()).Or("there is no lesson: the lab has no guide, or this is a recording")

	keys := slices.Concat([]keymap.Binding{play}, panel.Graph{Env: p.Env}.Keys(),
		keymap.Both(keymap.Next, keymap.Previous, p.nodes.Next))
	if l := p.Lab.Lesson(); l != nil {
		keys = append(keys, p.Motions(func(m keymap.Motion) { l.Text.Move(m.By()) })...)
	}
	return keys
}

func (p *learn) Draw(r cell.Region) {
	l := p.Lab.Lesson()
	p.covers = false
	switch result := p.resultCard(); {
	case l != nil && l.Workbench != nil:
		r = p.drawWorkbench(r, l)
	case l != nil && l.Front == lesson.TextInFront:
		p.covers = true
	case result != nil:
		r = p.drawResult(r, result)
	default:
		r = p.drawLive(r, l)
	}
	if l == nil {
		panel.Paragraphs(p.Screen.Panel(r, "learn", ""), p.invitation()...)
		return
	}

	styled.Rule(r, cmp.Or(l.Place, "learn"), l.Title, cell.Focus)
	body := r.Sub(0, 1, r.W, r.H-textFrame)
	l.Text.Draw(body)
	p.rows = body.H
	p.top = r.Place().Y
	p.Screen.OnMouse(body, nil, func(by int) { l.Text.Move(3 * by) })
	prompt{p, l}.drawLine(r.Sub(0, r.H-1, r.W, 1))
}

// invitation returns the text for the time in which no lesson runs.
func (p *learn) invitation() []string {
	switch s := p.Lab.Feed.Session; {
	case p.hasLesson():
		return []string{
			"Work through this lab step by step: questions before you see the result, the commands of the guide, " +
				"and why it happens.", "",
			"The steps and your progress are those of `ddsctl learn`.", "",
			"Press enter to start or continue.",
		}
	case s.Replay && s.Guide != "":
		return []string{
			"This is a recording, so the lesson cannot start here.", "",
			"To take it, press q and run `ddsctl learn " + s.Lab + "`. Without Docker, you predict the results, " +
				"and then watch them in a recording.",
		}
	case s.Replay:
		return []string{"This is a recording, which has no lesson."}
	case p.Lab.Absent:
		return []string{"No lab is open, so there is no lesson."}
	}
	return []string{"This lab has no guide, so there is no lesson."}
}

func (p *learn) hasLesson() bool { return p.Lessons.Course != nil || p.Lab.Feed.Session.Lesson != nil }

// drawResult draws a card where a lesson has its lab, and returns the region for the lesson.
func (p *learn) drawResult(r cell.Region, result *card.Card) cell.Region {
	if p.labBeside() {
		result.Draw(r.Sub(screen.TextWidth+1, 0, r.W-screen.TextWidth-1, r.H))
		return r.Sub(0, 0, screen.TextWidth, r.H)
	}

	if result.HasCharts() { // they need the rows more than their short text
		const usualText, leastText = textFrame + 4, textFrame + 1
		most := min(max(r.H-usualText, result.MinHeight(r.W)), r.H-leastText)
		height := result.Draw(r.Sub(0, 0, r.W, most))
		return r.Sub(0, height, r.W, r.H-height)
	}

	const leastForBars = 6
	most := r.H * 3 / 5
	if result.HasBars() { // they can move together, and leave the rows to the explanation
		most = min(most, max(r.H/3, leastForBars))
	}
	most += len(result.QuestionLines(r.W)) + len(result.AnswerLines(r.W))
	height := result.Draw(r.Sub(0, 0, r.W, min(max(most, result.MinHeight(r.W)), r.H)))
	return r.Sub(0, height, r.W, r.H-height)
}

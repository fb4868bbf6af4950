package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"charm.land/bubbles/v2/key"
	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/cell"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// lesson is the lesson of a lab. It goes on while other pages and labs are shown.
type lesson struct {
	text   pane.Step
	title  string
	status string      // the running command's current activity
	prompt string      // what the learner can do, or "" while a command runs
	answer chan string // receives the learner's line
	out    chan func(*Model) tea.Cmd
	cancel context.CancelFunc
	over   bool
	err    error
}

// lessonMsg is a change of a lesson, made by its goroutine.
type lessonMsg struct {
	lesson *lesson
	change func(*Model) tea.Cmd
}

func (l *lesson) next() tea.Cmd {
	return func() tea.Msg {
		change, ok := <-l.out
		if !ok {
			return nil
		}
		return lessonMsg{l, change}
	}
}

// lessonPage implements LessonPage for the goroutine of a lesson.
type lessonPage struct {
	*lesson
	ctx   context.Context //nolint:containedctx // of the lesson, whose other methods have none
	lines *lineWriter
}

func (p lessonPage) send(change func(*Model) tea.Cmd) {
	select {
	case p.out <- change:
	case <-p.ctx.Done():
	}
}

// tell sends a change that needs nothing from the model.
func (p lessonPage) tell(change func()) {
	p.send(func(*Model) tea.Cmd { change(); return nil })
}

// Status shows what a command does at the moment.
func (p lessonPage) Status(text string) { p.lines.Status(text) }

func (p lessonPage) Write(b []byte) (int, error) { return p.lines.Write(b) }

func (p lessonPage) Turn(number, steps int) {
	p.send(func(m *Model) tea.Cmd {
		p.text, p.title = pane.Step{}, fmt.Sprintf("step %d of %d", number, steps)
		return m.watch.restudy(m.ctx) // the previous step may have been an exercise
	})
}

func (p lessonPage) Markdown(text string) error {
	p.lines.flush()
	p.tell(func() { p.text.Markdown(text) })
	return p.ctx.Err()
}

func (p lessonPage) Ask(ctx context.Context, prompt string) (string, error) {
	p.lines.flush()
	p.tell(func() { p.prompt, p.status = strings.Trim(prompt, "[] "), "" })
	select {
	case line := <-p.answer:
		return line, nil
	case <-ctx.Done():
		return "", ctx.Err()
	}
}

// learn starts the lesson of the lab on display, or continues it.
func (m *Model) learn() tea.Cmd {
	if m.watch == nil || m.watch.session.Lesson == nil {
		m.acts.note = "there is no lesson: the lab has no guide, or this is a replay"
		return nil
	}
	ctx, cancel := context.WithCancel(m.ctx)
	l := &lesson{answer: make(chan string, 1), out: make(chan func(*Model) tea.Cmd, 64), cancel: cancel}
	m.lessons[m.project()] = l
	page := lessonPage{lesson: l, ctx: ctx}
	page.lines = &lineWriter{emit: func(line string) {
		line = strings.TrimRight(cell.Sanitize(line), " ")
		page.tell(func() { l.text.Output(line); l.status = "" })
	}, status: func(text string) { page.tell(func() { l.status = text }) }}
	plays := m.watch.session.Lesson
	m.acts.wg.Go(func() {
		defer close(l.out)
		defer cancel()
		next, err := plays.Play(ctx, page)
		page.lines.flush()
		ended := func(m *Model) tea.Cmd {
			l.over, l.err, l.prompt = true, err, ""
			if next == "" {
				return nil
			}
			m.learnNext = next
			return m.start(next, act.Up(next))
		}
		select { // also after X has canceled the context
		case l.out <- ended:
		case <-m.ctx.Done():
		}
	})
	return l.next()
}

// reply passes a line to the lesson.
func (m *Model) reply(l *lesson, line string) {
	if l.prompt == "" {
		return
	}
	m.present()
	l.prompt = ""
	l.text.Reply()
	if line != "" {
		l.text.Output("▸ " + line)
	}
	l.answer <- line
}

var offered = regexp.MustCompile(`(\w+): `)

// offers returns the keys that the lesson's prompt lists, in lower case.
func (l *lesson) offers() []string {
	var keys []string
	for _, found := range offered.FindAllStringSubmatch(l.prompt, -1) {
		keys = append(keys, strings.ToLower(found[1]))
	}
	return keys
}

// asks reports whether the lesson waits for the answer to a question.
func (l *lesson) asks() bool { return l.prompt != "" && !slices.Contains(l.offers(), "enter") }

// answerStart matches the keys that begin an answer while the lesson waits for one. They do not act on the lab then.
var answerStart = regexp.MustCompile(`^[0-9a-pr-z.-]$`)

// lessonKey handles the keys of the lesson's page: those that the prompt lists, and those that always work.
func (m *Model) lessonKey(k tea.KeyPressMsg) (tea.Cmd, bool) {
	l := m.lessons[m.project()]
	enter := key.Matches(k, keyEnter.Binding)
	switch {
	case m.page != pageLearn || m.screen != screenLab:
		return nil, false
	case l == nil || l.over:
		if enter {
			return m.learn(), true
		}
		return nil, false
	case l.prompt == "":
		if k.String() == "X" {
			l.cancel()
			return nil, true
		}
		return nil, enter || key.Matches(k, keyCheck.Binding) // typed too early
	case slices.Contains(l.offers(), k.String()), k.String() == "b" && !l.asks():
		m.reply(l, strings.TrimPrefix(k.String(), "enter"))
		return nil, true
	case enter, key.Matches(k, keyType.Binding):
		m.overlay = &replyLine{newInput(""), l}
		return nil, true
	case l.asks() && answerStart.MatchString(k.Text):
		m.overlay = &replyLine{newInput(k.Text), l}
		return nil, true
	}
	return nil, false
}

// replyLine is the line in which the learner types an answer or a command.
type replyLine struct {
	input  textinput.Model
	lesson *lesson
}

func (r *replyLine) update(m *Model, msg tea.Msg) tea.Cmd {
	if k, ok := msg.(tea.KeyPressMsg); ok {
		switch k.String() {
		case "enter":
			m.reply(r.lesson, strings.TrimSpace(r.input.Value()))
			m.overlay = nil
			return nil
		case "esc":
			m.overlay = nil
			return nil
		}
	}
	var cmd tea.Cmd
	r.input, cmd = r.input.Update(msg)
	return cmd
}

func (r *replyLine) draw(m *Model, over cell.Region) {
	drawInput(m, over.Sub(0, over.H-1, over.W, 1), "answer or command: ", &r.input)
}

// drawLesson draws the current step, with the topology next to it or above it if there is room.
func (m *Model) drawLesson(r cell.Region, framed func(title, right string, r cell.Region) cell.Region) {
	text := m.drawBeside(r)
	l := m.lessons[m.project()]
	if l == nil {
		box := framed("learn", "", text)
		for y, line := range pane.Wrap([]string{
			"Work through this lab step by step: questions before you see the result, the commands of the guide, and why it happens.", "",
			"The steps and your progress are those of `ddsctl learn`.", "", "Press enter to start or continue.",
		}, box.W-2) {
			box.Text(1, y, line, cell.In(cell.Plain), box.W-2)
		}
		return
	}
	box := framed("learn", l.title, text)
	if box.H < 3 {
		return
	}
	body := box.Sub(0, 0, box.W, box.H-2)
	l.text.Draw(body)
	m.hittable(body, nil, func(by int) { l.text.Move(3 * by) })
	words, ink := l.prompt+"   $: type a command", cell.Accent
	switch {
	case l.over && l.err != nil && !errors.Is(l.err, context.Canceled):
		words, ink = l.err.Error()+"   enter: try again", cell.Bad
	case l.over:
		words = "the lesson has ended   enter: continue it"
	case l.prompt == "" && l.text.Empty():
		words, ink = string(spinner(m))+" preparing the lab for this step   X: stop", cell.Warn
	case l.prompt == "":
		words, ink = string(spinner(m))+" "+cmp.Or(l.status, "running")+"   X: stop", cell.Warn
	case l.asks():
		words = "Enter: type " + l.prompt
	}
	box.Text(1, box.H-1, words, cell.In(ink).With(cell.Bold), box.W-2)
}

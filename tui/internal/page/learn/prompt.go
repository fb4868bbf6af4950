package learn

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
	"github.com/ddsctl/ddsctl/tui/internal/page"
)

// prompt is the line of a running lesson. Everything that is typed goes there, so that no answer or command can act on
// the lab, or cost points, before Enter.
type prompt struct {
	*learn

	lesson *lesson.Lesson
}

// ownHelp is the part of a lesson's prompt that offers its help. All other prompts get promptHelp.
const ownHelp = "?: help"

const promptHelp = "" +
	"- *Enter* sends what you have typed. The last line of the screen lists the choices.\n" +
	"- *Tab* completes a command or a file, and *Ctrl-P* and *Ctrl-N* recall earlier commands.\n" +
	"- *↑*, *↓*, *Page Up* and *Page Down* scroll. *Enter* and *Space* show the next page of a long text.\n" +
	"- *Esc* clears the line. At an empty line, it opens the lab's dashboard, and `9` returns.\n" +
	"- *Ctrl-C* stops a running command or check, or else quits.\n"

func (p prompt) Type(msg tea.Msg) tea.Cmd {
	l, line := p.lesson, &p.lesson.Line
	if paste, ok := msg.(tea.PasteMsg); ok {
		return line.Paste(paste.Content)
	}

	line.Choices = nil
	browsing := line.Input.Value() != "" // at an empty prompt, the arrows scroll
	switch k, _ := msg.(tea.KeyPressMsg); k.String() {
	case "tab":
		return line.Complete(p.completer())
	case "ctrl+p":
		line.Recall(1)
	case "ctrl+n":
		line.Recall(-1)
	case "enter", "ctrl+j":
		p.submit()
	case "up":
		if !browsing || (!line.Recall(1) && !line.Recalled()) {
			l.Text.Move(-1)
		}
	case "down":
		if !browsing || !line.Recall(-1) {
			l.Text.Move(1)
		}
	case "pgup":
		l.Text.Page(-1)
	case "pgdown":
		p.pageDown()
	case "esc":
		if !browsing && !p.Lab.Absent {
			p.Tabs.Open(page.Overview)
		}
		line.Clear()
	case "?":
		if browsing || strings.Contains(l.Prompt, ownHelp) {
			return line.Type(msg)
		}
		overlay.Markdown(p.Screen, "keys at the prompt", promptHelp)
	case "q":
		if !l.Reading {
			return line.Type(msg)
		}
		l.Enter(p.Lab.Feed)
	case "space":
		do, _ := p.space()
		if do == nil {
			return line.Type(msg)
		}
		do()
	default:
		return line.Type(msg)
	}
	return nil
}

// completer returns a function that completes ddsctl commands on any goroutine.
func (p prompt) completer() func(args []string) []string {
	commander, ctx, project := p.Queue.Commander, p.Context, p.Lab.Project()
	return func(args []string) []string {
		if commander == nil {
			return nil
		}
		return commander.Complete(ctx, project, args)
	}
}

// submit passes the typed line to the lesson.
func (p prompt) submit() {
	l := p.lesson
	switch line := strings.TrimSpace(l.Line.Input.Value()); {
	case p.readsOn():
		p.pageDown()
	case l.Prompt != "", lesson.IsCommandLine(line): // a key or a number must wait for the question that it answers
		l.Enter(p.Lab.Feed)
	case line == "q":
		l.Cancel()
	}
}

// readsOn reports whether Enter shows the next page, because an empty line would drop unread text. On a workbench, it
// only repeats the run whose report that is.
func (p prompt) readsOn() bool {
	l := p.lesson
	isEmpty := strings.TrimSpace(l.Line.Input.Value()) == "" && len(l.Line.Pasted) == 0
	return l.Prompt != "" && isEmpty && l.Text.Unread() > 0 && l.Workbench == nil
}

// pageDown shows the next page of the text. If the rest is longer than that, the text gets the whole screen.
func (p prompt) pageDown() {
	l := p.lesson
	if mayCover(l) && !p.labBeside() && l.Text.Unread() >= p.rows {
		l.Front = lesson.TextInFront
	}
	l.Text.Page(1)
}

func (p prompt) Interrupt() bool {
	if !p.lesson.Interruptible() {
		return false
	}
	p.lesson.Interrupt()
	return true
}

// space returns what the space bar does at the empty prompt, and its hint for the footer, which may be "". do is nil if
// it types a space.
func (p prompt) space() (do func(), hint string) {
	l := p.lesson
	uncover := func() { l.Front = lesson.LabInFront }
	switchCard := func() {
		l.Watching, l.Front = !l.Watching, lesson.LabInFront
		p.Lab.Feed.Present()
	}

	switch {
	case l.Line.Input.Value() != "":
		return nil, ""
	case l.Text.Unread() > 0:
		return p.pageDown, ""
	case p.covers && p.resultCard() != nil:
		return uncover, "space: the result"
	case p.covers && !p.Lab.Absent:
		return uncover, "space: the lab"
	case l.Result == nil:
		return nil, ""
	case l.Watching:
		return switchCard, "space: the result"
	}
	return switchCard, "space: live"
}

// busy returns what the lesson is doing while it has no prompt.
func (p prompt) busy() string {
	return string(p.Screen.Spinner()) + " " + cmp.Or(p.lesson.Activity(), "working")
}

func (p prompt) drawLine(r cell.Region) {
	say := func(text string, ink cell.Ink) { r.Text(1, 0, text, cell.In(ink).With(cell.Bold), r.W-2) }
	switch l := p.lesson; {
	case l.Over && l.Err != nil && !errors.Is(l.Err, context.Canceled):
		say(l.Err.Error()+"   enter: try again", cell.Bad)
	case l.Over:
		say("the lesson has ended   enter: continue it", cell.Accent)
	case l.Prompt == "" && l.Line.Input.Value() == "":
		say(p.busy(), cell.Warn)
	default:
		p.Screen.DrawInput(r, " ▸ ", &l.Line.Input)
	}
	switch l := p.lesson; {
	case l.Over:
	case l.Prompt != "" && l.Line.Input.Value() == "" && l.Text.Unread() > 0:
		drawUnread(r, l.Text.Unread())
	default:
		p.drawHelpAndQuit(r)
	}
}

// drawUnread says at the end of the prompt's line that the text goes on.
func drawUnread(r cell.Region, lines int) {
	text := fmt.Sprintf("↓ %d more lines: space", lines)
	if lines == 1 {
		text = "↓ 1 more line: space"
	}
	r.Right(r.W-1, 0, text, cell.In(cell.Warn).With(cell.Bold), r.W)
}

// drawHelpAndQuit draws these two keys at the end of the prompt's line, unless the footer has them, or a typed line
// or the lesson's activity needs the room. The footer itself is often full.
func (p prompt) drawHelpAndQuit(r cell.Region) {
	l, words := p.lesson, p.footerWords()
	var keys []string
	if !strings.Contains(words, ownHelp) && l.Line.Input.Value() == "" {
		keys = append(keys, "? help")
	}
	if !l.Interruptible() {
		keys = append(keys, "^C quit")
	}

	taken := l.Line.Input.Value()
	if l.Prompt == "" && taken == "" {
		taken = l.Activity()
	}

	const around = 8 // the prompt's symbol or the spinner, the cursor and the margins
	text := "  " + strings.Join(keys, "   ")
	if len(keys) > 0 && cell.Width(taken+text)+around <= r.W {
		r.Right(r.W-1, 0, text, cell.In(cell.Dim), r.W)
	}
}

// enterHint matches the part of a prompt that says what Enter does.
var enterHint = lazyre.New(`Enter: [^,]*`)

// footerWords returns what the learner can do.
func (p prompt) footerWords() string {
	l := p.lesson
	words := l.Prompt
	switch {
	case len(l.Line.Choices) > 0:
		words = strings.Join(l.Line.Choices, "  ")
	case len(l.Line.Pasted) > 0:
		words = fmt.Sprintf("Enter: run the %d pasted lines one by one, esc: drop them", len(l.Line.Pasted)+1)
	case p.readsOn():
		words = enterHint.ReplaceAllString(words, "Enter: read on")
	case words == "" && l.Line.Input.Value() != "":
		words = p.busy()
	case words == "" && l.Interruptible():
		words = "Ctrl-C: stop the command"
	case words == "":
		words = "Ctrl-C: stop"
	}
	return words
}

// DrawFooter draws what the learner can do, in place of the keys of the footer.
func (p prompt) DrawFooter(r cell.Region) {
	l := p.lesson
	used := r.Text(1, 0, p.footerWords(), cell.In(cell.Accent).With(cell.Bold).On(cell.Banner), r.W-2)

	hints := []string{"↑↓ scroll   esc dashboard", "esc dashboard"}
	if len(l.Line.History) > 0 {
		hints = slices.Insert(hints, 0, "^P history   ↑↓ scroll   esc dashboard", "^P history")
	}
	if _, space := p.space(); space != "" {
		hints = []string{space + "   " + hints[0], space + "   esc dashboard", space}
	}
	for _, keys := range hints {
		if used+cell.Width(keys)+4 <= r.W && !p.Lab.Absent {
			r.Right(r.W-1, 0, keys, cell.In(cell.Dim).On(cell.Banner), r.W)
			return
		}
	}
}

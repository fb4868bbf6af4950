package command

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Commands are the commands for the lab on display, which can be absent.
type Commands struct {
	page.Env

	Labs Labs
	// Words returns the commands of the dashboard itself.
	Words func() []Word
	// History contains the lines that were typed, oldest first. It outlasts the lab.
	History *[]string
}

// Labs are the labs that a command can start.
type Labs interface {
	Entries() []port.Entry
	Start(project string, up act.Act, shown func() tea.Cmd) tea.Cmd
}

// Word is a command of the dashboard itself.
type Word struct {
	// Names has the line that the palette suggests, and then its synonyms.
	Names []string
	Needs keymap.Need
	Run   func() tea.Cmd
}

// Run runs what the user typed: a command of the dashboard, of ddsctl, or of a shell. As in a lesson, $ marks a line
// for the shell, and ! gives a command the terminal.
func (c *Commands) Run(line string) tea.Cmd {
	line, forShell := strings.CutPrefix(strings.TrimSpace(line), "$ ")
	first, _, _ := strings.Cut(line, " ")
	shell := c.Queue.Commander // nil in a replay
	if shell != nil && (forShell || shell.IsTool(first)) {
		return c.showOutput(action.OfTyped(line, c.Lab.Project()))
	}

	line, onTerminal := strings.CutPrefix(line, "!")
	words, err := act.Args(line)
	if err != nil {
		c.Screen.Note = err.Error()
		return nil
	}
	if len(words) == 0 {
		return nil
	}
	if own := c.word(words); own != nil {
		if c.Screen.Note = c.Lab.Mode().Refusal(own.Needs); c.Screen.Note != "" {
			return nil
		}
		return own.Run()
	}

	name := strings.Join(words[:min(len(words), 2)], " ")
	runsProgram := name == "lab exec" || (name == "lab shell" && slices.Contains(words, "--"))
	interactive := name == "lab shell"
	if runsProgram {
		interactive = shell == nil || shell.NeedsTerminal(words)
	}
	return c.runDdsctl(name, act.Act{Args: words, Terminal: onTerminal || interactive})
}

// runDdsctl runs a command of ddsctl, whose name is its first two words.
func (c *Commands) runDdsctl(name string, command act.Act) tea.Cmd {
	actions, words := c.Lab.Actions, command.Args
	todo := actions.Of(command)
	_, injects := todo.(action.Inject)

	switch {
	case words[0] == "dash":
		c.Screen.Note = "you are already in the dashboard"
		return nil
	case name == "lab up" && len(words) > 2:
		project := words[2]
		if i := slices.Index(words, "--name"); i >= 0 && i+1 < len(words) {
			project = words[i+1]
		}
		return c.Labs.Start(project, command, nil)
	case words[0] == "exercise":
		return actions.Submit(&action.Job{Action: todo, Output: action.InWindow, OnEnd: c.Lab.Restudy})
	case words[0] == "scenario", words[0] == "explore": // they end with a long report
		return actions.Report(command)
	case injects:
		return actions.Do(todo)
	}
	return c.showOutput(todo)
}

// showOutput runs an action, and shows its output next to the picture, or in a window on other pages.
func (c *Commands) showOutput(todo action.Action) tea.Cmd {
	j := &action.Job{Action: todo, Output: action.Beside}
	if !c.Lab.Absent && c.Tabs.Page().Status().ShowsOutput {
		return c.Lab.Actions.Submit(j)
	}

	j.Output = action.InWindow
	j.OnEnd = screen.Change(func() {
		if len(j.Lines) == 1 && !j.Changes() && c.Screen.Overlay == nil { // that line is the answer
			c.Lab.Actions.ShowOutput(j)
		}
	})
	return c.Lab.Actions.Submit(j)
}

// word returns the dashboard's own command for a line, or nil.
func (c *Commands) word(words []string) *Word {
	switch variant, switches := c.variantOf(words); {
	case switches:
		return &Word{Needs: keymap.Design, Run: func() tea.Cmd { return c.Lab.Design.Switch(variant) }}
	case words[0] == "edit" && len(words) == 1:
		return &Word{Needs: keymap.Design, Run: c.editNode}
	case words[0] == "edit" && len(words) == 2:
		return &Word{Needs: keymap.Design, Run: func() tea.Cmd { return c.edit(words[1]) }}
	}

	line := strings.Join(words, " ")
	for _, w := range c.Words() {
		if slices.Contains(w.Names, line) {
			return &w
		}
	}
	return nil
}

var variantCommand = lazyre.New(`^lab (up|apply) (?:(\S+) )?--variant[ =](\S*)(?: --keep-faults)?$`)

// variantOf returns the variant to which a command switches the lab on display, if that is all it does.
func (c *Commands) variantOf(words []string) (string, bool) {
	if words[0] == "variant" {
		return strings.Join(words[1:], " "), true
	}

	found := variantCommand.FindStringSubmatch(strings.Join(words, " "))
	if found == nil || c.Lab.WhyNoDesign() != "" {
		return "", false
	}
	verb, lab, variant := found[1], found[2], found[3]
	if verb == "up" { // it would also replace a copy with the original
		return variant, lab == c.Lab.Project() && c.Lab.Design.Copy == ""
	}
	return variant, lab == c.Lab.Project() || lab == ""
}

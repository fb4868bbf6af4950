package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/terminal"
	"github.com/ddsctl/ddsctl/tui/internal/command"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// press passes a key or a paste to the open window, to the page's prompt, or else to the bindings.
func (m *Model) press(msg tea.Msg) tea.Cmd {
	k, isKey := msg.(tea.KeyPressMsg)
	prompt := m.page().Status().Prompt
	switch {
	case keymap.Interrupt.Matches(k):
		if prompt != nil && prompt.Interrupt() {
			return nil
		}
		return m.quit()
	case keymap.Suspend.Matches(k):
		return m.suspend()
	case m.screen.Overlay != nil:
		return m.screen.Overlay.Update(msg)
	case prompt != nil:
		m.screen.Note = ""
		return prompt.Type(msg)
	case !isKey:
		return nil
	}

	m.screen.Note = ""
	cmd, refusal := m.keys().Press(k)
	if refusal != "" {
		m.screen.Note = refusal
	}
	return cmd
}

// keys returns what the keys do at the moment.
func (m *Model) keys() keymap.Map {
	general := []keymap.Binding{
		keymap.Run(keymap.Quit, m.quitInTurn),
		keymap.On(keymap.Help, m.help),
		keymap.Run(keymap.Palette, m.commands.Ask),
		keymap.On(keymap.Mouse, m.switchMouse),
	}
	if m.picking {
		return keymap.Map{Mode: m.lab.Mode(), Bindings: append(general, m.picker.Keys()...)}
	}

	queue, f := m.services.Queue, m.lab.Feed
	failed := queue.Last != nil && queue.Last.Err != nil && queue.Last != m.page().Status().Job
	general = append(general, keymap.On(keymap.Back, func() { queue.Last = nil }).If(failed))
	last := []keymap.Binding{
		keymap.Run(keymap.Labs, m.pick),
		keymap.Run(keymap.Enter, m.pick).If(f.Ended() && !f.Paused()).Needs(keymap.Catalogue),
		keymap.Run(keymap.Picture, func() tea.Cmd { return m.shoot(".png") }),
		keymap.Run(keymap.Vector, func() tea.Cmd { return m.shoot(".svg") }),
		keymap.Run(keymap.Film, m.film),
	}
	return keymap.Map{Mode: m.lab.Mode(), Bindings: slices.Concat(general, m.tabs.Keys(), m.commands.Keys(), last)}
}

// words returns the dashboard's own commands for the palette.
func (m *Model) words() []command.Word {
	word := func(run func() tea.Cmd, needs keymap.Need, names ...string) command.Word {
		return command.Word{Names: names, Needs: needs, Run: run}
	}
	undo := func() tea.Cmd {
		m.lab.Feed.Present()
		return m.lab.Undo()
	}

	words := []command.Word{
		word(m.pick, keymap.Labs.Needs, "labs"),
		word(undo, keymap.Commands, "undo"),
		word(m.lab.Actions.HealAll, keymap.Commands, "heal"),
		word(m.lab.Feed.Toggle, keymap.Lab, "freeze"),
		word(screen.Change(func() { m.screen.Still = !m.screen.Still }), keymap.Nothing, "motion"),
		word(screen.Change(m.help), keymap.Nothing, "help"),
		word(m.quitInTurn, keymap.Nothing, "quit", "q", "exit"),
	}
	for _, name := range []string{"dark", "light", "none"} {
		words = append(words, word(screen.Change(func() { m.screen.Look.Choose(name) }), keymap.Nothing, "theme "+name))
	}
	for _, kind := range pages {
		words = append(words, word(screen.Change(func() { m.tabs.Open(kind.Name) }), kind.Key.Needs, kind.Name))
	}
	return words
}

func (m *Model) help() { overlay.Help(m.screen, m.lab.Mode().Groups()) }

func (m *Model) switchMouse() {
	m.mouseOff = !m.mouseOff
	m.screen.Note = "the mouse acts on the dashboard again"
	if m.mouseOff {
		m.screen.Note = "the mouse selects text now; M switches back"
	}
}

func (m *Model) quit() tea.Cmd {
	m.quitting = true
	return tea.Quit
}

// quitInTurn quits without cancelling the changes of earlier keys.
func (m *Model) quitInTurn() tea.Cmd {
	if m.services.Queue.Busy() {
		m.screen.Note = "quitting when your changes have finished; ctrl+c quits at once"
	}
	return m.services.Queue.InTurn(m.quit)
}

// suspend returns to the shell. It waits for changes, because they hold a lock that other commands need.
func (m *Model) suspend() tea.Cmd {
	if !terminal.CanSuspend() {
		m.screen.Note = "there is no shell that could resume the dashboard; q quits"
		return nil
	}
	return m.services.Queue.InTurn(func() tea.Cmd { return tea.Suspend })
}

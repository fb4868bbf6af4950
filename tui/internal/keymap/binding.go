package keymap

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Binding connects a key with what it does at the moment.
type Binding struct {
	key    *Key
	do     func() tea.Cmd
	needs  Need
	idle   bool
	excuse string
}

// Run binds a key to a function that may start background work.
func Run(key *Key, do func() tea.Cmd) Binding { return Binding{key: key, do: do, needs: key.Needs} }

// On binds a key to a function that only changes the state.
func On(key *Key, do func()) Binding { return Run(key, screen.Change(do)) }

// If leaves the key to later bindings unless a condition holds.
func (b Binding) If(condition bool) Binding {
	b.idle = b.idle || !condition
	return b
}

// Or makes the key show an excuse if its condition does not hold, instead of leaving it to later bindings.
func (b Binding) Or(excuse string) Binding {
	if b.idle {
		b.idle, b.excuse = false, excuse
	}
	return b
}

// Needs adds to the needs of a key whose meaning depends on the page, such as enter.
func (b Binding) Needs(more Need) Binding {
	b.needs |= more
	return b
}

// Hint is a key in the footer, with a word for what it does there.
type Hint struct {
	Key  *Key
	Word string
}

// As returns the key's hint.
func (k *Key) As(word string) Hint { return Hint{k, word} }

// Map contains the bindings of one moment. Of those that share a stroke, the first one counts.
type Map struct {
	Bindings []Binding
	Mode     Mode
}

// resolve returns the binding of a stroke, or nil, and why it cannot run.
func (m Map) resolve(stroke string) (found *Binding, refusal string) {
	for i, b := range m.Bindings {
		if !b.idle && slices.Contains(b.key.strokes, stroke) {
			return &m.Bindings[i], cmp.Or(m.Mode.Refusal(b.needs), b.excuse)
		}
	}
	return nil, ""
}

// Press runs the binding of a key press, or returns why that is not possible. It ignores a key without a binding.
func (m Map) Press(press tea.KeyPressMsg) (cmd tea.Cmd, refusal string) {
	b, refusal := m.resolve(press.String())
	if b == nil || refusal != "" {
		return nil, refusal
	}
	return b.do(), ""
}

// Offers reports whether a key does at the moment what it stands for.
func (m Map) Offers(key *Key) bool {
	b, refusal := m.resolve(key.strokes[0])
	return b != nil && b.key == key && refusal == ""
}

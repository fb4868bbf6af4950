package tui

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/base/text/quote"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/tui/act"
)

// palette accepts any ddsctl command, and some commands of the dashboard itself.
type palette struct {
	input   textinput.Model
	known   []string          // actions that make sense now, as command lines without ddsctl
	found   []string          // completions of the command line
	forLine string            // the line for which found was computed
	at      int               // selected suggestion, or -1 for none
	about   map[string]string // explains some of known
	back    int               // how many lines ago the recalled line was entered, or 0
	menu    bool              // the line is incomplete without a suggestion, so one stays selected
}

type completionsMsg struct {
	line  string
	words []string
}

// own lists the dashboard's own commands.
func own() []string {
	words := []string{"labs", "undo", "heal", "freeze", "motion", "help", "quit", "theme dark", "theme light", "theme none"}
	return append(words, pageNames[:]...)
}

func newPalette(m *Model, line string) *palette {
	p := &palette{input: newInput(line), at: -1}
	add := func(a act.Act) { p.known = append(p.known, strings.TrimPrefix(a.Command(), "ddsctl ")) }
	if m.screen == screenLab {
		p.addControls(m)
		lab := m.lab()
		nodes := m.memory.Names()
		if selected := m.view.Selected(); selected != "" { // actions for the selected node come first
			nodes = slices.DeleteFunc(nodes, func(n string) bool { return n == selected })
			nodes = append([]string{selected}, nodes...)
		}
		for _, name := range nodes {
			for _, a := range lab.Faults(name, m.last.Links) {
				add(a)
			}
			add(lab.Shell(name))
		}
		for _, f := range m.last.Faults {
			add(lab.Heal(f.ID))
		}
		add(lab.HealAll())
		for _, t := range m.last.Traffic {
			add(lab.Rate(t.Workload, t.Asked, act.Step(t.Asked, 1)))
		}
		for _, name := range m.scenarios {
			add(m.scenario(name))
		}
		for _, e := range m.exercises {
			if !e.Question {
				add(lab.Check(e.ID))
			}
		}
		add(lab.Explore())
		add(lab.Down())
	}
	for _, e := range m.picker.entries {
		if e.Slug != "" {
			add(act.Up(e.Slug))
		}
	}
	p.known = append(p.known, own()...)
	seen := map[string]bool{}
	p.known = slices.DeleteFunc(p.known, func(line string) bool {
		again := seen[line]
		seen[line] = true
		return again
	})
	return p
}

// addControls suggests the lab's variants, and the files of the marked node.
func (p *palette) addControls(m *Model) {
	if m.whyNoControls() != "" {
		return
	}

	p.about = map[string]string{"variant": "the lab without a variant"}
	for _, name := range slices.Sorted(maps.Keys(m.try.Variants)) {
		p.known = append(p.known, "variant "+name)
		p.about["variant "+name] = m.try.Variants[name].About
	}
	if m.try.Variant != "" {
		p.known = append(p.known, "variant")
	}
	for _, file := range m.try.controls.Files(m.markedService()) {
		p.known = append(p.known, quote.Words("edit", file))
	}
}

// recall moves through the lines that were entered earlier. It reports false if the user is typing a new one.
func (p *palette) recall(history []string, by int) bool {
	if len(history) == 0 || (p.back == 0 && p.input.Value() != "") {
		return false
	}

	p.back = min(max(p.back+by, 0), len(history))
	p.input.SetValue("")
	if p.back > 0 {
		p.input.SetValue(history[len(history)-p.back])
	}
	p.input.CursorEnd()
	p.at = -1
	return true
}

// move selects another of the suggestions, which are listed upwards from the line.
func (p *palette) move(by, suggestions int) {
	shown := min(suggestions, shownSuggestions)
	if p.menu && p.at >= 0 && shown > 0 {
		p.at = (p.at + by + shown) % shown
		return
	}
	p.at = min(max(p.at+by, -1), shown-1)
}

// fuzzy reports whether the text contains each of the typed words.
func fuzzy(typed, text string) bool {
	text = strings.ToLower(text)
	for word := range strings.FieldsSeq(strings.ToLower(typed)) {
		if !strings.Contains(text, word) {
			return false
		}
	}
	return true
}

// shownSuggestions is the maximum number of suggestions above the line.
const shownSuggestions = 8

func (p *palette) suggestions() []string {
	line := strings.TrimPrefix(strings.TrimLeft(p.input.Value(), " "), "ddsctl ")
	var out []string
	if p.forLine == p.input.Value() {
		out = append(out, p.found...)
	}
	var loose []string
	for _, k := range p.known {
		switch {
		case slices.Contains(out, k):
		case strings.HasPrefix(k, strings.TrimSpace(line)):
			out = append(out, k)
		case fuzzy(line, k):
			loose = append(loose, k)
		}
	}
	return append(out, loose...)
}

func (p *palette) completed(msg completionsMsg) {
	if msg.line == p.input.Value() {
		p.forLine, p.found = msg.line, msg.words
	}
}

// complete requests the completions of the command line.
func (p *palette) complete(m *Model) tea.Cmd {
	line := p.input.Value()
	if m.options.Commander == nil {
		return nil
	}
	words, err := act.Split(line)
	if err != nil {
		return nil
	}
	base := slices.Clone(words)
	if len(words) == 0 || strings.HasSuffix(line, " ") {
		words = append(words, "")
	} else {
		base = base[:len(base)-1]
	}
	commander, ctx, lab := m.options.Commander, m.ctx, m.project()
	return func() tea.Msg {
		var lines []string
		for _, last := range commander.Complete(ctx, lab, words) {
			lines = append(lines, strings.TrimPrefix(act.Command(append(slices.Clone(base), last)), "ddsctl "))
		}
		return completionsMsg{line, lines}
	}
}

func (p *palette) update(m *Model, msg tea.Msg) tea.Cmd {
	if k, ok := msg.(tea.KeyPressMsg); ok {
		list := p.suggestions()
		switch k.String() {
		case "esc":
			m.overlay = nil
			return nil
		case "up":
			if !p.recall(m.acts.typed, 1) {
				p.move(1, len(list))
			}
			return nil
		case "down":
			if !p.recall(m.acts.typed, -1) {
				p.move(-1, len(list))
			}
			return nil
		case "tab":
			if at := max(p.at, 0); at < len(list) {
				p.input.SetValue(list[at] + " ")
				p.input.CursorEnd()
				p.at = -1
				p.back = 0
			}
			return p.complete(m)
		case "enter":
			line := p.input.Value()
			if p.at >= 0 && p.at < len(list) {
				line = list[p.at]
			}
			m.overlay = nil
			if strings.TrimSpace(line) != "" {
				m.acts.typed = slices.Compact(append(m.acts.typed, line))
			}
			return m.typed(line)
		}
	}
	before := p.input.Value()
	var cmd tea.Cmd
	p.input, cmd = p.input.Update(msg)
	if p.input.Value() != before {
		p.at = -1
		p.back = 0
		return tea.Batch(cmd, p.complete(m))
	}
	return cmd
}

func (p *palette) draw(m *Model, r cell.Region) {
	drawInput(m, r.Sub(0, r.H-1, r.W, 1), ":", &p.input)
	list := p.suggestions()
	n := min(len(list), shownSuggestions, r.H-1)
	if n <= 0 {
		return
	}
	wide := 30
	for _, s := range list[:n] {
		wide = max(wide, cell.Width(s+p.about[s])+4)
	}
	box := r.Sub(0, r.H-1-n, min(wide, r.W), n)
	box.Fill(0, 0, box.W, n, cell.Banner)
	m.hittable(box, func(_, y int) tea.Cmd {
		p.at = n - 1 - y
		return nil
	}, nil)
	for i := range n {
		style := cell.In(cell.Plain).On(cell.Banner)
		y := n - 1 - i
		if i == p.at {
			box.Fill(0, y, box.W, 1, cell.Chosen)
			style = cell.In(cell.Title).On(cell.Chosen).With(cell.Bold)
			box.Set(0, y, '▸', style)
		}
		x := box.Text(1, y, list[i], style, box.W-2) + 3
		box.Text(x, y, p.about[list[i]], cell.In(cell.Dim).On(style.BG), box.W-x-1)
	}
	if len(list) > n {
		box.Right(box.W-1, 0, fmt.Sprintf("+%d", len(list)-n), cell.In(cell.Dim).On(cell.Banner), 8)
	}
}

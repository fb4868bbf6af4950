package command

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// palette accepts any ddsctl command, and some commands of the dashboard itself.
type palette struct {
	*Commands

	input   textinput.Model
	known   []string          // actions that make sense now, as command lines without ddsctl
	found   []string          // completions of the command line
	forLine string            // the line for which found was computed
	at      int               // selected suggestion, or -1 for none
	about   map[string]string // explains some of known
	back    int               // how many lines ago the recalled line was entered, or 0
	menu    bool              // the line is incomplete without a suggestion, so one stays selected
}

// Ask opens the palette with an empty line.
func (c *Commands) Ask() tea.Cmd { return c.openPalette("").complete() }

// Propose opens the palette with a command for the user to complete.
func (c *Commands) Propose(command act.Act) { c.openPalette(lineOf(command) + " ") }

func lineOf(command act.Act) string { return strings.TrimPrefix(command.Command(), "ddsctl ") }

func (c *Commands) openPalette(line string) *palette {
	p := &palette{Commands: c, input: screen.NewInput(line), at: -1}
	p.addDesign()

	seen := map[string]bool{}
	add := func(line string) {
		if !seen[line] {
			seen[line], p.known = true, append(p.known, line)
		}
	}
	for _, command := range c.suggested() {
		add(lineOf(command))
	}
	mode := c.Lab.Mode()
	for _, w := range c.Words() {
		if mode.Refusal(w.Needs) == "" {
			add(w.Names[0])
		}
	}

	c.Screen.Overlay = p
	return p
}

// suggested returns the ddsctl commands that make sense now.
func (c *Commands) suggested() (commands []act.Act) {
	if c.Queue.Commander == nil {
		return nil
	}
	if !c.Lab.Absent {
		commands = c.suggestedForLab()
	}
	for _, e := range c.Labs.Entries() {
		if e.Slug != "" {
			commands = append(commands, act.Up(e.Slug))
		}
	}
	return commands
}

func (c *Commands) suggestedForLab() (commands []act.Act) {
	lines, s, nodes := c.Lab.Actions.Lines(), c.Lab.Feed.Snapshot, c.Lab.Feed.Memory.Names()
	if selected := c.Lab.Graph.Selected(); selected != "" { // its commands come first
		nodes = append([]string{selected}, nodes...)
	}
	for _, name := range nodes {
		commands = append(append(commands, lines.Faults(name, s.Links)...), lines.Shell(name))
	}

	for _, f := range s.Faults {
		commands = append(commands, lines.Heal(f.ID))
	}
	commands = append(commands, lines.HealAll())
	for _, t := range s.Traffic {
		commands = append(commands, lines.Rate(t.Workload, t.Asked, act.Step(t.Asked, 1)))
	}

	commands = append(commands, c.scenarios()...)
	for _, e := range c.Lab.Study.Exercises {
		if !e.Question {
			commands = append(commands, lines.Check(e.ID))
		}
	}
	return append(commands, lines.Explore(), lines.Down())
}

// addDesign suggests the lab's variants, and the files of the marked node.
func (p *palette) addDesign() {
	if p.Lab.WhyNoDesign() != "" {
		return
	}

	p.about = map[string]string{"variant": "the lab without a variant"}
	for _, name := range slices.Sorted(maps.Keys(p.Lab.Design.Variants)) {
		p.known = append(p.known, "variant "+name)
		p.about["variant "+name] = p.Lab.Design.Variants[name].About
	}
	if p.Lab.Design.Variant != "" {
		p.known = append(p.known, "variant")
	}
	for _, file := range p.Lab.Design.Files(p.serviceOf(p.Tabs.Marked().Node)) {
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
		case screen.Fuzzy(line, k):
			loose = append(loose, k)
		}
	}
	return append(out, loose...)
}

// complete requests the completions of the command line.
func (p *palette) complete() tea.Cmd {
	line := p.input.Value()
	if p.Queue.Commander == nil {
		return nil
	}
	words, err := act.Args(line)
	if err != nil {
		return nil
	}
	base := slices.Clone(words)
	if len(words) == 0 || strings.HasSuffix(line, " ") {
		words = append(words, "")
	} else {
		base = base[:len(base)-1]
	}

	commander, ctx, project := p.Queue.Commander, p.Context, p.Lab.Project()
	return func() tea.Msg {
		var lines []string
		for _, last := range commander.Complete(ctx, project, words) {
			lines = append(lines, lineOf(act.Act{Args: append(slices.Clone(base), last)}))
		}
		return screen.Change(func() {
			if line == p.input.Value() {
				p.forLine, p.found = line, lines
			}
		})
	}
}

func (p *palette) Update(msg tea.Msg) tea.Cmd {
	if k, ok := msg.(tea.KeyPressMsg); ok {
		list := p.suggestions()
		switch k.String() {
		case "esc":
			p.Screen.Overlay = nil
			return nil
		case "up":
			if !p.recall(*p.History, 1) {
				p.move(1, len(list))
			}
			return nil
		case "down":
			if !p.recall(*p.History, -1) {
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
			return p.complete()
		case "enter":
			line := p.input.Value()
			if p.at >= 0 && p.at < len(list) {
				line = list[p.at]
			}
			p.Screen.Overlay = nil
			if strings.TrimSpace(line) != "" {
				*p.History = slices.Compact(append(*p.History, line))
			}
			return p.Run(line)
		}
	}

	before := p.input.Value()
	var cmd tea.Cmd
	p.input, cmd = p.input.Update(msg)
	if p.input.Value() != before {
		p.at = -1
		p.back = 0
		return tea.Batch(cmd, p.complete())
	}
	return cmd
}

func (p *palette) Draw(cell.Region) {
	r := p.Screen.Canvas().All()
	p.Screen.DrawInput(r.Sub(0, r.H-1, r.W, 1), ":", &p.input)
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
	p.Screen.OnMouse(box, screen.Selects(func(_, y int) { p.at = n - 1 - y }), nil)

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

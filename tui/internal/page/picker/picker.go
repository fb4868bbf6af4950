// Package picker is the page on which the user chooses a lab: a running one, or one from the catalogue, which is sorted
// by chapter. It is not one of a lab's tabs, and lasts as long as the dashboard.
package picker

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/lab"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Host is the dashboard, as the picker uses it.
type Host struct {
	// Lab returns the lab on display, which is absent while the picker is open.
	Lab func() *lab.Lab
	// Show replaces it.
	Show func(*port.Session) tea.Cmd
}

// Picker lists, starts and opens labs.
type Picker struct {
	lab.Services

	host    Host
	entries []port.Entry
	loaded  bool
	err     error
	wanted  string // the lab of the catalogue to select first, or ""
	earlier string // the project that was shown before the last one

	visit
}

// visit is the part of the picker that begins anew whenever it opens.
type visit struct {
	before  string // the project that was shown until then
	filter  string
	at      int
	scroll  int
	placed  bool // the first selection was made
	opening string
}

// New returns a picker that first selects the wanted lab, if that is not "".
func New(services lab.Services, host Host, wanted string) *Picker {
	return &Picker{Services: services, host: host, wanted: wanted}
}

// Entries returns the labs, as far as they have been loaded.
func (p *Picker) Entries() []port.Entry { return p.entries }

// Visit opens the picker in place of a project, to which esc returns.
func (p *Picker) Visit(before string) tea.Cmd {
	p.visit = visit{before: before}
	return p.Load()
}

// Load reads the list of labs again.
func (p *Picker) Load() tea.Cmd {
	if p.Home == nil {
		return nil
	}

	load := func() ([]port.Entry, error) { return p.Home.Entries(p.Context) }
	return screen.RunAsync(load, func(entries []port.Entry, err error) tea.Cmd {
		slices.SortStableFunc(entries, func(a, b port.Entry) int {
			running := min(len(b.Running), 1) - min(len(a.Running), 1)
			return cmp.Or(running, a.Chapter-b.Chapter, strings.Compare(a.Slug, b.Slug))
		})
		p.entries, p.err, p.loaded = entries, err, true
		p.place()
		return nil
	})
}

// open shows a running lab, and then calls shown, which can be nil.
func (p *Picker) open(project string, shown func() tea.Cmd) tea.Cmd {
	p.opening = project
	open := func() (*port.Session, error) { return p.Home.Open(p.Context, project) }

	return screen.RunAsync(open, func(s *port.Session, err error) tea.Cmd {
		p.opening = ""
		if err != nil {
			p.err = err
			p.host.Lab().Feed.Report("error", err.Error())
			return nil
		}

		if p.before != project {
			p.earlier = p.before
		}
		cmd := p.host.Show(s)
		if shown == nil {
			return cmd
		}
		return tea.Batch(cmd, shown())
	})
}

// Start runs a command that starts a project, shows its progress, and opens the lab. Then it calls shown, which can be
// nil.
func (p *Picker) Start(project string, up act.Act, shown func() tea.Cmd) tea.Cmd {
	j := &action.Job{Action: action.Plain{Act: up}}
	j.OnEnd = func() tea.Cmd {
		if j.Err != nil {
			return p.Load()
		}
		overlay.CloseOutput(p.Screen, j)
		if p.Home == nil {
			return nil
		}
		return p.open(project, shown)
	}
	return p.host.Lab().Actions.Watch(j)
}

func chapterOf(e port.Entry) string { return cmp.Or(e.Book, fmt.Sprintf("chapter %d", e.Chapter)) }

// choice is an entry of the picker.
type choice struct {
	entry   port.Entry
	project string // "" if it is not running
}

// place selects the lab to open with enter: the one that the user asked for or, so that L and enter switch between two
// labs, the one that was shown before the last one.
func (p *Picker) place() {
	if p.placed || len(p.entries) == 0 {
		return
	}

	choices := p.choices()
	at := slices.IndexFunc(choices, func(c choice) bool { return p.wanted != "" && c.entry.Slug == p.wanted })
	if at < 0 {
		at = slices.IndexFunc(choices, func(c choice) bool { return c.project != "" && c.project == p.earlier })
	}
	if at < 0 {
		at = slices.IndexFunc(choices, func(c choice) bool { return c.project != "" && c.project != p.before })
	}
	p.placed, p.at, p.wanted = true, max(at, 0), ""
}

// matching returns the labs whose names or terms match a filter or, if there are none, those that it abbreviates.
func (p *Picker) matching(filter string) []port.Entry {
	var found, abbreviated []port.Entry
	for _, e := range p.entries {
		shown := strings.Join(append([]string{e.Slug, e.Title, e.Pattern, chapterOf(e)}, e.Running...), " ")
		switch {
		case filter == "" || guidetext.TermSearch(filter, e.Names, shown) != guidetext.None:
			found = append(found, e)
		case screen.Fuzzy(filter, shown):
			abbreviated = append(abbreviated, e)
		}
	}

	if len(found) == 0 {
		return abbreviated
	}
	return found
}

func (p *Picker) choices() []choice {
	var running, others []choice
	for _, e := range p.matching(p.filter) {
		for _, project := range e.Running {
			running = append(running, choice{e, project})
		}
		if e.Slug != "" && len(e.Running) == 0 {
			others = append(others, choice{entry: e})
		}
	}
	return append(running, others...)
}

// Status implements page.Page.
func (p *Picker) Status() page.Status {
	return page.Status{Title: "choose a lab", NoTabs: true, Modal: true,
		Hints: []keymap.Hint{keymap.Enter.As("open or start"), keymap.Filter.As("filter")}}
}

// Keys implements page.Page.
func (p *Picker) Keys() []keymap.Binding {
	const pageRows = 10
	list := p.choices()
	back := func() tea.Cmd { return p.open(p.before, nil) }

	return slices.Concat(
		page.Env{Services: p.Services}.FilterKeys(&p.filter),
		[]keymap.Binding{
			keymap.Run(keymap.Back, back).If(p.before != "" && p.opening == ""),
			keymap.Run(keymap.Reload, p.Load),
			keymap.Run(keymap.Enter, p.choose).If(len(list) > 0),
		},
		keymap.Motions(pageRows, func(m keymap.Motion) {
			if !m.Sideways() {
				p.move(m.By())
			}
		}))
}

func (p *Picker) move(by int) { p.at = max(min(p.at+by, len(p.choices())-1), 0) }

func (p *Picker) choose() tea.Cmd {
	list := p.choices()
	if p.at >= len(list) || p.opening != "" {
		return nil
	}

	chosen := list[p.at]
	if chosen.project != "" {
		return p.open(chosen.project, nil)
	}
	return p.Start(chosen.entry.Slug, act.Up(chosen.entry.Slug), nil)
}

package items

import (
	"cmp"
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
)

func (p *items) askForName() {
	suggested := "mine-1"
	for n := 2; p.isTaken(suggested); n++ {
		suggested = "mine-" + strconv.Itoa(n)
	}
	overlay.Ask(p.Screen, "name of the item (enter: "+suggested+"): ", func(name string) tea.Cmd {
		return p.send(cmp.Or(name, suggested))
	})
}

func (p *items) isTaken(name string) bool {
	return slices.Contains(p.sent, name) || len(p.Lab.Feed.Item(name).Events) > 0
}

// send sends an item, after asking for its kind if the lab has several, and follows it.
func (p *items) send(name string) tea.Cmd {
	declared := p.Lab.Feed.Session.Items
	switch err := format.CheckItemName(name); {
	case declared == nil: // the lab's files have changed
		return nil
	case err != nil:
		p.Screen.Note = err.Error()
		return nil
	case p.isTaken(name):
		p.Screen.Note = "there is already an item called " + name + ": choose another name"
		return nil
	}

	var kinds []act.Act
	for _, sender := range declared.Send {
		kinds = append(kinds, p.Lab.Actions.Lines().Exec("send "+sender.Label, sender.Node, sender.Command(name)))
	}
	run := func(kind act.Act, edit bool) tea.Cmd {
		p.sent = append(p.sent, name)
		p.follow(name)
		if edit {
			p.Palette(kind)
			return nil
		}
		return p.Lab.Actions.Do(p.Lab.Actions.Of(kind))
	}

	if len(kinds) == 1 {
		return run(kinds[0], false)
	}
	overlay.Menu(p.Screen, "what is "+name+"?", kinds, run)
	return nil
}

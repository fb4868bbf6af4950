// Package command contains what the user can ask for on every page: the keys that act on the lab or move through time,
// and the palette, in which any command can be typed.
package command

import (
	"fmt"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
	"github.com/ddsctl/ddsctl/tui/internal/page"
)

// Keys returns the bindings that all pages of a lab share.
func (c *Commands) Keys() []keymap.Binding {
	actions, code, marked := c.Lab.Actions, c.code(), c.Tabs.Marked()
	traffic, fixed := c.chosenTraffic()
	inject := func(kind string) func(string) tea.Cmd {
		return func(node string) tea.Cmd { return actions.Do(actions.Of(actions.Lines().Fault(kind, []string{node}))) }
	}

	return append(c.timeKeys(),
		c.onNode(keymap.Kill, inject("kill")),
		c.onNode(keymap.Pause, inject("pause")),
		c.onNode(keymap.Faults, c.offerFaults),
		c.onNode(keymap.Grow, func(node string) tea.Cmd { return c.scale(node, 1) }),
		c.onNode(keymap.Shrink, func(node string) tea.Cmd { return c.scale(node, -1) }),
		keymap.Run(keymap.Shell, c.openShell),
		keymap.Run(keymap.Undo, c.Lab.Undo).If(actions.CanUndo(c.Lab.Entries(), c.Lab.Design.UndoEdit)).
			Or("nothing to undo"),
		keymap.Run(keymap.HealAll, actions.HealAll),
		keymap.Run(keymap.Faster, func() tea.Cmd { return c.stepRate(traffic, 1) }).If(fixed == "").Or(fixed),
		keymap.Run(keymap.Slower, func() tea.Cmd { return c.stepRate(traffic, -1) }).If(fixed == "").Or(fixed),
		keymap.Run(keymap.Edit, c.editNode),
		keymap.On(keymap.Code, func() { overlay.Code(c.Screen, code) }).
			If(!code.Empty()).Or(`this lab's guide has no section "The code"`),
		keymap.On(keymap.Scenario, func() { c.Offer("scenarios", c.scenarios()) }).
			If(len(c.Lab.Study.Scenarios) > 0).Or("this lab has no scenarios"),
		keymap.On(keymap.Output, func() { actions.ShowOutput(c.Queue.Last) }).
			If(c.Queue.Last != nil).Or("no command has run yet"),
		keymap.Run(keymap.Copy, c.copy).
			If(marked.Text != "" || c.Queue.Last != nil).
			Or("nothing is selected: select a line or a node with the arrow keys"))
}

// openShell opens the shell of the marked node. If no node is marked, or that node has no shell, it opens the lab's.
func (c *Commands) openShell() tea.Cmd {
	actions, node := c.Lab.Actions, c.Tabs.Marked().Node
	if node == "" || !c.Lab.HasShell(node) {
		return actions.Do(actions.Of(actions.Lines().LabShell()))
	}
	return actions.Do(actions.Of(actions.Lines().Shell(node)))
}

// code returns the code that the lab runs, or for a replay that of the catalogue.
func (c *Commands) code() trylist.Code {
	if session := c.Lab.Feed.Session; session.Replay {
		return session.Code
	}
	return c.Lab.Design.Shown().Code
}

// jump is how far the keys for earlier and later move.
const jump = 10 * time.Second

func (c *Commands) timeKeys() []keymap.Binding {
	f := c.Lab.Feed
	seekFault := func(by int) {
		if !f.SeekFault(by, c.Lab.Recorded.Concludes) {
			c.Screen.Note = "no fault begins or ends " + map[int]string{-1: "before", 1: "after"}[by] + " this moment"
		}
	}
	if len(f.Shown()) == 0 {
		return nil
	}

	return slices.Concat(
		[]keymap.Binding{
			keymap.Run(keymap.Freeze, f.Toggle),
			keymap.Run(keymap.SlowDown, func() tea.Cmd { return c.changeSpeed(0.5) }).If(f.Recorded()),
			keymap.Run(keymap.SpeedUp, func() tea.Cmd { return c.changeSpeed(2) }).If(f.Recorded()),
		},
		keymap.Both(keymap.StepOn, keymap.StepBack, f.Step),
		keymap.Both(keymap.Later, keymap.Earlier, func(by int) { f.Jump(by, jump) }),
		keymap.Both(keymap.FaultAfter, keymap.FaultBefore, seekFault))
}

func (c *Commands) changeSpeed(factor float64) tea.Cmd {
	speed, cmd := c.Lab.Feed.ChangeSpeed(factor)
	c.Screen.Note = fmt.Sprintf("the recording plays at %g× speed", speed)
	return cmd
}

// onNode binds a key to an action on the marked node. Without one, the key explains how to mark it.
func (c *Commands) onNode(key *keymap.Key, do func(node string) tea.Cmd) keymap.Binding {
	return keymap.Run(key, func() tea.Cmd {
		switch marked := c.Tabs.Marked(); {
		case marked.Node != "":
			return do(marked.Node)
		case marked.AskForNode != nil:
			marked.AskForNode()
		default:
			c.Screen.Note = "no node is selected on this page: select one on page 1 or 3"
		}
		return nil
	})
}

func (c *Commands) offerFaults(node string) tea.Cmd {
	c.Offer("faults for "+node, c.Lab.Actions.Lines().Faults(node, c.Lab.Feed.Snapshot.Links))
	return nil
}

// serviceOf returns the service of a node, or "".
func (c *Commands) serviceOf(node string) string {
	n, _ := c.Lab.Data().FindNode(node)
	return n.Service
}

func (c *Commands) scale(node string, by int) tea.Cmd {
	actions, service := c.Lab.Actions, c.serviceOf(node)
	switch left := actions.Replicas(service) + by; {
	case service == "" || left < 0:
		return nil
	case left == 0:
		removal := actions.Lines().Scale(service, 1, 0)
		removal.Title = "remove " + node + ", the only replica"
		c.Offer("no replica of "+service+" will be left", []act.Act{removal})
		return nil
	}
	return actions.Scale(service, by)
}

// chosenTraffic returns the workload on display, or why the user cannot change its rate.
func (c *Commands) chosenTraffic() (t telemetry.Traffic, whyFixed string) {
	all := c.Lab.Feed.Snapshot.Traffic
	switch i := slices.IndexFunc(all, func(t telemetry.Traffic) bool { return t.Workload == c.Lab.Workload.Name }); {
	case i < 0:
		return t, "no workload is running; start one with: ddsctl traffic start"
	case all[i].Loop == "" && all[i].Client == "":
		return t, "the " + all[i].Workload + " chooses its own rate"
	case all[i].Loop == "closed":
		return t, "closed-loop traffic has no rate to change: it sends as fast as responses arrive"
	default:
		return all[i], ""
	}
}

func (c *Commands) stepRate(t telemetry.Traffic, up int) tea.Cmd {
	c.Lab.Workload.Choose(t.Workload)
	return c.Lab.Actions.StepRate(t, up)
}

// scenarios returns the commands that run the lab's scenarios on this project.
func (c *Commands) scenarios() (commands []act.Act) {
	project := ""
	if s := c.Lab.Feed.Session; s.Project != s.Lab {
		project = s.Project
	}

	for _, name := range c.Lab.Study.Scenarios {
		commands = append(commands, c.Lab.Actions.Lines().Scenario(name, project))
	}
	return commands
}

// editNode edits the configuration file of the marked node, or else its Compose file. It offers a choice if there are
// several, or if no node is marked.
func (c *Commands) editNode() tea.Cmd {
	const configAndCompose = 2
	node := c.Tabs.Marked().Node
	switch files := c.Lab.Design.Files(c.serviceOf(node)); {
	case len(files) == 0:
		c.Screen.Note = "no file of the lab configures this node; > and < change the traffic"
	case len(files) <= configAndCompose && node != "":
		return c.edit(files[0])
	default:
		p := c.openPalette("edit ")
		p.at, p.menu = 0, true
	}
	return nil
}

func (c *Commands) edit(file string) tea.Cmd {
	return c.Lab.Design.Edit(c.serviceOf(c.Tabs.Marked().Node), file, func() { c.Tabs.Open(page.Overview) })
}

// copy copies what is marked on the page, or else the last command, to the clipboard of the terminal.
func (c *Commands) copy() tea.Cmd {
	text := c.Tabs.Marked().Text
	if text == "" {
		text = c.Queue.Last.Command()
	}

	c.Screen.Note = "copied " + text
	return tea.SetClipboard(text)
}

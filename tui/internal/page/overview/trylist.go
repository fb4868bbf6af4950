package overview

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
	"github.com/ddsctl/ddsctl/tui/internal/page"
)

// tryList is the lab's list of things to try, and the panel that describes an entry or the result of the last action.
type tryList struct {
	page.Env

	focused bool
	at      int
	first   int // entry on display

	shown *action.Job // whose result the panel shows
	early bool        // the entry under the cursor waits for the first traffic
}

// entry is an entry of the list. Two experiments can have equal ones, so its place decides about its role.
type entry struct {
	format.Try

	role    trylist.Role
	hasRole bool
}

func (t *tryList) entry(i int) entry {
	role, hasRole := t.Lab.Design.RoleAt(i)
	return entry{t.Lab.Entries()[i], role, hasRole}
}

func (e entry) isFailure() bool { return e.hasRole && e.role.Design == 0 }

// isDesign reports whether the entry switches to its variant, which can be "".
func (e entry) isDesign() bool { return e.Variant != "" || e.role.Design > 0 }

// current returns the entry under the cursor. The list must not be empty.
func (t *tryList) current() entry {
	t.at = min(t.at, len(t.Lab.Entries())-1) // an edit can shorten the list
	return t.entry(t.at)
}

func (t *tryList) choosing() bool { return t.focused && len(t.Lab.Entries()) > 0 }

func (t *tryList) open() bool { return t.choosing() || t.shown != nil || t.Lab.Trials.Recorded() }

// playsTrial reports whether a recording has come to a trial. Its table stays on display.
func (t *tryList) playsTrial() bool {
	_, found := t.Lab.Trials.Latest()
	return found && t.Lab.Trials.Recorded()
}

// needs returns what it takes to run an entry.
func (t *tryList) needs() keymap.Need {
	if t.Lab.Trials.Recorded() {
		return keymap.Nothing
	}
	return keymap.Live
}

func (t *tryList) close() { t.focused, t.shown, t.early = false, nil, false }

// started shows a job if it belongs here, or if the result of an earlier change would take the credit for it.
func (t *tryList) started(j *action.Job) {
	if j.Output == action.Beside || (j.Changes() && (t.focused || t.shown != nil)) {
		t.shown = j
	}
}

// keys returns the bindings of the open panel.
func (t *tryList) keys() []keymap.Binding {
	_, hasTable := t.tableOnDisplay()
	keys := []keymap.Binding{
		keymap.On(keymap.Back, t.close).If(t.focused || t.shown != nil),
		keymap.On(keymap.Output, t.showOutput).If(t.shown != nil || hasTable),
	}
	if !t.choosing() {
		return keys
	}

	e := t.current()
	return slices.Concat(keys,
		keymap.Both(keymap.Down, keymap.Up, t.move),
		keymap.Both(keymap.Next, keymap.Previous, t.move),
		[]keymap.Binding{
			keymap.On(keymap.Right, func() { t.moveToGroup(1) }),
			keymap.On(keymap.Left, func() { t.moveToGroup(-1) }),
			keymap.On(keymap.Try, t.close),
			keymap.Run(keymap.Enter, func() tea.Cmd { return t.run(e) }).Needs(t.needs()),
		})
}

// showOutput opens all that the panel has a part of.
func (t *tryList) showOutput() {
	if e, found := t.tableOnDisplay(); found {
		overlay.Text(t.Screen, experiment.Heading(e, t.Lab.Trials.Recorded()), t.wholeTable(e))
		return
	}
	t.Lab.Actions.ShowOutput(t.shown)
}

func (t *tryList) hints() []keymap.Hint {
	e, verb := t.current(), "run"
	switch state, isSwitch := t.state(e); {
	case t.Lab.Trials.Recorded():
		verb = "play"
	case state == action.On && (!e.isDesign() || e.Variant == t.Lab.Design.Wanted()):
		verb = "turn off"
	case isSwitch:
		verb = "turn on"
	}

	others := []keymap.Hint{keymap.Down.As("choose"), keymap.Undo.As("undo"), keymap.Back.As("close"),
		keymap.Edit.As("edit"), keymap.Code.As("code")}
	switch {
	case t.Lab.Trials.IsTurningOn(e.role):
		return others
	case e.hasRole && t.Lab.Trials.IsRunning():
		verb += " next"
	}
	return slices.Insert(others, 0, keymap.Enter.As(verb))
}

func (t *tryList) move(by int) {
	count := len(t.Lab.Entries())
	t.at, t.early = (t.at+by+count)%count, false
	if t.shown != nil && t.shown.Done && by != 0 {
		t.shown = nil
	}
}

// moveToGroup moves to the next (1) or previous (-1) start of a group, if there is one. Each experiment is a group with
// its designs, and the other entries are the last one.
func (t *tryList) moveToGroup(direction int) {
	for i := t.at + direction; i >= 0 && i < len(t.Lab.Entries()); i += direction {
		if e := t.entry(i); e.isFailure() || i == 0 || (!e.hasRole && t.entry(i-1).hasRole) {
			t.move(i - t.at)
			return
		}
	}
}

// state returns whether an entry is in effect at the moment on display, and whether it is a switch.
func (t *tryList) state(e entry) (state action.State, isSwitch bool) {
	switch {
	case !e.isDesign():
		return t.Lab.Actions.State(e.Try)
	case e.Variant == t.Lab.Design.Shown().Variant:
		return action.On, true
	}
	return action.Off, true
}

func (t *tryList) isOn(e entry) bool {
	state, _ := t.state(e)
	return state == action.On
}

// run runs an entry of the list, or reverts it if it is on.
func (t *tryList) run(e entry) tea.Cmd {
	design := t.Lab.Design
	_, injects := t.Lab.Actions.ActionOf(e.Try).(action.Inject)
	breaks := injects && !t.isOn(e)

	switch refusal := t.Lab.Mode().Refusal(t.needs()); {
	case refusal != "": // a click has no binding that could refuse it
		t.Screen.Note = refusal
		return nil
	case e.hasRole:
		return t.Lab.Trials.Run(e.role)
	case e.Variant != "" && e.Variant == design.Wanted():
		return design.Switch("")
	case e.Variant != "":
		return design.Switch(e.Variant)
	case breaks && t.trafficIsStarting() && !t.early:
		t.early = true
		t.Screen.Note = "waiting for the lab's traffic to start; enter runs it now"
		return nil
	}

	t.early = false
	return t.Lab.Actions.Toggle(e.Try)
}

// trafficIsStarting reports whether the lab's workloads have not been seen yet. They may still be loading their data,
// and would never start after a fault.
func (t *tryList) trafficIsStarting() bool {
	hasTraffic := func(s telemetry.Snapshot) bool { return len(s.Traffic) > 0 }
	return t.Lab.Design.Traffic && !slices.ContainsFunc(t.Lab.Feed.All(), hasTraffic)
}

// runEarly runs the entry that has waited for the traffic, once that has started, if the user is still choosing it.
func (t *tryList) runEarly(choosing bool) tea.Cmd {
	if !t.early || t.trafficIsStarting() {
		return nil
	}

	t.early = false
	if !choosing {
		return nil
	}
	return t.run(t.current())
}

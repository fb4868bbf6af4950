package overview

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/lab"
	"github.com/ddsctl/ddsctl/tui/internal/page"
)

// tryList is the panel at the bottom of the page: the lab's try list, and the result of the last action.
type tryList struct {
	page.Env

	focused bool
	at      int
	columns int // in the last frame

	shown  *action.Job // whose result the panel shows
	before []reading   // the results when it started

	early   bool       // the entry under the cursor waits for the first traffic
	failure format.Try // the latest entry that has injected a fault
}

// entries returns the try list, unless it is withheld.
func (t *tryList) entries() []format.Try {
	if t.Lab.WhyNoDesign() != "" {
		return nil
	}
	return t.Lab.Design.Entries
}

// current returns the entry under the cursor. The list must not be empty.
func (t *tryList) current() format.Try {
	entries := t.entries()
	t.at = min(t.at, len(entries)-1) // an edit can shorten the list
	return entries[t.at]
}

func (t *tryList) choosing() bool { return t.focused && len(t.entries()) > 0 }

func (t *tryList) open() bool { return t.choosing() || t.shown != nil }

func (t *tryList) close() { t.focused, t.shown, t.early = false, nil, false }

// started shows a job if it belongs here, or if the result of an earlier change would take the credit for it.
func (t *tryList) started(j *action.Job) {
	if j.Output == action.Beside || (j.Changes() && (t.focused || t.shown != nil)) {
		t.shown, t.before = j, t.readings(j, t.Queue.Settled())
	}
}

// keys returns the bindings of the open panel.
func (t *tryList) keys() []keymap.Binding {
	keys := []keymap.Binding{
		keymap.On(keymap.Back, t.close),
		keymap.On(keymap.Output, func() { t.Lab.Actions.ShowOutput(t.shown) }).If(t.shown != nil),
	}
	if !t.choosing() {
		return keys
	}

	e, count := t.current(), len(t.entries())
	rows := (count-1)/max(t.columns, 1) + 1
	return slices.Concat(keys,
		keymap.Both(keymap.Down, keymap.Up, t.move),
		keymap.Both(keymap.Next, keymap.Previous, t.move),
		[]keymap.Binding{
			keymap.On(keymap.Right, func() { t.move(min(rows, count-1-t.at)) }),
			keymap.On(keymap.Left, func() { t.move(-min(rows, t.at)) }),
			keymap.On(keymap.Try, t.close),
			keymap.Run(keymap.Enter, func() tea.Cmd { return t.run(e) }),
		})
}

func (t *tryList) hints() []keymap.Hint {
	e, verb := t.current(), "run"
	if t.isOn(e) {
		verb = "turn off"
	} else if t.isSwitch(e) {
		verb = "turn on"
	}
	return []keymap.Hint{keymap.Enter.As(verb), keymap.Down.As("choose"), keymap.Undo.As("undo"),
		keymap.Back.As("close"), keymap.Edit.As("edit"), keymap.Code.As("code")}
}

func (t *tryList) move(by int) {
	count := len(t.entries())
	t.at, t.early = (t.at+by+count)%count, false
	if t.shown != nil && t.shown.Done && by != 0 {
		t.shown = nil
	}
}

// run runs an entry of the list, or reverts it if it is on.
func (t *tryList) run(e format.Try) tea.Cmd {
	actions, design := t.Lab.Actions, t.Lab.Design
	todo := action.OfEntry(e, t.Lab.Project())
	_, injects := todo.(action.Inject)

	switch earlier, fault := actions.JobOf(e), actions.FaultOf(e); {
	case t.Lab.Feed.Paused():
		t.Screen.Note = lab.InThePast
		return nil
	case e.Variant != "" && e.Variant == design.Wanted():
		return design.Switch("")
	case e.Variant != "":
		return design.Switch(e.Variant)
	case earlier != nil:
		return actions.Undo(earlier)
	case fault != "":
		return actions.Do(action.NewHeal(actions.Lines(), fault))
	case injects && t.trafficIsStarting() && !t.early:
		t.early = true
		t.Screen.Note = "waiting for the lab's traffic to start; enter runs it now"
		return nil
	case injects:
		t.failure = e
	}

	t.early = false
	return actions.Submit(&action.Job{Action: todo, Entry: e, Output: action.Beside})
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

// isSwitch reports whether an entry stays on until it is reverted.
func (t *tryList) isSwitch(e format.Try) bool {
	return e.Variant != "" || (&action.Job{Action: action.OfEntry(e, t.Lab.Project())}).Undoable()
}

// isOn reports whether the change of an entry is in effect.
func (t *tryList) isOn(e format.Try) bool {
	if e.Variant != "" {
		return e.Variant == t.Lab.Design.Variant
	}
	return t.Lab.Actions.JobOf(e) != nil || t.Lab.Actions.FaultOf(e) != ""
}

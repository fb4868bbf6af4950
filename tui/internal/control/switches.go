package control

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// ActionOf returns the action of an entry with a command.
func (a *Actions) ActionOf(e format.Try) action.Action {
	key := [2]string{e.Run, e.Undo}
	if a.entries[key] == nil { // each frame asks
		a.entries[key] = action.OfEntry(e, a.feed.Session.Project)
	}
	return a.entries[key]
}

// switchOf returns the change of an entry that is a switch, or nil. A switch can be reverted, and Snapshots show
// whether it is on. Any other entry is only a command.
func (a *Actions) switchOf(e format.Try) action.Change {
	if change, ok := a.ActionOf(e).(action.Change); ok && change.Reversible() && change.Observable() {
		return change
	}
	return nil
}

// State returns whether an entry's command is in effect at the moment on display, and whether the entry is a switch.
func (a *Actions) State(e format.Try) (state action.State, isSwitch bool) {
	if change := a.switchOf(e); change != nil {
		return change.InEffect(a.feed.Snapshot), true
	}
	return action.Unknown, false
}

// Switching reports whether an entry is being run or turned off, and the lab does not show the result yet.
func (a *Actions) Switching(e format.Try) bool {
	isEntry := func(j *action.Job) bool { return j.Entry.Label == e.Label }
	if slices.Contains(a.deciding, e.Label) || slices.ContainsFunc(a.Unfinished(), isEntry) {
		return true
	}
	return a.switchOf(e) != nil && slices.ContainsFunc(a.unseen(), isEntry)
}

// Toggle runs the command of an entry, or turns the entry off if it is a switch that is on.
func (a *Actions) Toggle(e format.Try) tea.Cmd {
	change := a.switchOf(e)
	if change == nil {
		return a.runEntry(e)
	}
	if u := a.turningOn(e); u != nil && a.deciding == nil {
		a.forget(func(other *undoable) bool { return other == u })
		return a.revert(u)
	}
	if !a.queue.HasWaitingCall() && !slices.ContainsFunc(a.pending(), isObservable) {
		return a.toggle(change, e)
	}

	a.deciding = append(a.deciding, e.Label)
	return a.queue.When(func() bool { return !slices.ContainsFunc(a.unseen(), isObservable) }, func() tea.Cmd {
		if a.deciding = a.deciding[1:]; len(a.deciding) == 0 {
			a.deciding = nil
		}
		return a.toggle(change, e)
	})
}

func isObservable(j *action.Job) bool { return j.Action.(action.Change).Observable() }

// turningOn returns the job that has turned an entry on, if the last Snapshot cannot show that, and nil otherwise.
func (a *Actions) turningOn(e format.Try) *undoable {
	pending := a.pending()
	for _, u := range slices.Backward(a.undo) {
		hidden := slices.Contains(pending, u.Job) || (u.injects() && a.faultsAreLifted())
		if u.Entry.Run == e.Run && hidden && !a.isOver(u) {
			return u
		}
	}
	return nil
}

// toggle decides by the last Snapshot.
func (a *Actions) toggle(change action.Change, e format.Try) tea.Cmd {
	now := a.feed.Latest()
	if change.InEffect(now) != action.On {
		return a.runEntry(e)
	}

	j := a.undoJob(change, e, now)
	j.OnEnd = screen.Change(func() {
		if j.Err == nil {
			a.forget(func(u *undoable) bool { return u.Entry.Run == e.Run && u.Done })
		}
	})
	return a.Submit(j)
}

func (a *Actions) runEntry(e format.Try) tea.Cmd {
	return a.Submit(&action.Job{Action: a.ActionOf(e), Entry: e, Output: action.Beside})
}

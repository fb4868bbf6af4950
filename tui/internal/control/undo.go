package control

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// undoable is a job on the undo stack.
type undoable struct {
	*action.Job

	change  action.Change
	earlier []telemetry.Fault // those that were active when it started, and are not its own
}

// remember puts a job on the undo stack, if it belongs there.
func (a *Actions) remember(j *action.Job) {
	if j.Undoable() {
		a.undo = append(a.undo, &undoable{Job: j, change: j.Action.(action.Change)})
	}
}

func (a *Actions) forget(is func(*undoable) bool) { a.undo = slices.DeleteFunc(a.undo, is) }

// EditUndo returns the job that undoes the lab's last edit, or nil, and whether that edit has failed.
type EditUndo func() (j *action.Job, failed bool)

// CanUndo reports whether UndoLast has something to do.
func (a *Actions) CanUndo(entries []format.Try, undoEdit EditUndo) bool {
	return a.deciding != nil || a.lastUndoable() != nil || a.leftover(entries, undoEdit) != nil
}

// UndoLast undoes the last action that the user has asked for and not undone. If that has not started, it never runs.
// Without such an action, it undoes what an earlier dashboard or another terminal has left.
func (a *Actions) UndoLast(entries []format.Try, undoEdit EditUndo) tea.Cmd {
	if a.deciding != nil { // the last key has no job yet
		return a.queue.InTurn(func() tea.Cmd { return a.undoLast(entries, undoEdit) })
	}
	return a.undoLast(entries, undoEdit)
}

func (a *Actions) undoLast(entries []format.Try, undoEdit EditUndo) tea.Cmd {
	last := a.lastUndoable()
	if last != nil {
		a.undo = a.undo[:slices.Index(a.undo, last)]
		return a.revert(last)
	}

	a.undo = nil
	return a.queue.InTurn(func() tea.Cmd { return a.submitUndo(a.leftover(entries, undoEdit)) })
}

// lastUndoable returns the latest job whose undoing would change something, or nil.
func (a *Actions) lastUndoable() *undoable {
	for _, u := range slices.Backward(a.undo) {
		if !a.isOver(u) {
			return u
		}
	}
	return nil
}

// leftover returns the job that heals the newest fault, turns an entry off or undoes the last edit, or nil. An edit
// that has failed comes first, because the lab may not work until it is undone.
func (a *Actions) leftover(entries []format.Try, undoEdit EditUndo) *action.Job {
	edit, failed := undoEdit()
	if failed {
		return edit
	}

	now := a.expected()
	if n := len(now.Faults); n > 0 {
		return &action.Job{Action: action.NewHeal(a.Lines(), now.Faults[n-1].ID)}
	}

	for _, e := range slices.Backward(entries) {
		if change := a.switchOf(e); change != nil && change.InEffect(now) == action.On && !a.Switching(e) {
			return a.undoJob(change, e, now)
		}
	}
	return edit
}

// HealAll heals all faults. A variant, an edit and the other changes stay, and can still be undone.
func (a *Actions) HealAll() tea.Cmd {
	a.forget(func(u *undoable) bool { return u.injects() })
	return a.Do(action.NewHealAll(a.Lines()))
}

func (u *undoable) injects() bool {
	inject, ok := u.change.(action.Inject)
	return ok && inject.Back == nil
}

// revert undoes a job that has left the stack.
func (a *Actions) revert(u *undoable) tea.Cmd {
	if a.queue.Drop(u.Job) {
		a.screen.Note = "did not run: " + u.Command()
		return nil
	}

	submit := func() tea.Cmd {
		j := a.undoJob(u.change, u.Entry, a.since(u))
		if j != nil {
			j.OnEnd = screen.Change(func() {
				if j.Err != nil && !j.Redesigns() { // u first undoes the others, which may be in the way
					a.undo = slices.Insert(a.undo, 0, u)
				}
			})
		}
		return a.submitUndo(j)
	}
	if u.injects() { // only a Snapshot has the IDs of its faults
		return a.queue.When(func() bool { return a.faultsAreSeen(u) }, submit)
	}
	return submit()
}

// undoJob returns the job that reverts a change in a state of the lab, or nil if there is nothing to revert.
func (a *Actions) undoJob(change action.Change, e format.Try, s telemetry.Snapshot) *action.Job {
	back := change.Undo(s, a.Lines())
	if back == nil {
		return nil
	}

	j := &action.Job{Action: back, Entry: format.Try{Label: e.Label}}
	if j.Redesigns() {
		j.Output = action.Beside
	}
	return j
}

func (a *Actions) submitUndo(j *action.Job) tea.Cmd {
	if j == nil {
		a.screen.Note = "nothing to undo"
		return nil
	}
	return a.Submit(j)
}

// since returns the lab with only the faults that have begun since a job started.
func (a *Actions) since(u *undoable) telemetry.Snapshot {
	s := a.expected()
	s.Faults = slices.DeleteFunc(s.Faults, func(f telemetry.Fault) bool {
		return slices.ContainsFunc(u.earlier, func(old telemetry.Fault) bool { return old.ID == f.ID })
	})
	return s
}

// faultsAreSeen reports whether the last Snapshot has the faults of a finished job, if it has any.
func (a *Actions) faultsAreSeen(u *undoable) bool {
	if u.change.Undo(a.since(u), a.Lines()) != nil {
		return true
	}
	return (u.Err != nil || a.hasPassed(u.Ended)) && !a.faultsAreLifted()
}

// isOver reports whether a job has left nothing to undo: it has failed, or the lab shows that it was reverted. A switch
// or an edit that fails can be half done, and so can a line with several commands.
func (a *Actions) isOver(u *undoable) bool {
	switch {
	case !u.Done:
		return false
	case u.Ended.IsZero(): // it never ran
		return true
	case u.injects():
		return a.faultsAreSeen(u) && u.change.Undo(a.since(u), a.Lines()) == nil
	case u.Err != nil:
		return !u.Redesigns()
	}

	now := a.feed.Latest()
	return len(a.pending()) == 0 && u.change.Undo(now, a.Lines()).InEffect(now) == action.On
}

// Follow takes in a Snapshot: it forgets the faults that have ended, and starts what has waited for it.
func (a *Actions) Follow(s telemetry.Snapshot) tea.Cmd {
	if s.Time.After(a.switched) && s.Time.Before(a.switched.Add(seenAfter)) && !a.feed.Paused() {
		a.feed.Memory.Forget() // the nodes that only the previous variant had
	}
	a.forget(func(u *undoable) bool { return u.injects() && a.isOver(u) })
	a.explainIdleReplica()
	return a.queue.Advance()
}

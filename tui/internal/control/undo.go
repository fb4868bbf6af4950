package control

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/async"
)

// remember puts a job on the undo stack, if it belongs there.
func (a *Actions) remember(j *action.Job) {
	if j.Redesigns() {
		a.undo = slices.DeleteFunc(a.undo, a.isOver) // during the change, all faults count as active
	}
	if j.Undoable() {
		a.undo = append(a.undo, j)
	}
}

// UndoLast undoes the last action that the user has asked for and not undone. If that has not started, it never runs.
// Without such an action, it heals the newest fault.
func (a *Actions) UndoLast() tea.Cmd {
	a.undo = slices.DeleteFunc(a.undo, a.isOver)
	if len(a.undo) == 0 {
		return a.heal(nil)
	}
	return a.Undo(a.undo[len(a.undo)-1])
}

// HealAll heals all faults. A variant, an edit and the other changes stay, and can still be undone.
func (a *Actions) HealAll() tea.Cmd {
	a.undo = slices.DeleteFunc(a.undo, func(j *action.Job) bool { return j.Action.(action.Change).Undo() == nil })
	return a.Do(action.NewHealAll(a.Lines()))
}

// Undo undoes a job.
func (a *Actions) Undo(j *action.Job) tea.Cmd {
	clear(a.rates)
	a.undo = slices.DeleteFunc(a.undo, func(other *action.Job) bool { return other == j })
	if a.queue.Drop(j) {
		a.screen.Note = "did not run: " + j.Command()
		return nil
	}

	back := j.Action.(action.Change).Undo()
	if back == nil {
		return a.heal(j)
	}
	undo := &action.Job{Action: back, Entry: format.Try{Label: j.Entry.Label, Compare: j.Entry.Compare}}
	if j.Redesigns() {
		undo.Output = action.Beside
	}
	undo.OnEnd = async.Change(func() {
		if undo.Err != nil && j.Entry.Undo != "" { // u first undoes the others, which may be in the way
			a.undo = slices.Insert(a.undo, 0, j)
		}
	})
	return a.Submit(undo)
}

// heal heals the faults of a job. If the job is nil or does not name them, it heals the newest fault of the lab.
func (a *Actions) heal(j *action.Job) tea.Cmd {
	return a.queue.InTurn(func() tea.Cmd {
		var ids []string
		switch {
		case j != nil && a.isOver(j):
		case j != nil && len(faultsOf(j)) > 0:
			ids = a.activeFaults(j)
		default:
			for _, f := range a.feed.Snapshot.Faults {
				if !a.justHealed(f.ID) {
					ids = []string{f.ID}
				}
			}
		}

		if len(ids) == 0 {
			a.screen.Note = "nothing to undo"
			return nil
		}
		return a.Do(action.NewHeal(a.Lines(), ids...))
	})
}

// isOver reports whether a job has left nothing to undo: it has failed, or its faults have ended. A switch or an edit
// that fails can be half done, and so can a line with several commands.
func (a *Actions) isOver(j *action.Job) bool {
	if j.Done && j.Action.(action.Change).Undo() == nil && len(faultsOf(j)) > 0 {
		return len(a.activeFaults(j)) == 0
	}
	return j.Err != nil && !j.Redesigns()
}

// activeFaults returns the IDs of a job's faults that have not ended.
func (a *Actions) activeFaults(j *action.Job) []string {
	now := a.feed.Snapshot
	if a.switching() || now.Time.Before(a.switched.Add(seenAfter)) { // they are healed for a moment
		return faultsOf(j)
	}
	return slices.DeleteFunc(faultsOf(j), func(id string) bool {
		return !a.isUnseen(j) && !slices.ContainsFunc(now.Faults, func(f telemetry.Fault) bool { return f.ID == id })
	})
}

// switching reports whether a switch or an edit is running or waiting.
func (a *Actions) switching() bool {
	return slices.ContainsFunc(a.Unfinished(), (*action.Job).Redesigns)
}

// justHealed reports whether the user has healed a fault that the last Snapshot may still contain.
func (a *Actions) justHealed(id string) bool {
	return slices.ContainsFunc(a.unseen(), func(j *action.Job) bool {
		heal, ok := j.Action.(action.Heal)
		return ok && heal.Heals(id)
	})
}

// JobOf returns the job that has run an entry's command and can still be undone, or nil.
func (a *Actions) JobOf(e format.Try) *action.Job {
	for _, j := range slices.Backward(a.undo) {
		if e.Run != "" && j.Entry.Run == e.Run && !a.isOver(j) {
			return j
		}
	}
	return nil
}

// FaultOf returns the ID of an active fault that is all that an entry injects, or "".
func (a *Actions) FaultOf(e format.Try) string {
	words, _ := act.Split(e.Run) // a line that cannot be split matches no fault
	for _, f := range a.feed.Snapshot.Faults {
		if slices.Equal(words, []string{"fault", "inject", f.Kind, f.Target}) && !a.justHealed(f.ID) {
			return f.ID
		}
	}
	return ""
}

// faultsOf returns the IDs of the faults that a command has injected.
func faultsOf(j *action.Job) []string {
	ids, _ := SplitFaults(j.Lines)
	return ids
}

// SplitFaults separates the tables of `fault inject` from other output. It returns the IDs in their first column.
func SplitFaults(lines []string) (ids, rest []string) {
	inTable := false
	for _, line := range lines {
		id, _, hasColumns := strings.Cut(line, "  ")
		switch {
		case strings.HasPrefix(line, "ID "):
			inTable = true
		case inTable && hasColumns && id != "" && !strings.Contains(id, " "):
			ids = append(ids, id)
		default:
			rest = append(rest, line)
		}
	}
	return ids, rest
}

// Package control changes one lab for the user: it submits actions, undoes them, and follows the lab's design.
//
// Actions owns the jobs and the undo stack, Design what the lab runs, and Trials the tables of its experiments. Each
// only calls the methods of those before it, which do not know it.
//
// The undo stack only has the order of the user's keys. Whether a change is in effect is always read from a Snapshot.
package control

import (
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Actions are the user's actions on one lab.
type Actions struct {
	queue  *action.Queue
	feed   *feed.Feed
	screen *screen.Screen

	undo     []*undoable                 // those that u undoes, in the order of their keys
	changed  []*action.Job               // the latest changes that have succeeded
	deciding []string                    // the labels of the entries whose key waits for a Snapshot
	entries  map[[2]string]action.Action // by their command and its undo
	added    addedReplica
	switched time.Time // the end of the last switch or edit

	onSubmit []func(*action.Job)
	onStart  []func(*action.Job)
	onEnd    []func(*action.Job) tea.Cmd
}

// NewActions returns the actions on the lab of a feed.
func NewActions(queue *action.Queue, f *feed.Feed, s *screen.Screen) *Actions {
	return &Actions{queue: queue, feed: f, screen: s, entries: map[[2]string]action.Action{}}
}

// OnSubmit calls submitted for each job, before it joins the queue.
func (a *Actions) OnSubmit(submitted func(*action.Job)) { a.onSubmit = append(a.onSubmit, submitted) }

// OnStart calls started for each job that begins to run.
func (a *Actions) OnStart(started func(*action.Job)) { a.onStart = append(a.onStart, started) }

// OnEnd calls ended for each job that has finished.
func (a *Actions) OnEnd(ended func(*action.Job) tea.Cmd) { a.onEnd = append(a.onEnd, ended) }

// Lines returns the builder of this lab's command lines.
func (a *Actions) Lines() act.Lab {
	if a.feed.Session.Named {
		return act.Lab{Name: a.feed.Session.Project}
	}
	return act.Lab{}
}

// Of returns the action that a command stands for in this lab.
func (a *Actions) Of(command act.Act) action.Action {
	return action.Of(command, a.feed.Session.Project)
}

// Do runs an action, and reports on it in the footer.
func (a *Actions) Do(todo action.Action) tea.Cmd { return a.Submit(&action.Job{Action: todo}) }

// Report runs a command, and then shows its output in a window.
func (a *Actions) Report(command act.Act) tea.Cmd {
	return a.Submit(&action.Job{Action: a.Of(command), Output: action.InWindow})
}

// Watch submits a job, and shows its output while it runs.
func (a *Actions) Watch(j *action.Job) tea.Cmd {
	cmd := a.Submit(j)
	if a.queue.Last == j {
		a.ShowOutput(j)
	}
	return cmd
}

// Submit runs a job on the lab, after earlier changes if it is one.
func (a *Actions) Submit(j *action.Job) tea.Cmd {
	a.screen.Note = ""
	if a.queue.Commander == nil {
		a.screen.Note = "not possible in a recording: " + j.Command()
		return nil
	}
	a.feed.Present()
	if plain, ok := j.Action.(action.Plain); ok && plain.Terminal {
		return a.inTerminal(plain.Act)
	}

	for _, submitted := range a.onSubmit {
		submitted(j)
	}

	own := j.OnEnd
	j.Project = a.feed.Session.Project
	j.OnStart = func() { a.started(j) }
	j.OnEnd = func() tea.Cmd { return a.ended(j, own) }
	a.remember(j)
	return a.queue.Add(j)
}

// Fail reports an error as if a command had ended with it.
func (a *Actions) Fail(command string, err error) {
	failed := action.Plain{Line: command}
	a.queue.Last = &action.Job{Action: failed, Output: action.Beside, Done: true, Err: err}
	a.started(a.queue.Last)
}

// Stop cancels a job.
func (a *Actions) Stop(j *action.Job) { a.queue.Stop(j) }

// Busy reports whether a change would have to wait.
func (a *Actions) Busy() bool { return a.queue.Busy() }

// InTurn calls f when the changes of all earlier keys have finished.
func (a *Actions) InTurn(f func() tea.Cmd) tea.Cmd { return a.queue.InTurn(f) }

// ShowOutput opens a window with the output of a job.
func (a *Actions) ShowOutput(j *action.Job) { overlay.Output(a.screen, j, a.queue.Stop) }

func (a *Actions) started(j *action.Job) {
	if i := slices.IndexFunc(a.undo, func(u *undoable) bool { return u.Job == j }); i >= 0 {
		a.undo[i].earlier = a.feed.Latest().Faults
	}
	for _, started := range a.onStart {
		started(j)
	}
}

func (a *Actions) ended(j *action.Job, own func() tea.Cmd) tea.Cmd {
	if j.Err != nil {
		a.feed.Report("error", j.Command()+": "+j.Err.Error())
	} else if j.Changes() {
		a.changed = append(a.unseen(), j)
	}
	change, isChange := j.Action.(action.Change)
	if j.Err == nil && j.Entry.Run != "" && (!isChange || !change.Observable()) {
		a.feed.Ran(j.Entry.Label, j.Started)
	}
	if j.Redesigns() {
		a.Switched()
	}
	if j.Output == action.InWindow && a.screen.Overlay == nil && (j.Err != nil || len(j.Lines) > 1) {
		a.ShowOutput(j)
	}

	var cmds []tea.Cmd
	for _, ended := range a.onEnd {
		cmds = append(cmds, ended(j))
	}
	if own != nil {
		cmds = append(cmds, own())
	}
	return tea.Batch(cmds...)
}

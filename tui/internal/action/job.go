package action

import (
	"context"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// Job is an action that waits, runs or has finished.
type Job struct {
	Action  Action
	Project string
	// Entry is the entry of the try list that the job turns on or off, if there is one.
	Entry format.Try
	// Output is the place where the job's output is shown.
	Output Placement
	// OnStart and OnEnd are called on the dashboard's goroutine. Both can be nil.
	OnStart func()
	OnEnd   func() tea.Cmd

	Lines   []string
	Status  string // its current activity, or ""
	Err     error
	Done    bool
	Started time.Time
	Ended   time.Time

	cancel  context.CancelFunc
	results chan screen.Result
	stopped bool // by the user
}

// Placement is a place for a job's output.
type Placement int

// The places for output.
const (
	InFooter Placement = iota // only the latest line, while it runs
	InWindow                  // afterwards, if there is more than a line
	Beside                    // next to the picture of the lab
)

// KeptOutput is the number of output lines to keep for each command.
const KeptOutput = 1000

// Command returns the command line of the job's action.
func (j *Job) Command() string { return j.Action.Command() }

// Changes reports whether the job's action is a Change.
func (j *Job) Changes() bool {
	_, changes := j.Action.(Change)
	return changes
}

// Running reports whether the job has started and not ended.
func (j *Job) Running() bool { return j.cancel != nil && !j.Done }

// Redesigns reports whether the job is a switch or an edit.
func (j *Job) Redesigns() bool {
	_, redesigns := j.Action.(*Redesign)
	return redesigns
}

// IsTrial reports whether the job is a trial of an experiment.
func (j *Job) IsTrial() bool {
	_, is := j.Action.(*Trial)
	return is
}

// Undoable reports whether the job leaves something to undo.
func (j *Job) Undoable() bool {
	change, ok := j.Action.(Change)
	return ok && change.Reversible()
}

// Result returns what a finished switch or edit has done. It is empty for other jobs.
func (j *Job) Result() trylist.Result {
	if r, ok := j.Action.(*Redesign); ok && j.Done {
		return r.Result
	}
	return trylist.Result{}
}

func (j *Job) print(line string) {
	j.Status = ""
	if len(j.Lines) < KeptOutput {
		j.Lines = append(j.Lines, strings.TrimRight(cell.Sanitize(line), " "))
	}
}

// Report returns all that there is to read about a job: the changed lines, its output and its error.
func (j *Job) Report() (lines []string) {
	result := j.Result()
	lines = DiffLines(result.Diff)
	if !j.Redesigns() || !j.Done {
		lines = append(lines, j.Lines...)
	}
	lines = append(lines, result.Notes...)
	if result.NoEffect != "" {
		lines = append(lines, "your edit has no effect: "+result.NoEffect)
	}
	if j.Err != nil {
		lines = append(lines, ErrorLines(j.Err)...)
	}
	return lines
}

// DiffLines returns changed lines below the names of their files.
func DiffLines(diff []trylist.Line) (lines []string) {
	for i, l := range diff {
		if i == 0 || diff[i-1].Where != l.Where {
			lines = append(lines, l.Where)
		}
		sign, _ := styled.Sign(l)
		lines = append(lines, "  "+sign+l.Text)
	}
	return lines
}

// ErrorLines returns an error, which may quote a log, and the next step.
func ErrorLines(err error) []string {
	lines := strings.Split("error: "+err.Error(), "\n")
	if next := hint.Of(err); next != "" {
		lines = append(lines, next)
	}
	for i, line := range lines {
		lines[i] = cell.Sanitize(line)
	}
	return lines
}

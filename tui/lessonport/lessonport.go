// Package lessonport declares what lessons and the dashboard know of each other. It imports none of the code that
// draws, so a change to that code does not recompile the packages that only write to a page.
package lessonport

import (
	"context"
	"io"

	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Lesson leads a learner through a lab, as `ddsctl learn` does.
type Lesson interface {
	// Play shows one step after another on the page until the lesson ends, and returns the lab to start next, or "".
	Play(ctx context.Context, page LessonPage) (next string, err error)
}

// LessonPage shows the steps of a lesson. What is written to it is the output of commands.
type LessonPage interface {
	io.Writer
	// Turn starts a new page for a step. A page that is not a step has 0 steps.
	Turn(number, steps int)
	// Markdown shows a text.
	Markdown(text string) error
	// Ask returns the line that the learner enters. The prompt lists the possible keys: "Enter: continue, s: skip".
	Ask(ctx context.Context, prompt string) (string, error)
}

// LessonScreen is a LessonPage with the live lab beside it. The dashboard's page is one.
type LessonScreen interface {
	LessonPage
	// Place shows which lab the lesson is about, such as "lab 3 of 8".
	Place(text string)
	// Follow shows a running lab, or none for "". It opens the lab again if version changes. It does nothing unless the
	// lesson is the dashboard's Course.
	Follow(ctx context.Context, project, version string) error
	// Progress returns the writer for progress displays, which do not become a part of the step.
	Progress() io.Writer
	// Predict sets the learner's number for the chart of this step.
	Predict(p Prediction)
	// Measure starts a new chart of the predicted figure, which grows until done is called and stays until the next
	// Turn. It does nothing in a step without a prediction.
	Measure() (done func())
	// Interruptible lets Ctrl-C call stop, instead of quitting, until done is called.
	Interruptible(stop func()) (done func())
	// Suspend leaves the terminal to run.
	Suspend(run func() error) error
}

// Prediction is a number that a learner has predicted.
type Prediction struct {
	Answer float64
	Unit   string
	// Value returns the figure, in the unit, at the time of the last Snapshot. It is nil if Snapshots lack it.
	Value func(recent []telemetry.Snapshot) (float64, bool)
}

// Subject is what the live lab beside a lesson shows during a step.
type Subject struct {
	// View is the name of the view that has precedence over the topology, or "".
	View string
	// Nodes are the services or nodes that the topology highlights.
	Nodes []string
	// Open means that a question has not been answered yet. No view is shown then.
	Open bool
	// Measurable means that the figures of the lab as it is could answer the open question. None is shown then.
	Measurable bool
}

// Presenter is a LessonScreen that adapts the live lab to each step. The dashboard's page is one.
type Presenter interface {
	// Present sets the subject until the next Turn.
	Present(s Subject)
}

// WorkbenchScreen is a LessonScreen that can also show the stages and the output of a learner's program. The
// dashboard's page is one.
type WorkbenchScreen interface {
	LessonScreen
	// Workbench shows w around the text of the page. nil returns to the layout of a lesson.
	Workbench(w *Workbench)
	// Clear removes the text of the page, and sets its title.
	Clear(title string)
	// Diagram adds a diagram to the text.
	Diagram(d sequence.Diagram)
}

// Workbench is the state of a learner's program.
type Workbench struct {
	// Title is the heading of the Stages. Default: stages.
	Title  string
	Stages []Stage
	// Doing is the current activity, such as "compiling", or "".
	Doing string
	// Output returns the last lines that the program or its compiler has printed. It is called from another goroutine.
	// If it is nil, the lab gets that room.
	Output func() []string
}

// Stage is a row in the list of stages.
type Stage struct {
	Title   string
	Verdict expect.Verdict // "" if it has not run
	Current bool
	// Stale marks the verdict of an earlier version of the program. It is shown only if it is a pass.
	Stale bool
}

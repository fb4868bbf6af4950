// Package recording stores what was observed while a lab's lesson, incident or experiment was played, so that it can be
// judged and drawn again without the lab.
//
// A recording has one Snapshot per line, like those of `ddsctl dash --record`. A line can have the additional key
// notes, with the commands and verdicts up to its time. Readers of Snapshots ignore that key.
package recording

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/lib/zstdfile"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// Recording contains Snapshots and notes, both oldest first.
type Recording struct {
	Snapshots []telemetry.Snapshot
	Notes     []Note
	// Views, Outcome, Steps and Experiment are for a replay without the lab's files.
	Outcome    format.Outcome
	Views      []format.View
	Steps      []moment.Step
	Experiment *experiment.Declared

	omitted string // see Recorder.Omit
}

// NeedsAllRequests reports whether one of the views would mislead if single requests were left out.
func NeedsAllRequests(views []format.View) bool {
	return slices.ContainsFunc(views, func(v format.View) bool { return v.Widget == format.WidgetWaterfall })
}

// TapFor returns the limit of single requests per second that keeps a recording small, and its views true.
func TapFor(views []format.View) *telemetry.Tap {
	const usual, withWaterfall = 100, 400
	if NeedsAllRequests(views) {
		return &telemetry.Tap{Limit: withWaterfall}
	}
	return &telemetry.Tap{Limit: usual}
}

// Note is something that happened at a time. At most one of the fields after Step is set. A note without any of them
// marks the beginning of its step, or of another try at it.
type Note struct {
	Time time.Time `json:"time"`
	// Step is the title of a step, the ID of an exercise, the name of an experiment, or "case SEED".
	Step string `json:"step,omitempty"`

	// Sources has a fingerprint for each file of the lab that the recording depends on.
	Sources  map[string]string `json:"sources,omitempty"`
	Command  *Command          `json:"command,omitempty"`
	Claim    *Claim            `json:"claim,omitempty"`
	Attempt  *Attempt          `json:"attempt,omitempty"`
	Incident *Incident         `json:"incident,omitempty"`
	Trial    *Trial            `json:"trial,omitempty"`
}

// Begins reports whether the note only marks a beginning.
func (n Note) Begins() bool {
	return n.Sources == nil && n.Command == nil && n.Claim == nil && n.Attempt == nil && n.Incident == nil &&
		n.Trial == nil
}

// Command is a command line that has ended.
type Command struct {
	Line   string `json:"line"`
	Output string `json:"output,omitempty"`
	Failed bool   `json:"failed,omitempty"`
}

// Claim is the verdict on a claim of a step.
type Claim struct {
	Index   int            `json:"index"` // among the claims of the step
	Basis   check.Basis    `json:"basis"`
	Verdict expect.Verdict `json:"verdict"`
}

// Try is the kind of an Attempt.
type Try string

// The kinds of attempts.
const (
	Untouched Try = "untouched" // a task before anything was done for it
	Wrong     Try = "wrong"     // a wrong solution of a task
	Solution  Try = "solution"  // the model solution of a task, or the author's answer to a question
	Measured  Try = "measured"  // a question without an answer from the author
)

// Attempt is a graded attempt at an exercise.
type Attempt struct {
	Try      Try               `json:"try"`
	Index    int               `json:"index,omitempty"` // among the wrong solutions of the task
	Evidence exercise.Evidence `json:"evidence"`
	Result   exercise.Result   `json:"result"`
}

// Incident has the moments of a case at which its users were judged. A moment that was not reached is zero.
type Incident struct {
	Healthy time.Time   `json:"healthy"`
	Felt    time.Time   `json:"felt,omitzero"`
	Mended  time.Time   `json:"mended,omitzero"`
	Sign    check.Basis `json:"sign,omitzero"`
}

// line is one line of the file.
type line struct {
	telemetry.Snapshot
	additions
}

// additions are the keys that a line can have besides those of its Snapshot.
type additions struct {
	Notes []Note        `json:"notes,omitempty"`
	Views []format.View `json:"views,omitempty"`
	Steps []moment.Step `json:"steps,omitempty"`

	Outcome    format.Outcome       `json:"outcome,omitzero"`
	Experiment *experiment.Declared `json:"experiment,omitempty"`
}

// Write writes the recording as lines of JSON.
func (r Recording) Write(w io.Writer) error {
	if len(r.Snapshots) == 0 {
		return errors.New("the lab sent no data")
	}
	notes := r.Notes
	added := additions{Views: r.Views, Outcome: r.Outcome, Steps: r.Steps, Experiment: r.Experiment}
	for i, s := range r.Snapshots {
		due := slices.IndexFunc(notes, func(n Note) bool { return n.Time.After(s.Time) })
		if due < 0 || i == len(r.Snapshots)-1 {
			due = len(notes)
		}
		added.Notes = notes[:due]
		text, err := json.Marshal(line{s, added})
		if err != nil {
			return err
		}
		if r.omitted != "" {
			text = bytes.ReplaceAll(text, []byte(r.omitted), nil)
		}
		if _, err := w.Write(append(text, '\n')); err != nil {
			return err
		}
		notes, added = notes[due:], additions{}
	}
	return nil
}

// Save replaces a file with the recording. It is compressed if its name ends with .zst.
func (r Recording) Save(name string) error {
	err := atomicfile.Write(name, 0o644, func(w io.Writer) error { return zstdfile.Write(name, w, r.Write) })
	if err != nil {
		return fmt.Errorf("save the recording %s: %w", name, err)
	}
	return nil
}

// Read reads lines of JSON.
func Read(from io.Reader) (Recording, error) {
	var r Recording
	for text, err := range userfile.Lines(from) {
		var l line
		if err == nil {
			err = json.Unmarshal(text, &l)
		}
		if err != nil {
			return r, fmt.Errorf("line %d: %w", len(r.Snapshots)+1, err)
		}
		r.Snapshots = append(r.Snapshots, l.Snapshot)
		r.Notes, r.Views = append(r.Notes, l.Notes...), append(r.Views, l.Views...)
		r.Steps, r.Experiment = append(r.Steps, l.Steps...), cmp.Or(r.Experiment, l.Experiment)
		if len(r.Snapshots) == 1 {
			r.Outcome = l.Outcome
		}
	}
	if len(r.Snapshots) == 0 {
		return r, errors.New("it is empty")
	}
	r.migrate()
	return r, nil
}

// Load reads a file, which may be compressed.
func Load(name string) (Recording, error) {
	file, err := zstdfile.Open(name, userfile.Recording)
	if err != nil {
		return Recording{}, err
	}
	defer func() { _ = file.Close() }()
	r, err := Read(file)
	if err != nil {
		return r, fmt.Errorf("read the recording %s: %w", name, err)
	}
	return r, nil
}

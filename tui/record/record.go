// Package record writes and reads recordings of the dashboard: the screen as an asciicast (version 2, for asciinema),
// or a lab's Snapshots as lines of JSON, which the dashboard can replay.
package record

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Snapshots writes Snapshots as lines of JSON.
type Snapshots struct {
	enc  *json.Encoder
	next line // has the description of the lab, until it is written
}

// line is a line of a recording of Snapshots. Readers of Snapshots ignore the keys views and outcome.
type line struct {
	telemetry.Snapshot
	Views   []format.View  `json:"views,omitempty"`
	Outcome format.Outcome `json:"outcome,omitzero"`
}

// NewSnapshots returns a writer for Snapshots.
func NewSnapshots(w io.Writer) *Snapshots { return &Snapshots{enc: json.NewEncoder(w)} }

// Write writes a Snapshot.
func (s *Snapshots) Write(snapshot telemetry.Snapshot) error {
	next := s.next
	next.Snapshot, s.next = snapshot, line{}
	return s.enc.Encode(next)
}

// Describe adds the lab's views and outcome to the next Snapshot, so that a replay needs none of the lab's files.
func (s *Snapshots) Describe(views []format.View, outcome format.Outcome) {
	s.next = line{Views: views, Outcome: outcome}
}

// Recording is a recording that can be replayed: an asciicast or Snapshots.
type Recording struct {
	// Snapshots are all of them or, if there is a Tape, the first ones.
	Snapshots []telemetry.Snapshot
	Tape      *Tape
	Cast      *Screen
	// Views and Outcome are the first ones that the recording describes.
	Views   []format.View
	Outcome format.Outcome

	lines *lines
}

// headSize is the number of bytes that Open reads before it returns.
const headSize = 4 << 20

// Read reads a whole recording of either kind.
func Read(r io.Reader) (Recording, error) {
	return Open(r, func([]byte) bool { return true })
}

// Open reads the beginning of a recording of either kind, and the rest while it is played, until Close. It passes the
// first lines to needsAll. If that returns true for one of them, Open reads all lines at once, and passes them too.
func Open(from io.Reader, needsAll func(line []byte) bool) (Recording, error) {
	r := Recording{lines: newLines(from)}
	var head [][]byte
	size, whole := 0, false
	decode := func(text []byte) error {
		if err := r.add(text); err != nil {
			return err
		}
		whole, size = needsAll(text) || whole, size+len(text)
		if !whole && r.Cast == nil {
			head = append(head, bytes.Clone(text))
		}
		return nil
	}

	for whole || size < headSize {
		if !r.lines.read(decode) {
			r.lines.stop()
			return r, r.check()
		}
	}

	if r.Cast != nil {
		r.Cast.rest = r.lines
	} else {
		r.Tape = newTape(head, r.lines)
	}
	return r, nil
}

// check returns an error if a recording that was read to its end cannot be played.
func (r Recording) check() error {
	isEmpty := len(r.Snapshots) == 0 && (r.Cast == nil || len(r.Cast.events) == 0)
	switch end := r.lines.end; {
	case end.Err != nil && (isEmpty || !end.Cut):
		return end.Err
	case isEmpty && r.Cast == nil:
		return errors.New("the recording is empty")
	}
	return nil
}

// Close stops reading, and returns how the recording ends, as far as it has been read. The caller closes the reader.
func (r Recording) Close() End {
	if r.Tape != nil {
		return r.Tape.close()
	}
	r.lines.stop()
	return r.lines.end
}

func (r *Recording) add(text []byte) error {
	if r.Cast != nil {
		e, err := screenEventOf(text)
		if err == nil {
			r.Cast.events = append(r.Cast.events, e)
		}
		return err
	}

	var h header
	if len(r.Snapshots) == 0 && json.Unmarshal(text, &h) == nil && h.Version != 0 {
		if h.Version != 2 {
			return fmt.Errorf("unsupported asciicast version %d: only version 2 is supported", h.Version)
		}
		r.Cast = &Screen{Width: h.Width, Height: h.Height}
		return nil
	}

	l, err := lineOf(text)
	if err != nil {
		return err
	}
	r.Snapshots = append(r.Snapshots, l.Snapshot)
	if r.Views == nil {
		r.Views = l.Views
	}
	if len(r.Snapshots) == 1 {
		r.Outcome = l.Outcome
	}
	return nil
}

var errNoTime = errors.New("the Snapshot has no time")

func lineOf(text []byte) (l line, err error) {
	if err := json.Unmarshal(text, &l); err != nil {
		return l, fmt.Errorf("neither an asciicast nor a Snapshot: %w", err)
	}
	if l.Time.IsZero() {
		return l, errNoTime
	}
	telemetry.Migrate(l.Snapshot)
	return l, nil
}

// Package record writes and reads recordings of the dashboard: the screen as an asciicast (version 2, for asciinema),
// or a lab's Snapshots as lines of JSON, which the dashboard can replay.
package record

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"math"
	"regexp"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// header is the first line of an asciicast: https://docs.asciinema.org/manual/asciicast/v2/.
type header struct {
	Version   int               `json:"version"`
	Width     int               `json:"width"`
	Height    int               `json:"height"`
	Timestamp int64             `json:"timestamp,omitempty"`
	Title     string            `json:"title,omitempty"`
	Env       map[string]string `json:"env,omitempty"`
}

// Cast records the output to a terminal with timestamps. It is safe for concurrent use.
type Cast struct {
	mu    sync.Mutex
	w     io.Writer
	now   func() time.Time
	start time.Time
	rest  []byte // first bytes of an incomplete character
	err   error
}

// NewCast starts a recording for a terminal of the given size.
func NewCast(w io.Writer, width, height int, title string, now func() time.Time) (*Cast, error) {
	c := &Cast{w: w, now: now, start: now()}
	line, err := json.Marshal(header{Version: 2, Width: width, Height: height, Timestamp: c.start.Unix(), Title: title, Env: map[string]string{"TERM": "xterm-256color"}})
	if err != nil {
		return nil, err
	}
	if _, err := w.Write(append(line, '\n')); err != nil {
		return nil, fmt.Errorf("start the recording: %w", err)
	}
	return c, nil
}

// Write records output. It never returns an error, so that a full disk does not stop the recorded program; Err returns
// the first error.
func (c *Cast) Write(p []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	data := append(c.rest, p...)
	whole := completeUTF8(data)
	c.rest = append([]byte(nil), data[whole:]...)
	if whole > 0 {
		c.event("o", string(data[:whole]))
	}
	return len(p), nil
}

// Resize records a new terminal size.
func (c *Cast) Resize(width, height int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.event("r", fmt.Sprintf("%dx%d", width, height))
}

// Err returns the first error that occurred while writing.
func (c *Cast) Err() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.err
}

func (c *Cast) event(kind, data string) {
	if c.err != nil {
		return
	}
	seconds := math.Round(c.now().Sub(c.start).Seconds()*1e6) / 1e6
	line, err := json.Marshal([]any{seconds, kind, data})
	if err == nil {
		_, err = c.w.Write(append(line, '\n'))
	}
	if err != nil {
		c.err = fmt.Errorf("write the recording: %w", err)
	}
}

// completeUTF8 returns the length of data without an incomplete last character.
func completeUTF8(data []byte) int {
	for back := 1; back <= 3 && back <= len(data); back++ {
		b := data[len(data)-back]
		if b < 0x80 {
			return len(data)
		}
		if b >= 0xc0 { // the first byte of a character determines its length
			need := 2
			if b >= 0xf0 {
				need = 4
			} else if b >= 0xe0 {
				need = 3
			}
			if back < need {
				return len(data) - back
			}
			return len(data)
		}
	}
	return len(data)
}

// Snapshots writes Snapshots as lines of JSON.
type Snapshots struct {
	enc   *json.Encoder
	views []format.View // for the next line
}

// line is a line of a recording of Snapshots. Readers of Snapshots ignore the key views.
type line struct {
	telemetry.Snapshot
	Views []format.View `json:"views,omitempty"`
}

// NewSnapshots returns a writer for Snapshots.
func NewSnapshots(w io.Writer) *Snapshots { return &Snapshots{enc: json.NewEncoder(w)} }

// Write writes a Snapshot.
func (s *Snapshots) Write(snapshot telemetry.Snapshot) error {
	next := line{snapshot, s.views}
	s.views = nil
	return s.enc.Encode(next)
}

// Describe adds the lab's views to the next Snapshot, so that a replay can draw them without the lab's files.
func (s *Snapshots) Describe(views []format.View) { s.views = views }

// Recording is a recording that can be replayed: an asciicast or Snapshots.
type Recording struct {
	Snapshots []telemetry.Snapshot
	Cast      *Screen
	// Views are the first ones that the recording describes.
	Views []format.View
}

// Screen is a recording of the screen, read from an asciicast.
type Screen struct {
	Width, Height int
	events        []screenEvent
}

type screenEvent struct {
	at         time.Duration
	kind, data string
}

// Read reads a recording of either kind.
func Read(r io.Reader) (Recording, error) {
	var out Recording
	number := 0
	for text, err := range userfile.Lines(r) {
		if err != nil {
			return out, err
		}
		number++
		if len(text) == 0 {
			continue
		}
		if err := out.line(text); err != nil {
			return out, hint.Wrap(fmt.Errorf("line %d: %w", number, err),
				"use an asciicast version 2 (ddsctl dash --record FILE.cast), or Snapshots (ddsctl dash --record FILE.jsonl, ddsctl lab watch -o json)")
		}
	}
	if out.Cast == nil && len(out.Snapshots) == 0 {
		return out, errors.New("the recording is empty")
	}
	return out, nil
}

func (r *Recording) line(text []byte) error {
	if r.Cast != nil {
		return r.Cast.line(text)
	}
	if len(r.Snapshots) == 0 {
		var h header
		if err := json.Unmarshal(text, &h); err == nil && h.Version != 0 {
			if h.Version != 2 {
				return fmt.Errorf("unsupported asciicast version %d: only version 2 is supported", h.Version)
			}
			r.Cast = &Screen{Width: h.Width, Height: h.Height}
			return nil
		}
	}
	var s line
	if err := json.Unmarshal(text, &s); err != nil {
		return fmt.Errorf("neither an asciicast nor a Snapshot: %w", err)
	}
	if s.Time.IsZero() {
		return errors.New("the Snapshot has no time")
	}
	r.Snapshots = append(r.Snapshots, s.Snapshot)
	if r.Views == nil {
		r.Views = s.Views
	}
	return nil
}

func (s *Screen) line(text []byte) error {
	var parts []json.RawMessage
	var e screenEvent
	var at float64
	err := json.Unmarshal(text, &parts)
	if err == nil && len(parts) != 3 {
		err = fmt.Errorf("it has %d elements instead of 3", len(parts))
	}
	for i, into := range []any{&at, &e.kind, &e.data} {
		if err == nil {
			err = json.Unmarshal(parts[i], into)
		}
	}
	if err != nil {
		return fmt.Errorf("invalid asciicast event: %w", err)
	}
	e.at = time.Duration(at * float64(time.Second))
	s.events = append(s.events, e)
	return nil
}

// Length returns the duration of the recording.
func (s *Screen) Length() time.Duration {
	if len(s.events) == 0 {
		return 0
	}
	return s.events[len(s.events)-1].at
}

// Wait waits for a duration, or returns an error if the context ends first.
type Wait func(ctx context.Context, d time.Duration) error

// Sleep is a Wait that uses the real clock.
func Sleep(ctx context.Context, d time.Duration) error { return stoppable.Sleep(ctx, d) }

// questions matches the escape sequences that make a terminal send input: queries of its colours, modes and version, and
// the reporting of the mouse, the focus, pasted text and special keys.
var questions = regexp.MustCompile(`\x1b\[\??[0-9;]*\$p` + // modes
	`|\x1b\][0-9;]*;\?(\x07|\x1b\\)` + // colours
	`|\x1b\[[>=?]?[0-9;]*c|\x1b\[>[0-9;]*q|\x1b\[\??[56]n|\x1b\[1[0-9]t` + // type, version, cursor, size
	`|\x1bP\+q[0-9a-fA-F;]*\x1b\\` + // capabilities
	`|\x1b\[\?(9|100[0-6]|1015|1016|2004|2031|2048)h|\x1b\[[>=<?][0-9;]*u|\x1b\[>[0-9;]*m`) // reports

// silent removes them from recorded output: during a replay, no program would read the answers, and the shell would
// receive them afterwards.
func silent(data string) string { return questions.ReplaceAllString(data, "") }

// Play writes the recorded output with its original timing, multiplied by speed. Pauses longer than idle are shortened
// to idle.
func (s *Screen) Play(ctx context.Context, w io.Writer, speed float64, idle time.Duration, wait Wait) error {
	var before time.Duration
	for _, e := range s.events {
		gap := min(time.Duration(float64(e.at-before)/speed), idle)
		before = e.at
		if gap > 0 {
			if err := wait(ctx, gap); err != nil {
				return err
			}
		}
		if e.kind != "o" {
			continue
		}
		if _, err := io.WriteString(w, silent(e.data)); err != nil {
			return err
		}
	}
	return nil
}

// Replay returns recorded Snapshots with their original timing, multiplied by Speed.
type Replay struct {
	Recorded []telemetry.Snapshot
	Speed    float64 // 0 returns them without pauses
	Wait     Wait
}

// Snapshots returns the Snapshots, starting with the first.
func (r Replay) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for i, s := range r.Recorded {
			if i > 0 && r.Speed > 0 {
				gap := time.Duration(float64(s.Time.Sub(r.Recorded[i-1].Time)) / r.Speed)
				if err := r.Wait(ctx, max(gap, 0)); err != nil {
					return
				}
			}
			if ctx.Err() != nil || !yield(s, nil) {
				return
			}
		}
	}
}

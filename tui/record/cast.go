package record

import (
	"encoding/json"
	"fmt"
	"io"
	"math"
	"sync"
	"time"
	"unicode/utf8"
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
	line, err := json.Marshal(header{Version: 2, Width: width, Height: height, Timestamp: c.start.Unix(),
		Title: title, Env: map[string]string{"TERM": "xterm-256color"}})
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
	for start := len(data) - 1; start >= max(len(data)-utf8.UTFMax, 0); start-- {
		if utf8.RuneStart(data[start]) && !utf8.FullRune(data[start:]) {
			return start
		}
	}
	return len(data)
}

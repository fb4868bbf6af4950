package action

import (
	"bytes"
	"time"

	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// LineWriter splits the output of a command into lines.
type LineWriter struct {
	OnLine func(string)
	// OnStatus gets the command's current activity. It can be nil.
	OnStatus func(string)

	rest []byte
	said time.Time
}

// statusInterval limits how often a running command updates its status.
const statusInterval = 200 * time.Millisecond

// Status shows what the command does at the moment.
func (w *LineWriter) Status(doing activity.Activity) {
	if now := time.Now(); w.OnStatus != nil && now.Sub(w.said) >= statusInterval {
		w.said = now
		w.OnStatus(cell.Sanitize(doing.Text))
	}
}

func (w *LineWriter) Write(b []byte) (int, error) {
	w.rest = append(w.rest, b...)
	for {
		line, rest, ok := bytes.Cut(w.rest, []byte{'\n'})
		if !ok {
			return len(b), nil
		}
		w.OnLine(string(line))
		w.rest = rest
	}
}

// Flush passes on a last line that has no line break.
func (w *LineWriter) Flush() {
	if len(w.rest) > 0 {
		w.OnLine(string(w.rest))
		w.rest = nil
	}
}

package feed

import (
	"context"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/record"
)

// tape is a recording that is too long to keep in memory. The timeline has its outline, in which only the Snapshots of
// the minutes up to the moment on display are whole.
type tape struct {
	*record.Tape // nil for a live lab or a short recording

	from, to int // all[from:to] are whole
}

// extend adds the outline of the Snapshots that the tape has read meanwhile.
func (t *timeline) extend() {
	if t.tape.Tape != nil {
		t.all = append(t.all, t.tape.Outline()[len(t.all):]...)
		t.shown = t.all[:len(t.shown)]
	}
}

// advance keeps the Snapshot that has just been played.
func (t *timeline) advance(s telemetry.Snapshot) {
	at := len(t.shown) - 1
	t.keep(at, s)
	t.narrow(max(t.tape.from, at+1-reach(s)), at+1)
}

// load makes the Snapshots up to all[at] whole, as far as they are in reach, and returns the index of the first one.
func (t *timeline) load(ctx context.Context, at int) int {
	had := t.tape
	read := func(from, to int) {
		if from >= to {
			return
		}
		for s := range t.tape.From(ctx, from) {
			t.keep(from, s)
			from++
			if from == to {
				return
			}
		}
	}

	if at < had.from || at >= had.to {
		read(at, at+1)
	}
	first := max(at+1-reach(t.all[at]), 0)
	t.narrow(first, at+1) // first, so that the old and the new ones are not in memory together
	read(first, min(had.from, at))
	read(max(had.to, first), at)
	return first
}

func (t *timeline) keep(at int, s telemetry.Snapshot) {
	t.all[at] = t.archive.Take(telemetry.ForDrawing(s))
}

// narrow replaces the whole Snapshots outside of all[from:to] by their outline.
func (t *timeline) narrow(from, to int) {
	outline := t.tape.Outline()
	for i := t.tape.from; i < t.tape.to; i++ {
		if i < from || i >= to {
			t.archive.drop(t.all[i])
			t.all[i] = outline[i]
		}
	}
	t.tape.from, t.tape.to = from, to
}

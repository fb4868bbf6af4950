package record

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"sort"
	"sync"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Tape has the Snapshots of a long recording in little memory. It keeps their lines in compressed blocks, and decodes
// them when they are needed. A goroutine reads the file meanwhile. A Tape is safe for concurrent use.
type Tape struct {
	mu      sync.Mutex
	blocks  []block
	outline []telemetry.Snapshot
	grown   chan struct{} // closed, and replaced, when there is another block; nil after the last one
	end     End
	closed  bool
}

// block is a part of a Tape.
type block struct {
	first  int // the index of its first Snapshot
	packed []byte
}

// blockSize is the number of bytes of lines that are compressed together.
const blockSize = 1 << 20

// The codecs of all Tapes. Their options are valid.
var (
	packer = sync.OnceValue(func() *zstd.Encoder {
		e, _ := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(blockSize),
			zstd.WithEncoderLevel(zstd.SpeedFastest))
		return e
	})
	unpacker = sync.OnceValue(func() *zstd.Decoder {
		d, _ := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1))
		return d
	})
)

// newTape returns a Tape of some lines, and of those that follow them. Its goroutine ends with the lines, or with the
// first one after close. Nothing waits for it, because a read from a pipe cannot be interrupted.
func newTape(head [][]byte, rest *lines) *Tape {
	t := &Tape{grown: make(chan struct{})}
	go func() {
		defer rest.stop()

		var next batch
		for _, text := range head {
			_ = next.add(text) // Open has decoded them
		}
		for t.store(&next) {
			if !next.fill(rest) {
				break
			}
		}
		t.finish(rest.end)
	}()
	return t
}

// batch is a block before it is compressed.
type batch struct {
	text    []byte
	outline []telemetry.Snapshot
}

func (b *batch) add(text []byte) error {
	var s struct {
		Time   time.Time         `json:"time"`
		Faults []telemetry.Fault `json:"faults"`
		Events []telemetry.Event `json:"events"`
	}
	if err := json.Unmarshal(text, &s); err != nil {
		return fmt.Errorf("invalid Snapshot: %w", err)
	}
	if s.Time.IsZero() {
		return errNoTime
	}

	b.outline = append(b.outline, telemetry.Snapshot{Time: s.Time, Faults: s.Faults, Events: s.Events})
	b.text = append(append(b.text, text...), '\n')
	return nil
}

// fill reads lines until the batch is full or they end, and reports whether there were any.
func (b *batch) fill(from *lines) bool {
	for more := from.end.Err == nil; more && len(b.text) < blockSize; {
		more = from.read(b.add)
	}
	return len(b.outline) > 0
}

// store empties a batch into a new block, and reports whether the Tape is still open.
func (t *Tape) store(b *batch) bool {
	packed := bytes.Clone(packer().EncodeAll(b.text, nil)) // without its spare capacity

	t.mu.Lock()
	defer t.mu.Unlock()
	t.blocks = append(t.blocks, block{len(t.outline), packed})
	t.outline = append(t.outline, b.outline...)
	b.text, b.outline = b.text[:0], b.outline[:0]

	close(t.grown)
	t.grown = make(chan struct{})
	return !t.closed
}

func (t *Tape) finish(end End) {
	t.fail(end)

	t.mu.Lock()
	defer t.mu.Unlock()
	close(t.grown)
	t.grown = nil
}

// fail notes why the Snapshots end, unless a worse reason is known.
func (t *Tape) fail(end End) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if end.Err != nil && (t.end.Err == nil || t.end.Cut) {
		t.end = end
	}
}

func (t *Tape) close() End {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.closed = true
	return t.end
}

// Outline returns the Snapshots that have been read so far, with only their times, faults and events. The caller must
// not change them.
func (t *Tape) Outline() []telemetry.Snapshot {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clip(t.outline)
}

// From returns the whole Snapshots from an index on. It waits for those that have not been read yet.
func (t *Tape) From(ctx context.Context, index int) iter.Seq[telemetry.Snapshot] {
	return func(yield func(telemetry.Snapshot) bool) {
		var text []byte
		for next := index; ; {
			b, found := t.blockOf(ctx, next)
			if !found {
				return
			}
			var err error
			if text, err = unpacker().DecodeAll(b.packed, text[:0]); err != nil {
				t.fail(End{Err: err, Line: next + 1})
				return
			}

			for _, raw := range slices.Collect(bytes.Lines(text))[next-b.first:] {
				next++
				l, err := lineOf(raw)
				if err != nil {
					t.fail(End{Err: invalidLine(next, err), Line: next})
					return
				}
				if !yield(l.Snapshot) {
					return
				}
			}
		}
	}
}

// blockOf waits for the block with a Snapshot, and reports whether there is one.
func (t *Tape) blockOf(ctx context.Context, index int) (block, bool) {
	for {
		t.mu.Lock()
		blocks, count, grown := t.blocks, len(t.outline), t.grown
		t.mu.Unlock()

		if index < count {
			return blocks[sort.Search(len(blocks), func(i int) bool { return blocks[i].first > index })-1], true
		}
		if grown == nil {
			return block{}, false
		}
		select {
		case <-grown:
		case <-ctx.Done():
			return block{}, false
		}
	}
}

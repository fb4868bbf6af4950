package logs_test

import (
	"bytes"
	"context"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/logs"
)

// talkative is an engine whose containers have logged more than fits into memory.
type talkative struct {
	*world
	message []byte
	times   int
}

func (e *talkative) Logs(_ context.Context, _ string, _ engine.LogSpec, stdout, _ io.Writer) error {
	for range e.times {
		if _, err := stdout.Write(e.message); err != nil {
			return err
		}
	}
	return nil
}

// meter counts what is printed, and notes the largest live heap at the first line and after every interval of bytes.
type meter struct {
	bytes, lines   int
	interval, next int
	heap           int64
}

func (m *meter) Write(b []byte) (int, error) {
	if m.bytes >= m.next {
		synctest.Wait() // what the readers allocate during a collection would count as live
		m.heap = max(m.heap, ostest.LiveHeap())
		m.next += m.interval
	}
	m.bytes += len(b)
	m.lines++
	return len(b), nil
}

func TestAGigabyteOfLogsIsNotKeptInMemory(t *testing.T) {
	text := append(bytes.Repeat([]byte("x"), 16<<10-1), '\n')
	for name, c := range map[string]struct {
		message []byte
		limit   int
	}{
		"in lines": {text, 24 << 20},
		// Each of the two containers has a piece of 16 MiB that waits, and one that it is collecting.
		"without an end of line": {text[:len(text)-1], 112 << 20},
	} {
		t.Run(name, func(t *testing.T) {
			message, total := c.message, 1<<30
			if testing.Short() {
				total = 2 * c.limit // enough to be noticeable
			}
			stamped := append([]byte(start.Format(time.RFC3339Nano)+" "), message...)
			e := &talkative{newWorld("a", "b"), stamped, total / 2 / len(text)}
			m, before := meter{interval: total / 16}, ostest.LiveHeap()
			synctest.Test(t, func(t *testing.T) {
				toMeter := func(engine.Container) io.Writer { return &m }
				require.NoError(t, logs.Copy(t.Context(), e, "lab", logs.Options{Tail: -1}, toMeter))
			})
			require.GreaterOrEqual(t, m.bytes, total/100*99)
			t.Logf("%d MB in %d lines, %.1f MB of memory", m.bytes>>20, m.lines, float64(m.heap-before)/1e6)
			require.Less(t, m.heap-before, int64(c.limit))
		})
	}
}

func TestALongLineStaysWhole(t *testing.T) {
	const part = 16 << 10 // Docker's size of a message
	for _, length := range []int{70_000, 16 << 20} {
		w := newWorld("a")
		text := strings.Repeat("0123456789", length/10+1)[:length]
		for rest := text; rest != ""; rest = rest[min(part, len(rest)):] {
			w.say("a", 1, rest[:min(part, len(rest))])
		}
		w.say("a", 1, "\n")
		w.say("a", 2, "next\n")

		var p paper
		require.NoError(t, logs.Copy(t.Context(), w, "lab", logs.Options{Tail: -1}, p.open))
		lines := strings.Split(p.text.String(), "\n")
		require.Equal(t, 3, len(lines))                             //nolint:testifylint // Len would print 16 MiB
		require.True(t, lines[0] == "a: "+text, "%d bytes", length) //nolint:testifylint // and so would Equal
	}
}

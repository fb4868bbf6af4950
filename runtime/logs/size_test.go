package logs_test

import (
	"bytes"
	"context"
	"io"
	"testing"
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
		m.heap = max(m.heap, ostest.LiveHeap())
		m.next += m.interval
	}
	m.bytes += len(b)
	m.lines++
	return len(b), nil
}

func TestAGigabyteOfLogsIsNotKeptInMemory(t *testing.T) {
	total := 1 << 30
	if testing.Short() {
		total >>= 4 // enough to be noticeable
	}
	text := append(bytes.Repeat([]byte("x"), 16<<10-1), '\n')
	for name, message := range map[string][]byte{"in lines": text, "without an end of line": text[:len(text)-1]} {
		t.Run(name, func(t *testing.T) {
			stamped := append([]byte(start.Format(time.RFC3339Nano)+" "), message...)
			e := &talkative{newWorld("a", "b"), stamped, total / 2 / len(text)}
			m, before := meter{interval: total / 16}, ostest.LiveHeap()
			require.NoError(t, logs.Copy(t.Context(), e, "lab", logs.Options{Tail: -1}, func(engine.Container) io.Writer { return &m }))
			require.GreaterOrEqual(t, m.bytes, total/100*99)
			t.Logf("%d MB in %d lines, %.1f MB of memory", m.bytes>>20, m.lines, float64(m.heap-before)/1e6)
			// Each of the two containers has a queue of 64 lines, and a line without an end takes about 100 KB.
			require.Less(t, m.heap-before, int64(24<<20))
		})
	}
}

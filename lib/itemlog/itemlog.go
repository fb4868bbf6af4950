// Package itemlog writes and reads the lines in which a program logs what happens to single items:
//
//	item film-3: leased: to worker-2 for 6 s
//
// images/python/files/items.py writes the same lines.
package itemlog

import (
	"io"
	"strings"
	"sync"
)

const (
	prefix    = "item "
	separator = ": "
)

// Entry is one event of an item.
type Entry struct {
	Item   string // without spaces
	Event  string // such as leased
	Detail string // optional
}

// Parse reads a line of a log, and reports whether it is an Entry.
func Parse(line string) (e Entry, ok bool) {
	rest, marked := strings.CutPrefix(strings.TrimSpace(line), prefix)
	e.Item, rest, _ = strings.Cut(rest, separator)
	e.Event, e.Detail, _ = strings.Cut(rest, separator)
	return e, marked && e.Item != "" && e.Event != "" && !strings.Contains(e.Item, " ")
}

// Log writes Entries. It is safe for concurrent use, and a nil Log discards them.
type Log struct {
	mu  sync.Mutex
	out io.Writer
}

// New returns a Log that writes to out.
func New(out io.Writer) *Log { return &Log{out: out} }

// Note logs one event. detail may be empty.
func (l *Log) Note(item, event, detail string) {
	if l == nil {
		return
	}
	line := prefix + strings.Join(strings.Fields(item), "_") + separator + event
	if detail != "" {
		line += separator + detail
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	_, _ = io.WriteString(l.out, strings.Join(strings.Fields(line), " ")+"\n") // a log must not stop the work
}

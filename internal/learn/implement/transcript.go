package implement

import (
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
)

const (
	keptLines = 200
	// floodLimit is how many bytes a program may print during one stage, and floodLines how many lines.
	floodLimit = 2 << 20
	floodLines = 30_000
)

// transcript keeps the last lines that the program and its compiler have printed. It is safe for concurrent use.
type transcript struct {
	mu        sync.Mutex
	lines     []string
	bytes     int
	count     int
	frozen    bool
	explained bool   // the verdict shows the lines that matter
	onFlood   func() // nil if a flood does not matter
}

// restart forgets all lines. onFlood is called once if the limits are exceeded from now on.
func (o *transcript) restart(onFlood func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.lines, o.bytes, o.count, o.frozen, o.onFlood = nil, 0, 0, false, onFlood
	o.explained = false
}

// freeze replaces all lines with a text, and ignores new ones until the next restart.
func (o *transcript) freeze(text string) { o.replace(text, false) }

// freezeExplained is like freeze, for the output of a failed build or a crash.
func (o *transcript) freezeExplained(text string) { o.replace(text, true) }

func (o *transcript) replace(text string, explained bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.lines, o.frozen, o.onFlood = nil, true, nil
	o.explained = explained
	o.keep("", text)
}

// add adds the lines of a text, each with a prefix.
func (o *transcript) add(prefix, text string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.frozen {
		o.keep(prefix, text)
	}
}

func (o *transcript) keep(prefix, text string) {
	for line := range strings.Lines(text) {
		o.bytes, o.count = o.bytes+len(line), o.count+1
		o.lines = append(o.lines[max(len(o.lines)+1-keptLines, 0):], prefix+workbench.CleanLine(line))
	}
	if (o.bytes > floodLimit || o.count > floodLines) && o.onFlood != nil {
		o.onFlood()
		o.onFlood = nil
	}
}

// ofProgram is like last, but it leaves out a failed build or a crash, whose end says less than its cause.
func (o *transcript) ofProgram() []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.explained {
		return nil
	}
	return slices.Clone(o.lines)
}

// last returns the kept lines.
func (o *transcript) last() []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Clone(o.lines)
}

// writer returns a writer that adds what it gets.
func (o *transcript) writer(prefix string) io.Writer { return outputWriter{o, prefix} }

type outputWriter struct {
	*transcript
	prefix string
}

func (w outputWriter) Write(b []byte) (int, error) {
	w.add(w.prefix, string(b))
	return len(b), nil
}

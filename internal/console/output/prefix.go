package output

import (
	"bytes"
	"fmt"
	"image/color"
	"io"
	"sync"

	"charm.land/lipgloss/v2"
)

// nodeColors are distinguishable on dark and light terminals. The node's name is always shown as well.
var nodeColors = []color.Color{lipgloss.Cyan, lipgloss.Yellow, lipgloss.Green, lipgloss.Magenta, lipgloss.Blue,
	lipgloss.BrightCyan, lipgloss.BrightYellow, lipgloss.BrightGreen, lipgloss.BrightMagenta, lipgloss.BrightBlue}

// Merger merges the logs of several nodes into one writer, line by line, with the node's name in front of each line.
type Merger struct {
	mu      sync.Mutex
	w       io.Writer
	width   int
	colored bool
	// safe removes control sequences, so that log lines cannot move the cursor.
	safe  bool
	nodes int
}

// NewMerger returns a Merger that writes to w. Names are padded to width columns.
func NewMerger(w io.Writer, width int, colored, safe bool) *Merger {
	return &Merger{w: w, width: width, colored: colored, safe: safe}
}

// Node returns the writer for the log of a node. Each Write must be one whole line.
func (m *Merger) Node(name string) io.Writer {
	m.mu.Lock()
	defer m.mu.Unlock()
	prefix := fmt.Sprintf("%-*s | ", m.width, name)
	if m.colored {
		prefix = lipgloss.NewStyle().Foreground(nodeColors[m.nodes%len(nodeColors)]).Render(prefix)
	}
	m.nodes++
	return &prefixed{merger: m, prefix: []byte(prefix)}
}

// Bare returns the writer for a log whose lines are printed without a name.
func (m *Merger) Bare() io.Writer { return &prefixed{merger: m} }

type prefixed struct {
	merger *Merger
	prefix []byte
}

func (p *prefixed) Write(b []byte) (int, error) {
	if err := p.merger.line(p.prefix, bytes.TrimSuffix(b, []byte("\n"))); err != nil {
		return 0, err
	}
	return len(b), nil
}

func (m *Merger) line(prefix, line []byte) error {
	line = bytes.TrimSuffix(line, []byte("\r"))
	if m.safe {
		line = []byte(Plain(string(line)))
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	_, err := m.w.Write(bytes.Join([][]byte{prefix, line, {'\n'}}, nil))
	return err
}

//go:build unix

package console

import (
	"bufio"
	"io"
	"sync"
	"testing"

	"github.com/creack/pty"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/sequence"
)

// onTerminal returns a console on a terminal with 256 colours, which answers one question for its background.
func onTerminal(t *testing.T, background string) *Console {
	for name, value := range map[string]string{"TERM": "xterm-256color", "COLORTERM": "", "NO_COLOR": "", "TMUX": ""} {
		t.Setenv(name, value)
	}
	terminal, program, err := pty.Open()
	require.NoError(t, err)
	var answering sync.WaitGroup
	answering.Go(func() {
		if _, err := bufio.NewReader(terminal).ReadString('c'); err == nil { // the question ends with ESC [ c
			_, _ = io.WriteString(terminal, "\x1b]11;rgb:"+background+"\a\x1b[?62c")
		}
	})
	t.Cleanup(func() {
		_ = program.Close()
		answering.Wait()
		_ = terminal.Close()
	})
	return New(program, program, program)
}

func TestADiagramSuitsTheTerminal(t *testing.T) {
	d := sequence.Diagram{Calls: []sequence.Call{{From: "web", To: "db", Request: "GET", Response: "OK"}}}
	dark := onTerminal(t, "0000/0000/0000").Diagram(d, 80, true)
	light := onTerminal(t, "ffff/ffff/ffff").Diagram(d, 80, true)
	require.NotEqual(t, dark, light)
	require.Contains(t, light, "38;5;")
	require.NotContains(t, light, "38;2;")
}

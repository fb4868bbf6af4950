//go:build unix

package console

import (
	"testing"

	"github.com/creack/pty"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/sequence"
)

func TestADiagramHasTheColoursThatTheTerminalHas(t *testing.T) {
	for name, value := range map[string]string{"TERM": "xterm-256color", "COLORTERM": "", "NO_COLOR": "", "TMUX": ""} {
		t.Setenv(name, value)
	}
	terminal, program, err := pty.Open()
	require.NoError(t, err)
	defer terminal.Close()
	defer program.Close()

	d := sequence.Diagram{Calls: []sequence.Call{{From: "web", To: "db", Request: "GET", Response: "OK"}}}
	drawn := New(program, program, program).Diagram(d, 80, true)
	require.Contains(t, drawn, "38;5;")
	require.NotContains(t, drawn, "38;2;")
}

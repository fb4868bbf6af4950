package output

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMergedLogsKeepLinesWholeAndNamed(t *testing.T) {
	var out bytes.Buffer
	m := NewMerger(&out, 7, false, true)
	a, b := m.Node("redis-1"), m.Node("web")
	long := strings.Repeat("y", 70_000)
	_, _ = io.WriteString(b, "\x1b[31mhello\x1b[0m\r\n")
	_, _ = io.WriteString(a, long+"\n")
	require.Equal(t, "web     | hello\nredis-1 | "+long+"\n", out.String())
}

func TestManyNodesAtOnceNeverMixLines(t *testing.T) {
	var out bytes.Buffer
	m := NewMerger(&out, 4, false, false)
	var wg sync.WaitGroup
	for n := range 8 {
		w := m.Node(fmt.Sprint("n", n))
		wg.Go(func() {
			for i := range 100 {
				_, _ = fmt.Fprintf(w, "n%d line %d\n", n, i)
			}
		})
	}
	wg.Wait()
	lines := strings.Split(strings.TrimSpace(out.String()), "\n")
	require.Len(t, lines, 800)
	for _, line := range lines {
		name, text, _ := strings.Cut(line, " ")
		require.Contains(t, text, "| "+name+" line ")
	}
}

func TestMergedLogsAreHarmlessOnATerminal(t *testing.T) {
	var out bytes.Buffer
	log := NewMerger(&out, 0, false, true).Bare()
	_, err := log.Write([]byte("one\x1b[2J\x1b]52;c;eA==\x07\rtwo\n"))
	require.NoError(t, err)
	require.Equal(t, "onetwo\n", out.String())
}

package diagnosis

import (
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyTheRefusalOfAMissingProgramIsKeptFromTheOutput(t *testing.T) {
	const (
		start   = `OCI runtime exec failed: exec failed: unable to start container process: `
		missing = start + `exec: "dig": executable file not found in $PATH: unknown`
	)
	for name, c := range map[string]struct {
		output []string
		code   int
		err    error
		lacks  bool
	}{
		"not in the PATH":   {output: []string{missing}, code: 126, lacks: true},
		"no such path":      {output: []string{start + `exec: "dig": stat dig: no such file`}, code: 127, lacks: true},
		"in an error":       {err: errors.New("crun: executable file `dig` not found in $PATH"), lacks: true},
		"no such folder":    {output: []string{start + `chdir to cwd ("/x") failed: no such file`}, code: 126},
		"a dead engine":     {err: errors.New("dial unix docker.sock: no such file or directory")},
		"a shell's message": {output: []string{"sh: dig: not found"}, code: 127},
		"a printed log":     {output: []string{missing}},
		"a longer log":      {output: []string{missing, "more"}, code: 1},
	} {
		var refusal ExecRefusal
		var shown strings.Builder
		out := refusal.Watch(&shown)
		for _, text := range c.output {
			_, _ = io.WriteString(out, text)
		}

		require.Equal(t, c.lacks, refusal.LacksProgram("dig", c.code, c.err), name)
		if c.lacks {
			require.Empty(t, shown.String(), name)
			continue
		}
		require.NoError(t, refusal.Flush())
		require.Equal(t, strings.Join(c.output, ""), shown.String(), name)
	}
}

package cli

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// readers has a command line for each way in which ddsctl gets a file. None of them needs an engine.
var readers = []struct {
	file, command string
	limit         userfile.Limit
	yaml, pipe    bool
}{
	{"lab.yaml", "lab lint .", userfile.Text, true, false},
	{"lab.yaml", "lab migrate .", userfile.Text, true, false},
	{"lab.yaml", "lab seal .", userfile.Text, true, false},
	{"answers.yaml", "lab lint .", userfile.Text, true, false},
	{"compose.yaml", "lab lint .", userfile.Compose, true, false},
	{"variant.yaml", "lab export . --format compose --variant v", userfile.Compose, true, false},
	{".env", "lab lint .", userfile.Compose, false, false},
	{"f.yaml", "scenario lint f.yaml", userfile.Text, true, true},
	{"f.yaml", "scenario simulate f.yaml", userfile.Text, true, true},
	{"f.yaml", "scenario simulate shard-loss --model f.yaml", userfile.Text, true, true},
	{"f.yaml", "traffic run -f f.yaml", userfile.Workload, true, true},
	{"f", "traffic run URL --body @f", userfile.Data, false, true},
	{"f", "traffic compare f f", userfile.Data, false, true},
	{"f", "exercise grade f", userfile.Data, false, true},
	{"f", "explore . --simulated --compare f", userfile.Data, false, true},
	{"f", "scenario report f", userfile.Recording, false, true},
	{"f", "scenario simulate shard-loss --against f", userfile.Recording, false, true},
	{"f", "dash --replay f --snapshot -", userfile.Recording, false, true},
}

// inLab makes a lab the current folder, without one of its files.
func inLab(t *testing.T, without string) {
	t.Chdir(t.TempDir())
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	for name, text := range map[string]string{
		"compose.yaml": "services: {a: {image: a}}", "variant.yaml": "services: {a: {image: b}}", "answers.yaml": "",
		"lab.yaml": "version: 1\ntitle: t\nanswers: answers.yaml\nvariants: {v: {compose: variant.yaml}}",
	} {
		if name != without {
			require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
		}
	}
}

// words splits a command line, and replaces URL with that of a server of the test.
func words(t *testing.T, command string) []string {
	if strings.Contains(command, "URL") {
		server := httptest.NewServer(http.NotFoundHandler())
		t.Cleanup(server.Close)
		command = strings.Replace(command, "URL", server.URL, 1)
	}
	return strings.Fields(command)
}

// failure runs a command line that must fail, and returns all that it prints.
func failure(ctx context.Context, t *testing.T, command string, stdin io.Reader) string {
	out, err := os.Create(filepath.Join(t.TempDir(), "output"))
	require.NoError(t, err)
	defer out.Close()
	code := Run(ctx, words(t, command), stdin, out, out)
	text, err := os.ReadFile(out.Name())
	require.NoError(t, err)
	require.NotZero(t, code, string(text))
	return string(text)
}

func TestEveryKindOfFileHasLimits(t *testing.T) {
	merges := "x-0: &a {a: 1}\n"
	for _, name := range "bcdefghi" {
		merges += "x-" + string(name) + ": &" + string(name) + " {<<: [" + strings.Repeat("*"+string(name-1)+", ", 9) + "]}\n"
	}
	for _, r := range readers {
		t.Run(r.file+" in "+r.command, func(t *testing.T) {
			inLab(t, "")
			require.NoError(t, os.WriteFile(r.file, nil, 0o600))
			require.NoError(t, os.Truncate(r.file, r.limit.Max()+1)) // a hole, which takes no space
			require.Contains(t, failure(t.Context(), t, r.command, nil), "is larger than "+r.limit.String())
			if !r.yaml {
				return
			}
			for text, want := range map[string]string{
				"x-d: " + strings.Repeat("[", 100_000) + strings.Repeat("]", 100_000): "is nested more than 100 levels deep",
				merges:                        "entries after aliases are expanded, because each merge key (<<)",
				"version:\u00a01\ntitle: t\n": "a no-break space (U+00A0) in column 9",
			} {
				require.NoError(t, os.WriteFile(r.file, []byte(text), 0o600))
				require.Contains(t, failure(t.Context(), t, r.command, nil), want)
			}
		})
	}
}

type endless struct{}

func (endless) Read(p []byte) (int, error) { clear(p); return len(p), nil }

func TestStandardInputHasLimits(t *testing.T) {
	require.Contains(t, failure(t.Context(), t, "traffic run -f -", endless{}), "standard input is larger than 4 MiB")
	deep := strings.NewReader(strings.Repeat("[", 100_000))
	require.Contains(t, failure(t.Context(), t, "traffic run -f -", deep), "is nested more than 100 levels deep")
}

// interrupting is a standard input at which the user presses Ctrl-C instead of typing.
type interrupting struct {
	interrupt func()
	end       <-chan struct{}
}

func (i interrupting) Read([]byte) (int, error) {
	i.interrupt()
	<-i.end
	return 0, io.EOF
}

func TestCtrlCEndsACommandThatWaitsForStandardInput(t *testing.T) {
	for _, command := range []string{"traffic run -f -", "traffic run URL --body @-", "class roster --import -"} {
		ctx, cancel := context.WithCancel(t.Context())
		require.Equal(t, "error: interrupted\n", failure(ctx, t, command, interrupting{cancel, t.Context().Done()}), command)
	}
}

func TestOpenEndedCommandsExistWithTheirFlags(t *testing.T) {
	root := Root(workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard)))
	for path, applies := range openEnded {
		cmd, _, err := root.Find(strings.Fields(path)[1:])
		require.NoError(t, err)
		require.Equal(t, path, cmd.CommandPath())
		require.NotPanics(t, func() { applies(cmd) }, path)
	}
}

func TestAbandonableCommandsExist(t *testing.T) {
	root := Root(workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard)))
	for _, path := range abandonable {
		cmd, _, err := root.Find(strings.Fields(path)[1:])
		require.NoError(t, err)
		require.Equal(t, path, cmd.CommandPath())
	}
}

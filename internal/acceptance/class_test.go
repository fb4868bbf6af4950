package acceptance

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// call runs ddsctl as a user whose state is in the given folder, and returns its output and exit code.
func (p *classProcess) call(state string, arguments ...string) (stdout, stderr string, code int) {
	p.t.Helper()
	var out, words outputs
	cmd := exec.Command(p.program, arguments...)
	cmd.Env = append(os.Environ(), "XDG_STATE_HOME="+state, "DOCKER_HOST=unix:///nowhere")
	cmd.Stdout, cmd.Stderr = &out, &words
	err := cmd.Run()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return string(out), string(words), exit.ExitCode()
	}
	require.NoError(p.t, err)
	return string(out), string(words), 0
}

type outputs []byte

func (o *outputs) Write(b []byte) (int, error) { *o = append(*o, b...); return len(b), nil }

func TestAStudentSubmitsWithoutTheServerAndIsSeenOnce(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	p := startClass(t, "--name", "Autumn")
	links, err := host.LoadLinks(p.data)
	require.NoError(t, err)
	state := t.TempDir()
	_, words, code := p.call(state, "class", "join", links.Join, "--name", "Ada")
	require.Zero(t, code, words)
	require.Contains(t, words, "joined Autumn as Ada")
	require.Contains(t, words, "the files that you edit for each task")
	_, words, code = p.call(state, "class", "join", links.Join, "--name", "Ada")
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "you have already joined Autumn")
	info, err := os.Stat(filepath.Join(state, "ddsctl", "class", "member.json"))
	require.NoError(t, err)
	if runtime.GOOS != "windows" { // it has no Unix file modes
		require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
	}

	_, words, code = p.call(state, "exercise", "answer", "when-it-dies", "b", "--lab", "sharded-redis", "--no-submit")
	require.Zero(t, code, words)
	require.NotContains(t, words, "Autumn")
	p.kill()
	text, words, code := p.call(state, "class", "submit", "-o", "json")
	require.Equal(t, exit.Failed, code, words)
	require.Contains(t, words, "1 submission is waiting on this disk")
	require.Contains(t, text, `"waiting": 1`)
	p.start()
	text, words, code = p.call(state, "class", "submit")
	require.Zero(t, code, words)
	require.Contains(t, text, "sharded-redis")
	_, words, code = p.call(state, "class", "submit")
	require.Zero(t, code, words)
	require.Contains(t, words, "nothing new to submit")

	folder := t.TempDir()
	text, words, code = p.call(state, "class", "export", "--data", p.data, "--evidence", folder, "-o", "json")
	require.Zero(t, code, words)
	var marks board.Export
	require.NoError(t, json.Unmarshal([]byte(text), &marks))
	require.Len(t, marks.Marks, 1)
	require.Equal(t, 1.0, marks.Marks[0].Points)
	require.Len(t, marks.Submissions[marks.Marks[0].Student], 1)
	evidence, err := os.ReadFile(filepath.Join(folder, "sharded-redis", "when-it-dies", marks.Marks[0].Student+".json"))
	require.NoError(t, err)
	require.Contains(t, string(evidence), `"answer":"b"`)
	text, words, code = p.call(state, "class", "roster", "--data", p.data)
	require.Zero(t, code, words)
	require.Contains(t, text, "Ada")

	// Names are unique within a class, and a new secret invalidates the old one.
	_, words, code = p.call(t.TempDir(), "class", "join", links.Join, "--name", "ada")
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "a student with this name has already joined")
	_, words, code = p.call(state, "class", "roster", "--data", p.data, "--remove", "Ada")
	require.Equal(t, exit.Usage, code)
	require.Contains(t, words, "add --yes to remove the students")
	_, words, code = p.call(state, "class", "roster", "--data", p.data, "--remove", "Ada", "--yes")
	require.Zero(t, code, words)
	_, words, code = p.call(state, "exercise", "answer", "when-it-dies", "a", "--lab", "sharded-redis")
	require.Equal(t, exit.Unmet, code, words)
	_, words, code = p.call(state, "class", "submit")
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "the class does not accept your secret")
}

func TestWhatIsPassedIsHandedInByItselfUnlessTheStudentWillNot(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	p := startClass(t, "--name", "Autumn")
	links, err := host.LoadLinks(p.data)
	require.NoError(t, err)
	state := t.TempDir()
	answer := func(id, key string, flags ...string) string {
		_, words, code := p.call(state, append([]string{"exercise", "answer", id, key, "--lab", "sharded-redis"}, flags...)...)
		require.Zero(t, code, words)
		return words
	}
	marks := func() (all board.Export) {
		text, words, code := p.call(state, "class", "export", "--data", p.data)
		require.Zero(t, code, words)
		require.NoError(t, json.Unmarshal([]byte(text), &all))
		return all
	}
	require.NotContains(t, answer("when-it-dies", "b"), "submitted to", "not in a class yet")
	_, words, code := p.call(state, "class", "join", links.Join, "--name", "Ada")
	require.Zero(t, code, words)

	// A failed try is reported without a word and without evidence. What was passed before is submitted with the next pass.
	_, words, code = p.call(state, "exercise", "answer", "keys-that-move", "b", "--lab", "sharded-redis")
	require.Equal(t, exit.Unmet, code, words)
	require.NotContains(t, words, "Autumn")
	tried := marks().Marks
	require.Len(t, tried, 1)
	require.Equal(t, []any{"keys-that-move", 1, ""}, []any{tried[0].Exercise, tried[0].Attempts, tried[0].Evidence})
	require.Contains(t, answer("keys-that-move", "a"), "submitted to Autumn")
	require.Len(t, marks().Marks, 2, "including the earlier work")
	require.NotEmpty(t, marks().Marks[0].Evidence)
	// The server grades the evidence itself.
	require.Eventually(t, func() bool {
		for _, m := range marks().Marks {
			if m.Judged != class.Confirmed {
				return false
			}
		}
		return true
	}, time.Minute, 100*time.Millisecond)

	// Without the server, the exercise still passes and the submission waits. The next submission sends it as well, and
	// each one counts once.
	p.kill()
	words = answer("keys-that-move", "a")
	require.Contains(t, words, "1 submission is waiting on this disk")
	p.start()
	require.Contains(t, answer("keys-that-move", "a"), "submitted to Autumn")
	all := marks()
	require.Len(t, all.Submissions[all.Marks[0].Student], 4)
	_, words, code = p.call(state, "class", "submit")
	require.Zero(t, code, words)
	require.Contains(t, words, "nothing new to submit")

	// Automatic submission can be turned off for one command or permanently.
	require.NotContains(t, answer("when-it-dies", "b", "--no-submit"), "Autumn")
	_, words, code = p.call(state, "class", "auto", "off")
	require.Zero(t, code, words)
	require.NotContains(t, answer("when-it-dies", "b"), "Autumn")
	all = marks()
	require.Len(t, all.Submissions[all.Marks[0].Student], 4)
	_, words, code = p.call(state, "class", "auto", "on")
	require.Zero(t, code, words)
	require.Contains(t, answer("when-it-dies", "b"), "submitted to Autumn")
	_, _, code = p.call(state, "class", "auto", "perhaps")
	require.Equal(t, exit.Usage, code)
}

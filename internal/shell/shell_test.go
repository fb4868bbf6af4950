package shell

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// TestMain stands in for ddsctl when a line calls it.
func TestMain(m *testing.M) {
	if lab := os.Getenv(workspace.LabVariable); lab == "the-lab" {
		fmt.Println(lab, os.Args[1:])
		os.Exit(len(os.Args) - 2)
	}
	os.Exit(ostest.RunIsolated(m))
}

// bare returns a shell on a machine without programs, for a lab in a cluster, and what it shows.
func bare(t *testing.T) (*Shell, *strings.Builder) {
	t.Setenv("PATH", t.TempDir())
	t.Chdir(t.TempDir())
	shown := new(strings.Builder)
	ws := workspace.New(workspace.Config{Runtime: workspace.RuntimeKubernetes}, console.New(strings.NewReader(""), shown, shown))
	s, err := New(ws, "the-lab")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	return s, shown
}

func TestALineRunsWithoutAnyProgramOfTheHost(t *testing.T) {
	for _, c := range []struct{ line, prints, fails string }{
		{line: `for i in 1 2; do sleep 0.01; echo "$i $(ddsctl list)"; done`, prints: "1 the-lab [list]\n2 the-lab [list]\n"},
		{line: `ddsctl list | { read lab rest; echo $lab; }`, prints: "the-lab\n"},
		{line: `echo a > file; read word < file; echo $word 2>/dev/null`, prints: "a\n"},
		{line: `ddsctl a b c >/dev/null || echo $?`, prints: "2\n"},
		{line: `ddsctl a b >/dev/null && echo passed`, fails: "exit status 1"},
		{line: `sleep soon`, fails: "exit status 1"},
		{line: `echo "open`, fails: "syntax error at 1:6"},
		{line: `jq . | true; echo went on`, fails: "jq is not installed on this machine: check its spelling, or install it"},
		{line: `code=$(curl x); echo went on`, fails: "curl is not installed on this machine, and a lab in a cluster has no tool container: install it"},
	} {
		t.Run(c.line, func(t *testing.T) {
			s, _ := bare(t)
			var printed strings.Builder
			err := s.Run(t.Context(), c.line, &printed)
			if c.fails == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, c.fails)
			}
			require.Equal(t, c.prints, printed.String())
		})
	}
}

func TestASuggestedPathCanBePasted(t *testing.T) {
	s, _ := bare(t)
	for _, name := range []string{"mine", "My Course", "O'Neil & $ons", "[1] (old);#~"} {
		file := filepath.Join(t.TempDir(), name, "note")
		require.NoError(t, os.Mkdir(filepath.Dir(file), 0o700))
		require.NoError(t, s.Run(t.Context(), "echo a > "+quote.Path(file), io.Discard))
		require.FileExists(t, file)
	}
}

func TestAPathCanBeTypedAsTheSystemWritesIt(t *testing.T) {
	s, _ := bare(t)
	path := filepath.Join("..", "Users", "ada", "mine")
	var printed strings.Builder
	require.NoError(t, s.Run(t.Context(), "echo "+path+` a\ b \$c`, &printed))
	require.Equal(t, path+" a b $c\n", printed.String())
}

// interrupt is a console on which the learner presses Ctrl-C when something appears.
type interrupt context.CancelFunc

func (i interrupt) Write(p []byte) (int, error) {
	i()
	return len(p), nil
}

func TestCtrlCStopsALine(t *testing.T) {
	for _, line := range []string{"echo; sleep 1h; echo went on", "echo; while true; do :; done"} {
		s, shown := bare(t)
		ctx, cancel := context.WithCancel(t.Context())
		require.ErrorIs(t, s.Run(ctx, line, interrupt(cancel)), context.Canceled)
		require.Equal(t, "\n", shown.String())
	}
}

func TestCdSaysThatItEndsWithItsLine(t *testing.T) {
	s, shown := bare(t)
	require.NoError(t, os.Mkdir("mine", 0o750))
	require.NoError(t, s.Run(t.Context(), "cd mine && echo > file", io.Discard))
	require.FileExists(t, "mine/file")
	require.Empty(t, shown.String())
	require.NoError(t, s.Run(t.Context(), "cd mine", io.Discard))
	require.Contains(t, shown.String(), "`cd` lasts only until the end of its line")
}

func TestToolsAreNotTakenFromTheSystemFolderOfWindows(t *testing.T) {
	windows, git := t.TempDir(), t.TempDir()
	system := filepath.Join(windows, "System32")
	require.NoError(t, os.Mkdir(system, 0o750))
	for _, path := range []string{system + "/sort", system + "/curl", system + "/notepad", git + "/curl"} {
		if runtime.GOOS == "windows" {
			path += ".exe"
		}
		require.NoError(t, os.WriteFile(path, nil, 0o700))
	}
	t.Setenv("SystemRoot", windows)
	t.Setenv("PATH", system+string(os.PathListSeparator)+git)
	require.Equal(t, []string{"sort"}, Missing("curl x | sort; notepad"))
}

func TestOnlyToolsThatReadTheirInputGetIt(t *testing.T) {
	for line, want := range map[string]bool{
		"curl -s -D - url": false, "curl --data @- url": true, "seq 3": false, "grep x": true,
		"redis-cli -p 22121 get k": false, "redis-cli -p 22121": true, "redis-cli -x set k": true,
	} {
		require.Equal(t, want, readsInput(strings.Fields(line)), line)
	}
}

func TestTheImageDocumentsEveryTool(t *testing.T) {
	readme, err := images.Docs("tools")
	require.NoError(t, err)
	for _, name := range tools {
		require.Regexp(t, `(?m)^\| command \|.* `+name+`[, ]`, readme)
	}
}

func TestLessonsOfTheCatalogueNeedNoProgramOfTheHost(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	calls := 0
	for _, entry := range entries {
		lab, err := workspace.Source{}.Open(t.Context(), entry.Slug)
		require.NoError(t, err)
		if len(lab.Format.Lesson) == 0 {
			continue
		}
		for _, step := range lesson.Of(lab.Guide(), lab.Format) {
			for _, line := range step.Commands {
				_, err := parse(line)
				require.NoError(t, err, "%s: %s", entry.Slug, line)
				for _, name := range Programs(line) {
					calls++
					if !IsTool(name) {
						t.Errorf("%s: %s is not in the tool image: %s", entry.Slug, name, line)
					}
				}
			}
		}
	}
	require.NotZero(t, calls)
}

func TestCurlPrintsNoProgressMeter(t *testing.T) {
	for typed, run := range map[string]string{
		"curl --data {} http://a": "curl --silent --show-error --data {} http://a",
		"curl -is http://a":       "curl -is http://a",
		"curl -q http://a":        "curl -q http://a",
		"echo curl":               "echo curl",
	} {
		require.Equal(t, strings.Fields(run), withoutMeter(strings.Fields(typed)))
	}
}

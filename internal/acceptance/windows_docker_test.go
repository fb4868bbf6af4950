//go:build linux

package acceptance

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// laptop is a Windows installation under Wine. Of ddsctl, it has only files of `make cross`, in a folder with a space.
type laptop struct {
	folder  string // with the programs
	command string // a script for this machine that runs ddsctl.exe
	state   string // the folder that Windows has for XDG_STATE_HOME
}

// newLaptop copies files of `make cross`. ddsctl.exe runs with the given variables, and with no others.
func newLaptop(t *testing.T, variables map[string]string, files ...string) laptop {
	t.Helper()
	wine, err := exec.LookPath("wine")
	require.NoError(t, err)
	home := filepath.Join(os.Getenv("WINE_WORK"), "windows/drive_c/users/student")
	l := laptop{
		folder:  filepath.Join(home, "My Programs", t.Name()),
		command: filepath.Join(t.TempDir(), "ddsctl"),
		state:   filepath.Join(home, "AppData/Local"),
	}
	require.NoError(t, os.MkdirAll(l.folder, 0o700))
	for _, name := range files {
		content, err := os.ReadFile(repository + "dist/cross/" + name)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(l.folder, name), content, 0o700))
	}
	script := []string{scriptStart + "exec env -i NO_COLOR=1 TERM=dumb"}
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		script = append(script, quote.ForSh(name+"="+variables[name]))
	}
	script = append(script, quote.ForSh(wine), quote.ForSh(filepath.Join(l.folder, windowsProgram)), `"$@"`)
	require.NoError(t, os.WriteFile(l.command, []byte(strings.Join(script, " ")+"\n"), 0o700))
	return l
}

// scriptStart passes standard error on through a file, unless it is a terminal. Wine leaves it open in detached
// processes, such as the one that keeps faults, so that a reader of a pipe would wait for them. A terminal
// must pass keys unchanged from the start, because Wine only sets that up after the first prompt.
const scriptStart = `#!/bin/sh
PATH=/usr/bin:/bin
if [ -t 2 ]; then
	stty -icrnl -icanon -echo
else
	messages=$(mktemp "$0.XXXXXX")
	tail --follow --lines=+1 --sleep-interval=0.05 --pid=$$ "$messages" >&2 &
	exec 2>>"$messages"
fi
`

const windowsProgram = "ddsctl-windows-amd64.exe"

func needsWine(t *testing.T) {
	t.Helper()
	if os.Getenv("WINE_WORK") == "" {
		t.Skip("make windows-test")
	}
}

// run runs ddsctl.exe in the folder of the programs, requires an exit code, and returns both outputs.
func (l laptop) run(t *testing.T, code int, args ...string) (stdout, stderr string) {
	t.Helper()
	var messages strings.Builder
	cmd := exec.CommandContext(t.Context(), l.command, args...)
	cmd.Dir = l.folder
	cmd.Stderr = &messages
	out, err := cmd.Output()
	require.Equal(t, code, cmd.ProcessState.ExitCode(), "%v: %v\n%s%s", args, err, out, &messages)
	return string(out), messages.String()
}

func TestOnWindowsEveryLabAndPatternOpens(t *testing.T) {
	needsWine(t)
	l := newLaptop(t, map[string]string{"DOCKER_HOST": noEngineOnWindows}, windowsProgram)
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range entries {
		shown, _ := l.run(t, 0, "lab", "show", entry.Slug)
		require.Contains(t, shown, entry.Title)
	}
	_, advice := l.run(t, 0, "lab", "init", "sharded-redis", `My Course\mine`)
	require.Regexp(t, `ddsctl lab up "(\./)?My Course/mine"`, advice)
	l.run(t, 0, "lab", "lint", "My Course/mine")

	var patterns []struct{ Lab string }
	list, _ := l.run(t, 0, "implement", "-o", "json")
	require.NoError(t, json.Unmarshal([]byte(list), &patterns))
	folders, err := filepath.Glob(repository + "labs/ch*/*/implement")
	require.NoError(t, err)
	require.NotEmpty(t, folders)
	require.Len(t, patterns, len(folders))
	for _, p := range patterns { // it gets as far as the engine
		l.run(t, exit.Unreachable, "implement", p.Lab, `My Work\`+p.Lab)
		require.FileExists(t, filepath.Join(l.folder, "My Work", p.Lab, "main.py"))
	}
	t.Logf("%d labs and %d patterns", len(entries), len(patterns))
}

// TestOnWindowsTheEngineIsDriven runs each script of testdata/windows. They use the lab sharded-redis one at a time.
func TestOnWindowsTheEngineIsDriven(t *testing.T) {
	needsWine(t)
	client := dockerEngine(t)
	l := newLaptop(t, engineOverTLS(t, client.Address()), windowsProgram, "ddsctl-linux-amd64")
	lab, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	scripts, err := filepath.Glob("testdata/windows/*.txtar")
	require.NoError(t, err)
	require.NotEmpty(t, scripts)
	for _, script := range scripts {
		t.Run(strings.TrimSuffix(filepath.Base(script), ".txtar"), func(t *testing.T) {
			t.Cleanup(func() { leftNothing(t, client, lab.Slug) })
			player := newLearner(lab, l.command)
			p := params("")
			p.Files = []string{script}
			maps.Copy(p.Cmds, map[string]func(*testscript.TestScript, bool, []string){
				"lesson": player.lesson, "enter": player.enter, "wrong": player.wrong, "right": player.right,
				"exits": exitsInTheEnd, "classlink": classLink,
			})
			p.Setup = func(env *testscript.Env) error {
				checkout, err := filepath.Abs(repository)
				env.Setenv("CHECKOUT", checkout)
				env.Setenv("PATH", filepath.Dir(l.command)+":"+env.Getenv("PATH"))
				env.Setenv("XDG_STATE_HOME", l.state)
				env.Cd = filepath.Join(env.WorkDir, "My Course")
				if err != nil {
					return err
				}
				return os.MkdirAll(env.Cd, 0o700)
			}
			runScripts(t, p)
		})
	}
}

// classLink is the script command `classlink`: it waits for the class server, and sets LINK to the students' link.
func classLink(ts *testscript.TestScript, _ bool, _ []string) {
	for end := time.Now().Add(longestStep); ts.Exec("ddsctl", "class", "roster") != nil; time.Sleep(time.Second) {
		if time.Now().After(end) {
			ts.Fatalf("the class server does not answer")
		}
	}
	ts.Check(ts.Exec("ddsctl", "class", "link"))
	link := regexp.MustCompile(`https://\S+/join#token=[^\s'"]+`).FindString(ts.ReadFile("stdout"))
	if link == "" {
		ts.Check(fmt.Errorf("no link for students in %q", ts.ReadFile("stdout")))
	}
	ts.Setenv("LINK", link)
}

//go:build unix

package acceptance

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"
)

// standIns enters a stand-in for the project's folder, and replaces the compilation, which would take minutes. The
// prompt counts the commands, and shows the exit code of the last one.
const standIns = `mkdir -p ddsctl/bin && cd ddsctl && cp "$MAKEFILE" . && ln -s "$BUILT" bin/ddsctl &&
	ln -s "$(dirname "$MAKEFILE")/.ci" .
make() { command make --old-file setup-optional-engine --old-file build "$@"; }
PS1='[command $((ended++)) ended with $?] '
`

var commandLine = regexp.MustCompile(`(?m)^(?:    (?:\$ )?|\$ )([a-z]\S* .+)$`)

// commandsBetween returns the command lines of a document between two headings.
func commandsBetween(t *testing.T, document, from, to string) []string {
	content, err := os.ReadFile(repository + document)
	require.NoError(t, err)
	_, text, _ := strings.Cut(sampleBlock.ReplaceAllString(string(content), "$$ $1"), from+"\n")
	text, _, found := strings.Cut(text, "\n"+to+"\n")
	require.True(t, found, "%s has no headings %q and %q", document, from, to)
	var lines []string
	for _, match := range commandLine.FindAllStringSubmatch(pythonBlock.ReplaceAllString(text, ""), -1) {
		lines = append(lines, match[1])
	}
	return lines
}

// TestTheReadmeAndTheFirstLabWorkAsTyped types both into one shell, because each leaves something behind for the other.
// It uses the real name of the lab, and so does not remove one that is running already.
func TestTheReadmeAndTheFirstLabWorkAsTyped(t *testing.T) {
	const lab = "sharded-redis"
	u := newUser(t, "first")
	skipped := map[string]bool{"make test": true} // this test is a part of it
	state, err := u.client.State(t.Context(), lab)
	require.NoError(t, err)
	if state.Empty() {
		t.Cleanup(func() { leftNothing(t, u.client, lab) })
	} else {
		skipped["make lab"], skipped["ddsctl lab up "+lab], skipped["ddsctl lab down "+lab] = true, true, true
	}

	lines := append(commandsBetween(t, "README.md", "# ddsctl", "## If you came for something else"),
		commandsBetween(t, "docs/learning.md", "## Your first lab", "## Choose what to do next")...)
	require.Subset(t, lines, []string{"make lab", "ddsctl dash", "ddsctl learn", "ddsctl lab up " + lab})
	s, typed := newcomersShell(t, u, lab), 0
	ended := func() {
		prompt := fmt.Sprintf(`\[command %d ended with `, typed)
		s.shows(prompt+`\d+\]`, 10*time.Minute) // a lab may first have to build its images
		require.Regexp(t, prompt+`0\]`, ansi.Strip(s.all()))
	}
	ended()
	for _, line := range lines {
		if skipped[line] {
			continue
		}
		t.Log("$", line)
		s.press(line + "\r")
		if line == "ddsctl dash" {
			s.sees(`kill a shard`, `eject dead shards`, `enter try`)
			s.press("q")
		}
		if line == "ddsctl learn" {
			s.sees(lab+` is running`, `next: `+lab, `Enter: continue`)
			s.press("\r")
			s.seesWithin(10*time.Minute, `step \d+ of`, lab+` +All \d+ requests/s succeed`, `Enter: continue`)
			s.press("q\r")
		}
		typed++
		ended()
	}
}

// newHome returns an empty home folder that the engine sees, even if it is the one of `make laptop-test LAPTOP=home`.
func newHome(t *testing.T) string {
	home, err := os.MkdirTemp(os.Getenv("DDSCTL_SHARED_FOLDER"), "home") //nolint:usetesting // it has one parent only
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, os.RemoveAll(home)) })
	return home
}

// newcomersShell starts bash in the project's folder in a new home, without ddsctl on its PATH. A newcomer has only one
// lab, so that lab is the default among those of other tests.
func newcomersShell(t *testing.T, u *user, lab string) *screen {
	home := newHome(t)
	require.NoError(t, writeFile(home+"/.bashrc", standIns))
	makefile, err := filepath.Abs(repository + "Makefile")
	require.NoError(t, err)
	shell := exec.Command("bash", "--rcfile", ".bashrc", "-i")
	shell.Dir = home
	shell.Env = append(os.Environ(), "HOME="+home, "XDG_STATE_HOME=", "XDG_DATA_HOME=", "DDSCTL_LAB="+lab,
		"MAKEFLAGS=", "PATH=/usr/bin:/bin", "TERM=xterm-256color", "LC_ALL=C.UTF-8", "NO_COLOR=1",
		"DOCKER_HOST="+u.client.Address(), "MAKEFILE="+makefile, "BUILT="+u.binary)
	return onTerminal(t, shell, 24, 80)
}

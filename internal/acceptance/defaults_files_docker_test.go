//go:build linux

package acceptance

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

func TestACommandThatRunsTwiceOnAProjectLosesNoFile(t *testing.T) {
	p := newValuedProject(t, projectDown)
	p.createAfresh()
	p.write(map[string]string{"small/compose.yaml": "services: {a: {image: ddsctl/node}}"})
	run := inPipeOf(func(line string) *exec.Cmd {
		line = strings.NewReplacer("NAME", p.name, "small", "./small").Replace(line)
		cmd := p.command(t.Context(), strings.Fields(line)...)
		cmd.Dir = p.folder
		return cmd
	})

	for _, c := range writerCases {
		if !c.needsEngine {
			continue
		}
		t.Run(c.name(), func(t *testing.T) {
			if c.command == "tap" {
				for _, line := range []string{
					"lab up .", "traffic start --lab NAME --target http://web:8000/orders --name readers --rate 10",
				} {
					said, code := run(t, line)
					require.Zero(t, code, said)
				}
			}
			c.runTwice(t, run)
		})
	}
}

func TestTwoExperimentsWhoseSidesDoNotStartKeepAllLogs(t *testing.T) {
	p := newOwnProject(t, "both-logs")
	state := t.TempDir()
	p.env = []string{"XDG_STATE_HOME=" + state}
	exiting := func(script string) map[string]string {
		return map[string]string{"compose.yaml": "name: NAME\nservices: {web: {image: ddsctl/redis, " +
			"entrypoint: [sh, -c, '" + script + "; exit 1'], healthcheck: {test: [CMD, 'false'], interval: 1m}}}"}
	}
	p.write(exiting("echo fails at once"))
	(&valuedProject{ownProject: p}).commitFiles()
	p.write(exiting("sleep 5; echo fails later"))

	logs := map[string]string{}
	for _, fault := range []string{"pause web", "kill web"} {
		_, said, code := p.try("experiment", p.folder, "--before=HEAD", "--fault", fault, "--target=http://web:80/")
		require.Equal(t, exit.Failed, code, said)

		named := regexp.MustCompile(`its log is in (\S+)`).FindAllStringSubmatch(unwrapped(said), -1)
		require.Len(t, named, 2, said)
		logs[named[0][1]], logs[named[1][1]] = "fails at once", "fails later"
	}

	then := time.Now().AddDate(-1, 0, 0)
	require.NoError(t, filepath.WalkDir(state, func(path string, _ fs.DirEntry, _ error) error {
		return os.Chtimes(path, then, then)
	}))
	leftovers, _ := p.run("doctor", "--fix", "--dry-run", "--no-wire", "-o", "json")
	assert.NotContains(t, leftovers, state, "an old record is no leftover")
	old, _ := p.run("doctor", "--prune", "--dry-run", "-o", "json")
	assert.Contains(t, old, "pause-web")
	assert.NotContains(t, old, "kill-web", "it is the latest")

	require.Len(t, logs, 4)
	for file, want := range logs {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.Contains(t, string(text), want)
	}
}

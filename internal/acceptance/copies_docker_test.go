//go:build linux

package acceptance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// markers are the files of databaseProject in a named volume, two anonymous ones and a mounted folder.
const markers = "/named/marker /declared/marker /data/marker /bound/marker"

// overwritingScenario holds only if it finds the user's markers, and then replaces them.
const overwritingScenario = `
version: 1
title: Read and overwrite
lab: .
settle: 1s
phases:
  - name: only
    for: 2s
    steps:
      - run: {node: db, run: [sh, -c, "grep -c mine ` + markers + ` | grep -c :1"], match: "4"}
      - run: {node: db, run: [sh, -c, "echo test | tee ` + markers + `"]}
expect: ["nodes_down == 0"]
`

const redisTraffic = `
version: 1
title: My project
workloads: [{name: users, target: "redis://db:6379", arrival: {rate: 20}}]
`

// newCopiedProject returns a project with traffic, and the folder in which its copies have their files.
func newCopiedProject(t *testing.T, name string) (p *ownProject, temporary string) {
	p, temporary = newOwnProject(t, name), t.TempDir()
	p.env = append(p.env, "TMPDIR="+temporary)
	p.write(map[string]string{"lab.yaml": redisTraffic, "overwrite.yaml": overwritingScenario})
	replaceIn(t, filepath.Join(p.folder, "compose.yaml"), "    command:", "    user: root\n    command:")
	return p, temporary
}

func (p *ownProject) requireNothingTemporary(folder string) {
	p.t.Helper()
	p.requireNoCopy()
	left, err := filepath.Glob(filepath.Join(folder, "ddsctl-tmp-*"))
	require.NoError(p.t, err)
	require.Empty(p.t, left)
}

// copyState returns the project's only private copy, or an empty state.
func (p *ownProject) copyState() (name string, state engine.State) {
	projects, err := p.client.Projects(p.t.Context())
	require.NoError(p.t, err)
	for name, state := range projects {
		if strings.HasPrefix(name, p.name+"-tmp-") {
			return name, state
		}
	}
	return "", state
}

func (p *ownProject) copysClient() (client engine.Container) {
	_, state := p.copyState()
	for _, c := range state.Containers {
		if c.Helper() == engine.HelperClient {
			client = c
		}
	}
	return client
}

func TestATestOfAProjectThatIsNotRunningGetsACopyOfItsData(t *testing.T) {
	p, temporary := newCopiedProject(t, "copied")
	scenario := filepath.Join(p.folder, "overwrite.yaml")
	_, _, code := p.try("scenario", "run", scenario)
	require.Equal(t, 4, code, "there is no data yet")
	require.True(t, p.state().Empty())

	p.run("lab", "up", p.folder, "--no-traffic")
	p.note()
	p.inNode("db", "echo mine | tee "+markers)
	p.stopContainers()
	before := p.lives()
	p.run("scenario", "run", scenario)
	require.Equal(t, before, p.lives(), "a stopped project stays stopped")

	p.run("lab", "down", p.name)
	p.run("scenario", "run", scenario)
	out, _ := p.run("explore", p.folder, "--only", "kill db", "--hold", "2s")
	require.Contains(t, out, "ddsctl fault inject kill "+p.name+" db", "the result is about the original")
	p.requireNothingTemporary(temporary)

	p.run("lab", "up", p.folder, "--no-traffic")
	require.Equal(t, "mine\nmine\nmine\nmine", p.inNode("db", "cat "+markers))
	require.Equal(t, "0", p.inNode("db", "redis-cli dbsize"), "the traffic of the tests has stored nothing")

	p.run("scenario", "run", scenario)
	require.Equal(t, "test", p.inNode("db", "cat /named/marker"), "a running project is used in place")
	require.Equal(t, "0", p.inNode("db", "redis-cli dbsize"), "its workload has not started")
}

func TestACopyThatIsKeptAnswersToTheNameOfItsProject(t *testing.T) {
	p, temporary := newCopiedProject(t, "kept-copy")
	scenario := filepath.Join(p.folder, "overwrite.yaml")
	p.try("scenario", "run", scenario, "--keep")
	first, _ := p.copyState()

	p.try("scenario", "run", scenario, "--keep")
	out, _ := p.run("lab", "exec", p.name, "db", "hostname")
	name, state := p.copyState()
	require.Equal(t, first, name)
	require.Contains(t, dockerOutput(t, "inspect", "--format", "{{.Name}}", strings.TrimSpace(out)), name)
	require.NotEmpty(t, state.Volumes)
	require.NoFileExists(t, filepath.Join(p.folder, "bound", "marker"))

	_, said := p.run("doctor", "--fix", "--dry-run", p.name)
	require.Contains(t, said, "nothing to clean up")
	p.run("lab", "down", p.name)
	p.requireNothingTemporary(temporary)
}

// startAndKill runs a long test until its copy sends traffic, and kills it after a while.
func (p *ownProject) startAndKill(meanwhile func()) {
	p.write(map[string]string{"long.yaml": "version: 1\ntitle: Long\nlab: .\nphases: [{name: only, for: 10m}]"})
	cmd := p.command(p.t.Context(), "scenario", "run", filepath.Join(p.folder, "long.yaml"))
	cmd.Stderr = os.Stderr
	require.NoError(p.t, cmd.Start())
	require.Eventually(p.t, func() bool { return p.copysClient().Running() }, 3*time.Minute, 200*time.Millisecond)

	meanwhile()
	require.NoError(p.t, cmd.Process.Kill())
	require.Error(p.t, cmd.Wait())
}

func TestTheCopyOfAKilledCommandStopsItsTrafficAndIsRemoved(t *testing.T) {
	p, temporary := newCopiedProject(t, "orphan")
	p.startAndKill(func() {
		hasEnded := func() bool { return !p.copysClient().Running() }
		require.Never(t, hasEnded, time.Minute, time.Second, "its owner is still there")
		_, said := p.run("doctor", "--fix", "--dry-run", p.name)
		require.Contains(t, said, "nothing to clean up")
	})
	hasExited := func() bool { return p.copysClient().Phase == engine.PhaseExited }
	require.Eventually(t, hasExited, 3*time.Minute, time.Second)

	out, _ := p.run("doctor", "--fix", "--yes", p.name)
	require.Contains(t, out, "the command that started this private copy has ended")
	p.requireNothingTemporary(temporary)

	p.startAndKill(func() {})
	p.try("scenario", "run", filepath.Join(p.folder, "overwrite.yaml"))
	p.requireNothingTemporary(temporary)
}

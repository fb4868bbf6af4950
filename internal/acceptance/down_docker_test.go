//go:build linux

package acceptance

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// newLedger returns a project that keeps orders in the volume "data". Its folder has the project's name.
func newLedger(t *testing.T, name string) *ownProject {
	p := &ownProject{user: newUser(t, name), volumes: map[string]bool{}}
	p.env = []string{"XDG_STATE_HOME=" + t.TempDir()}
	p.folder = filepath.Join(t.TempDir(), p.name)
	require.NoError(t, os.CopyFS(p.folder, os.DirFS("testdata/removal")))
	replaceIn(t, filepath.Join(p.folder, "compose.yaml"), "name: ledger", "name: "+p.name)
	t.Cleanup(p.remove)

	return p
}

// start starts the project under its current name, without traffic.
func (p *ownProject) start() { p.run("lab", "up", p.folder, "--name", p.name, "--no-traffic") }

// tryIn runs ddsctl without a terminal in a folder, and returns its output and its exit code.
func (p *ownProject) tryIn(folder string, args ...string) (string, int) {
	cmd := p.command(p.t.Context(), args...)
	cmd.Dir = folder
	out, _ := cmd.CombinedOutput()
	return string(out), cmd.ProcessState.ExitCode()
}

func TestLabDownKeepsAUsersOrdersIfItCannotAsk(t *testing.T) {
	p := newLedger(t, "ledger")
	p.start()
	p.inNode("db", "echo first >/data/orders")
	advice := "`ddsctl lab down " + p.name + " --volumes` deletes them"

	piped := exec.CommandContext(t.Context(), "sh", "-c", `"$0" lab down "$1" 2>&1 | tail`, p.binary, p.name)
	piped.Env = p.command(t.Context()).Env
	s := onTerminal(t, piped, 24, 200)
	s.waitFor(advice)
	require.Zero(t, s.end())
	require.Empty(t, p.state().Containers)
	require.Empty(t, p.state().Networks)

	p.run("doctor", "--fix", "--yes", "--no-wire", p.name)
	p.start()
	var words string
	for range 2 {
		_, words = p.run("lab", "down", p.name)
		require.Contains(t, words, advice)
	}

	p.start()
	require.Equal(t, "first", p.inNode("db", "cat /data/orders"))
	p.follow(words, "ddsctl lab down")
	require.True(t, p.state().Empty())
}

func TestLabDownRemovesNoLabThatItHasNotNamed(t *testing.T) {
	p := newLedger(t, "unnamed")
	original := p.name
	p.name += "-demo"
	p.start()
	before := p.lives()

	words, code := p.tryIn(p.folder, "lab", "down", original, "--volumes")
	require.Equal(t, exit.Usage, code, words)
	require.Equal(t, before, p.lives())

	p.follow(words, "ddsctl lab down")
	require.Empty(t, p.state().Containers)
	require.Len(t, p.existing([]string{p.name + "_data"}), 1)
}

func TestVolumesFromAProjectsTimeAsATeachingLabStay(t *testing.T) {
	p := newLedger(t, "outgrown")
	format := filepath.Join(p.folder, "lab.yaml")
	replaceIn(t, format, "title:", "disposable: true\ntitle:")
	for _, args := range [][]string{{}, {"--keep-volumes"}} {
		p.start()
		p.run(append([]string{"lab", "down", p.name}, args...)...)
		require.Equal(t, len(args) == 0, p.state().Empty())
	}
	p.run("lab", "down", p.name)
	require.True(t, p.state().Empty())

	p.start()
	replaceIn(t, format, "disposable: true", "disposable: false")
	p.run("lab", "apply", p.name)
	for range 2 {
		p.run("lab", "down", p.name)
		require.Len(t, p.existing([]string{p.name + "_data"}), 1)
	}

	p.run("lab", "down", p.name, "--volumes")
	require.True(t, p.state().Empty())
}

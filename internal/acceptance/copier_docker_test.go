//go:build linux

package acceptance

import (
	"bufio"
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// dataKeeper is an ordinary user with a project of testdata/copier in Git. Root could read every file, and give it any
// owner, so its tests run ddsctl as nobody.
type dataKeeper struct {
	engineer
}

func newDataKeeper(t *testing.T, name, project string, images ...string) dataKeeper {
	ostest.NeedsRoot(t, "run ddsctl as another user")
	home, err := os.MkdirTemp("", "ddsctl-keeper-*") //nolint:usetesting // another user has to reach it
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(home) })

	k := dataKeeper{engineer{newUser(t, name), filepath.Join(home, "shop"), filepath.Join(home, "tmp")}}
	for _, image := range images {
		store := supply.New(k.client, supply.Options{Address: k.client.Address()})
		_, err := store.Ensure(t.Context(), []supply.Request{{Ref: image}}, nil)
		require.NoError(t, err)
	}

	text, err := os.ReadFile("testdata/copier/" + project + ".txtar")
	require.NoError(t, err)
	require.NoError(t, txtar.Write(txtar.Parse([]byte(strings.Replace(string(text), "NAME", k.name, 1))), k.dir))
	require.NoError(t, os.Mkdir(k.temp, 0o700))
	k.git("init", "--quiet")
	k.commit("README.md", "A shop\n")
	k.becomeNobody(home)

	t.Cleanup(func() { _ = k.command(context.Background(), "lab", "down", k.name, "--volumes").Run() })
	return k
}

// becomeNobody makes all later commands run as the user "nobody", with a home folder and in the engine's group.
func (k dataKeeper) becomeNobody(home string) {
	socket, err := os.Stat(strings.TrimPrefix(k.client.Address(), "unix://"))
	require.NoError(k.t, err)
	require.NoError(k.t, os.Chmod(filepath.Dir(k.binary), 0o755))

	script := fmt.Sprintf("#!/bin/sh\ncd / && exec setpriv --reuid=%d --regid=%[1]d --groups=%d %s \"$@\"\n",
		nobody, socket.Sys().(*syscall.Stat_t).Gid, quote.Word(k.binary))
	k.binary = filepath.Join(k.t.TempDir(), "ddsctl")
	require.NoError(k.t, os.WriteFile(k.binary, []byte(script), 0o700))

	k.env = []string{"HOME=" + home, "TMPDIR=" + k.temp}
	for _, kind := range []string{"RUNTIME_DIR", "STATE_HOME", "CACHE_HOME", "CONFIG_HOME", "DATA_HOME"} {
		k.env = append(k.env, "XDG_"+kind+"="+home)
	}
	require.NoError(k.t, filepath.WalkDir(home, func(path string, _ fs.DirEntry, _ error) error {
		return os.Lchown(path, nobody, nobody)
	}))
}

// store runs a function of store.py in the project itself, and then removes the project's containers.
func (k dataKeeper) store(function string) {
	k.run("lab", "up", k.dir, "--trust")
	k.run("lab", "exec", k.name, "store", "python3", "/store.py", function)
	k.run("lab", "down", k.name)
}

func (k dataKeeper) scenario() []string {
	return []string{"scenario", "run", filepath.Join(k.dir, "check.yaml"), "--trust"}
}

// copyWith returns the state of a project of the user's sandboxes for which has returns true, if there is one.
func (e engineer) copyWith(has func(engine.State) bool) (found engine.State, ok bool) {
	projects, _ := e.client.Projects(e.t.Context())
	boxes, _ := filepath.Glob(filepath.Join(e.temp, "ddsctl-tmp-*"))
	for name, state := range projects {
		for _, box := range boxes {
			if strings.HasSuffix(name, strings.TrimPrefix(filepath.Base(box), "ddsctl")) && has(state) {
				return state, true
			}
		}
	}
	return found, false
}

// roundResult matches what an experiment says after a round, also if the machine was too busy for it to count.
var roundResult = regexp.MustCompile(`a round takes|not counted|no result: ` + hostload.Mark)

func TestAnOrdinaryUsersExperimentStartsWithTheDatabaseInAMountedFolder(t *testing.T) {
	k := newDataKeeper(t, "db-folder", "database", "ddsctl/mariadb", "ddsctl/python")
	data := filepath.Join(k.dir, "data")
	require.NoError(t, os.Mkdir(data, 0o700))
	dockerOutput(t, "run", "--rm", "--user=0", "--entrypoint=chown", "--volume="+data+":/data", "ddsctl/mariadb",
		"mysql:", "/data")
	k.env = append(k.env, "CHECK=CREATE TABLE IF NOT EXISTS orders (id INT)")
	k.run("lab", "up", k.dir)
	k.run("lab", "down", k.name)
	k.env = k.env[:len(k.env)-1]
	replaceIn(t, filepath.Join(k.dir, "compose.yaml"), "VERSION: one", "VERSION: two")
	before := k.possessions()

	cmd := k.command(t.Context(), "experiment", k.dir, "--before=HEAD", "--fault=pause db", "--target=http://web:8080/")
	stderr, err := cmd.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())

	// Both sides have been started, measured and removed once the first round has a result.
	var said strings.Builder
	isInterrupted := false
	for lines := bufio.NewScanner(stderr); lines.Scan(); {
		said.WriteString(lines.Text() + "\n")
		if !isInterrupted && roundResult.MatchString(lines.Text()) {
			isInterrupted = true
			require.NoError(t, cmd.Process.Signal(os.Interrupt))
		}
	}
	require.Error(t, cmd.Wait())
	t.Log(said.String())

	require.True(t, isInterrupted, "no round had a result")
	require.NotContains(t, said.String(), "the copy lacks")
	k.requireUntouched(before)
}

func TestACopyOfAFolderOrAVolumeKeepsItsFilesAsTheyAre(t *testing.T) {
	k := newDataKeeper(t, "as-they-are", "store", "ddsctl/python")
	k.store("fill")

	_, said := k.run(k.scenario()...)
	t.Log(said)

	for _, original := range []string{"./mine", "./theirs", "volume " + k.name + "_volume"} {
		require.Regexp(t, "copy of "+original+" +20 MB", said)
	}
	require.Equal(t, 3, strings.Count(said, "note: the copy lacks sockets"))
	require.NotContains(t, said, "changed while")
	k.requireNothingLeft()
}

func (k dataKeeper) requireNothingLeft() {
	k.t.Helper()
	k.requireNoCopy()
	left, err := filepath.Glob(filepath.Join(k.temp, "ddsctl-tmp-*"))
	require.NoError(k.t, err)
	require.Empty(k.t, left)
}

func TestACopyThatDoesNotFitIsRefusedWithItsSizeAndANextStep(t *testing.T) {
	k := newDataKeeper(t, "no-room", "store", "ddsctl/python")
	k.store("fill")

	// The user measures their own folder, and root the other one.
	for folder, size := range map[string]string{"mine": "10m", "theirs": "30m"} {
		require.NoError(t, syscall.Mount("tmpfs", k.temp, "tmpfs", 0, "mode=1777,size="+size))
		_, said, code := k.try(k.scenario()...)
		left, _ := filepath.Glob(filepath.Join(k.temp, "ddsctl-tmp-*"))
		require.NoError(t, syscall.Unmount(k.temp, syscall.MNT_DETACH))
		t.Log(said)

		require.Equal(t, exit.Failed, code)
		require.Regexp(t, `/`+folder+` to \S+: the copy needs 20 MB, but the free space is 1\d MB`, unwrapped(said))
		require.Contains(t, said, "set TMPDIR")
		require.Empty(t, left)
	}
	k.requireNothingLeft()
}

func TestTheCopierOfAKilledCommandIsRemovedWithItsCopy(t *testing.T) {
	k := newDataKeeper(t, "killed-copier", "store", "ddsctl/python")
	k.store("many")
	cmd := k.command(t.Context(), k.scenario()...)
	require.NoError(t, cmd.Start())

	var copier string // paused, so that it is still at work when the next command starts
	require.Eventually(t, func() bool {
		_, isPaused := k.copyWith(func(state engine.State) bool {
			if len(state.Containers) == 0 || state.Containers[0].Volumes["/to"] == "" {
				return false
			}
			copier = state.Containers[0].ID
			return k.client.PauseContainer(t.Context(), copier) == nil
		})
		return isPaused
	}, 3*time.Minute, 50*time.Millisecond)
	t.Cleanup(func() { _ = k.client.RemoveContainer(context.Background(), copier) })
	require.NoError(t, cmd.Process.Kill())
	require.Error(t, cmd.Wait())

	_, said, _ := k.try(k.scenario()...)
	t.Log(said)
	require.Contains(t, said, "which an interrupted command had left")
	require.NotContains(t, said, "warning")
	require.Error(t, exec.CommandContext(t.Context(), "docker", "inspect", copier).Run())
	k.requireNothingLeft()
}

func TestAnExperimentKeepsItsVerdictIfANetworkCannotBeRemoved(t *testing.T) {
	e := engineerWith(t, "stuck-network", "change-docstring")
	e.commitChanged()
	var said strings.Builder
	cmd := e.command(t.Context(), "experiment", e.dir, "--before=base", "--fault=stop db --for 1s", "--should=not-harm")
	cmd.Stdout, cmd.Stderr = &said, &said
	require.NoError(t, cmd.Start())

	var copied engine.State
	require.Eventually(t, func() (ok bool) {
		copied, ok = e.copyWith(func(state engine.State) bool { return len(state.Networks) > 0 })
		return ok
	}, 5*time.Minute, 200*time.Millisecond)
	network := copied.Networks[0].Name
	guest := dockerOutput(t, "run", "--detach", "--network="+network, "--entrypoint=sleep", "ddsctl/python", "1000")
	t.Cleanup(func() { _ = e.client.RemoveContainer(context.Background(), guest) })

	err := cmd.Wait()
	t.Log(said.String())
	dockerOutput(t, "rm", "--force", guest)
	e.run("doctor", "--fix", "--yes", copied.Networks[0].Project)

	require.NoError(t, err)
	require.Contains(t, said.String(), "No harm over")
	require.Contains(t, said.String(), "warning: a network of the private copy stays")
	e.requireNoCopy()
}

//go:build linux

package acceptance

import (
	"bufio"
	"context"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// newAddressedProject returns testdata/addressed, whose pages only succeed if web reaches db in four ways.
func newAddressedProject(t *testing.T, name string) *ownProject {
	p := newOwnProject(t, name)
	p.run("image", "build", "python")
	p.write(textsBelow(t, "testdata/addressed"))
	require.NoError(t, os.Chmod(filepath.Join(p.folder, "app", "web.py"), 0o644))
	require.NoError(t, os.Chmod(filepath.Join(p.folder, "app", "db.conf"), 0o644))
	t.Cleanup(func() { _ = p.command(context.Background(), "lab", "down", p.name, "--volumes").Run() })
	return p
}

func TestACopyHasItsFixedAddressesAndContainerNamesBesideItsOriginal(t *testing.T) {
	p := newAddressedProject(t, "addressed")
	replaceIn(t, filepath.Join(p.folder, "app", "db.conf"), "10.213.47.10", "db") // files never get new addresses
	p.takeSubnet()

	_, words := p.run("scenario", "run", filepath.Join(p.folder, "calm.yaml"))
	require.Regexp(t, `the copy uses the subnet 10\.\d+\.\d+\.0/24 in place of 10\.213\.47\.0/24`, words)

	(&valuedProject{ownProject: p}).commitFiles()
	replaceIn(t, filepath.Join(p.folder, "compose.yaml"), "REVISION: old", "REVISION: new")
	require.NotContains(t, p.startExperiment(), "take turns")
}

// startExperiment runs an experiment until it measures the working tree, and returns its progress. It only begins to
// measure after both sides have started, and have answered their users.
func (p *ownProject) startExperiment() string {
	t := p.t
	cmd := p.command(t.Context(), "experiment", p.folder, "--before=HEAD", "--fault=pause db",
		"--target=http://web:8080/")
	progress, err := cmd.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	var said strings.Builder
	lines, measured := bufio.NewScanner(io.TeeReader(progress, &said)), false
	for !measured && lines.Scan() {
		measured = regexp.MustCompile(`round 1, working tree +(without the fault,|.* failed)`).MatchString(lines.Text())
	}

	_ = cmd.Process.Signal(os.Interrupt) // it may have ended
	_, _ = io.Copy(io.Discard, progress)
	_ = cmd.Wait()
	require.True(t, measured, said.String())
	return said.String()
}

func TestACopyOnlyRestartsWhileACommandUsesIt(t *testing.T) {
	p := newAddressedProject(t, "restarting")
	p.run("scenario", "run", filepath.Join(p.folder, "crash.yaml"), "--keep")

	nodes := strings.Fields(dockerOutput(t, "ps", "--quiet", "--filter", "name="+p.name+"-tmp-.*-(web|db)-1"))
	require.Len(t, nodes, 2)
	for _, id := range nodes {
		require.Equal(t, "no", dockerOutput(t, "inspect", "--format", "{{.HostConfig.RestartPolicy.Name}}", id))
		require.NotContains(t, dockerOutput(t, "inspect", "--format", "{{.Config.Labels}}", id), "traefik.http")
	}

	p.run("scenario", "run", filepath.Join(p.folder, "crash.yaml"), "--keep") // on the copy that was kept
}

func TestACopyDoesNotReachTheHostThroughASocketInAMountedFolder(t *testing.T) {
	p := newAddressedProject(t, "socket")
	folder, err := os.MkdirTemp("", "s") //nolint:usetesting // the path of a socket must be short
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(folder) })
	listener, err := new(net.ListenConfig).Listen(t.Context(), "unix", filepath.Join(folder, "orders"))
	require.NoError(t, err)
	require.NoError(t, os.Chmod(folder, 0o755))
	require.NoError(t, os.Chmod(filepath.Join(folder, "orders"), 0o666))

	var statements atomic.Int64
	accepted := make(chan struct{})
	go func() {
		defer close(accepted)
		for connection, err := listener.Accept(); err == nil; connection, err = listener.Accept() {
			statements.Add(1)
			_ = connection.Close()
		}
	}()
	t.Cleanup(func() {
		_ = listener.Close()
		<-accepted
	})

	const app = `"./app:/app:ro"`
	replaceIn(t, filepath.Join(p.folder, "compose.yaml"), app, app+`, "`+folder+`:/cloudsql:ro"`)
	scenario := []string{"scenario", "run", filepath.Join(p.folder, "calm.yaml"), "--trust"}
	_, words, code := p.try(scenario...)
	require.Equal(t, exit.Failed, code)
	require.Contains(t, words, "which contains the socket or named pipe "+filepath.Join(folder, "orders"))
	require.Zero(t, statements.Load())

	p.run(append(scenario, "--allow-host", "all")...)
	require.Positive(t, statements.Load(), "the socket must work, or its silence would prove nothing")
}

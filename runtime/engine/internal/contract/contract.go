// Package contract tests the behaviour that every container engine must have. Package docker and package fake pass the
// same tests, so what a test shows with the fake is also true for Docker.
//
//	contract.Run(t, contract.Harness{New: func(t *testing.T) contract.Engine { return fake.New(fake.Options{}) }, Image: "debian:trixie-slim"})
package contract

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Engine has all methods of a container engine. Only these tests need all of them; other packages declare the methods
// that they use.
type Engine interface {
	Looker
	Changer
	Process
	Pictures
}

// Looker lists objects and reads their state.
type Looker interface {
	State(ctx context.Context, project string) (engine.State, error)
	Projects(ctx context.Context) (map[string]engine.State, error)
	Others(ctx context.Context) (map[string]engine.State, error)
	Made(ctx context.Context, id string) (types.ServiceConfig, error)
	Claims(ctx context.Context, names engine.Names) ([]engine.Claim, error)
	InspectContainer(ctx context.Context, id string) (engine.Container, error)
	Detail(ctx context.Context, id string) (engine.Detail, error)
	Life(ctx context.Context, id string) (engine.Life, error)
	Events(ctx context.Context, project string) (<-chan engine.Event, <-chan error)
}

// Changer creates, changes and removes objects.
type Changer interface {
	CreateNetwork(ctx context.Context, spec engine.NetworkSpec) (engine.Network, error)
	RemoveNetwork(ctx context.Context, id string) error
	CreateVolume(ctx context.Context, spec engine.VolumeSpec) (engine.Volume, error)
	RemoveVolume(ctx context.Context, name string) error
	CreateContainer(ctx context.Context, spec engine.ContainerSpec) (string, error)
	StartContainer(ctx context.Context, id string) error
	StopContainer(ctx context.Context, id string, grace *time.Duration) error
	RestartContainer(ctx context.Context, id string, grace *time.Duration) error
	KillContainer(ctx context.Context, id, signal string) error
	PauseContainer(ctx context.Context, id string) error
	UnpauseContainer(ctx context.Context, id string) error
	UpdateContainer(ctx context.Context, id string, r engine.Resources) error
	RemoveContainer(ctx context.Context, id string) error
	ConnectNetwork(ctx context.Context, id string, a engine.Attachment) error
	DisconnectNetwork(ctx context.Context, id, network string) error
}

// Process runs commands in containers and reads their output.
type Process interface {
	WaitContainer(ctx context.Context, id string) (int, error)
	Exec(ctx context.Context, id string, spec engine.ExecSpec) (int, error)
	OpenExec(ctx context.Context, id string, command []string) (io.ReadWriteCloser, error)
	Logs(ctx context.Context, id string, spec engine.LogSpec, stdout, stderr io.Writer) error
	CopyTo(ctx context.Context, id string, files []engine.File) error
	ReadFile(ctx context.Context, id, name string) ([]byte, error)
}

// Pictures manages images.
type Pictures interface {
	Image(ctx context.Context, ref string) (engine.Image, error)
	Images(ctx context.Context, label string) ([]engine.Image, error)
	TagImage(ctx context.Context, source, target string) error
	RemoveImage(ctx context.Context, ref string) error
	BuildImage(ctx context.Context, spec engine.BuildSpec, progress func(engine.ImageProgress)) (string, error)
	ImportImage(ctx context.Context, ref string, layer io.Reader, changes []string) (string, error)
}

// Harness describes the engine to test.
type Harness struct {
	New func(t *testing.T) Engine
	// Without lists the names of tests to skip, because the engine lacks a feature.
	Without []string
	// Image must contain a shell (`sh -c`) with echo, cat, sleep, exit, test and getent, and a program called sleep.
	Image string
}

// Run tests an engine.
func Run(t *testing.T, h Harness) {
	without := map[string]bool{}
	for _, name := range h.Without {
		without[name] = true
	}
	for _, c := range []struct {
		name string
		test func(t *testing.T, w *world)
	}{
		{"events of a container's life", life},
		{"an error for a missing container", notFound},
		{"names are unique", conflicts},
		{"objects in use are not removed", inUse},
		{"kill, pause and restart", killPauseRestart},
		{"stop and remove a container in any state", anyState},
		{"a container that exits by itself", exitByItself},
		{"change the limits of a running container", limits},
		{"labels are unchanged", labels},
		{"objects of other tools", foreign},
		{"own containers in another tool's project", beside},
		{"exit code and output of commands", exec},
		{"a two-way stream to a command", openExec},
		{"a cancelled context ends every call", contexts},
		{"select logs by line count, stream and time", logs},
		{"follow logs until the container exits", followLogs},
		{"files exist when a container starts", files},
		{"a file inside a mount", fileInMount},
		{"a mounted folder has this machine's files", mountedFolder},
		{"network addresses and aliases", networks},
		{"an error for a port in use", ports},
		{"volumes outlive containers", volumes},
		{"anonymous volumes can outlive containers", anonymousVolumes},
		{"image names and labels", imageNames},
		{"build an image from a folder", buildImage},
	} {
		if without[c.name] {
			delete(without, c.name)
			continue
		}
		t.Run(c.name, func(t *testing.T) { c.test(t, newWorld(t, h)) })
	}
	require.Empty(t, without, "no tests have these names")
}

// world is one project in the engine. The test removes it at the end and fails if anything is left.
type world struct {
	Engine
	t       *testing.T
	project string
	image   string
}

var counter atomic.Int64 // names must differ between tests of one process

func newWorld(t *testing.T, h Harness) *world {
	w := &world{Engine: h.New(t), t: t, image: h.Image, project: fmt.Sprintf("ddsctl-contract-%d-%d", os.Getpid(), counter.Add(1))}
	t.Cleanup(w.clear)
	return w
}

func (w *world) clear() {
	ctx := context.Background()
	state, err := w.State(ctx, w.project)
	require.NoError(w.t, err)
	// Containers that share another one's network namespace come first: Podman does not remove a container while others
	// depend on it.
	slices.SortStableFunc(state.Containers, func(a, b engine.Container) int { return strings.Compare(b.NetworkOf, a.NetworkOf) })
	for _, c := range state.Containers {
		require.NoError(w.t, w.RemoveContainer(ctx, c.ID))
	}
	for _, n := range state.Networks {
		require.NoError(w.t, w.RemoveNetwork(ctx, n.ID))
	}
	for _, v := range state.Volumes {
		require.NoError(w.t, w.RemoveVolume(ctx, v.Name))
	}
	state, err = w.State(ctx, w.project)
	require.NoError(w.t, err)
	require.True(w.t, state.Empty(), "%+v", state)
}

func (w *world) labels(more map[string]string) map[string]string {
	labels := map[string]string{engine.LabelProject: w.project, engine.LabelLab: "contract"}
	maps.Copy(labels, more)
	return labels
}

// spec returns a container whose first process is a shell script.
func (w *world) spec(service, script string, change ...func(*engine.ContainerSpec)) engine.ContainerSpec {
	s := engine.ContainerSpec{Name: w.project + "-" + service + "-1", Project: w.project, Number: 1}
	s.Service.Name, s.Service.Image, s.Service.Command = service, w.image, types.ShellCommand{"sh", "-c", script}
	s.Labels = w.labels(map[string]string{engine.LabelService: service, engine.LabelNumber: "1", engine.LabelConfigHash: "hash-" + service})
	for _, f := range change {
		f(&s)
	}
	return s
}

func (w *world) create(service, script string, change ...func(*engine.ContainerSpec)) string {
	w.t.Helper()
	id, err := w.CreateContainer(w.t.Context(), w.spec(service, script, change...))
	require.NoError(w.t, err)
	return id
}

func (w *world) start(service, script string, change ...func(*engine.ContainerSpec)) string {
	w.t.Helper()
	id := w.create(service, script, change...)
	require.NoError(w.t, w.StartContainer(w.t.Context(), id))
	return id
}

func (w *world) inspect(id string) engine.Container {
	w.t.Helper()
	c, err := w.InspectContainer(w.t.Context(), id)
	require.NoError(w.t, err)
	return c
}

func (w *world) network(key string) engine.Network {
	w.t.Helper()
	n, err := w.CreateNetwork(w.t.Context(), engine.NetworkSpec{Name: w.project + "_" + key, Labels: w.labels(map[string]string{engine.LabelNetwork: key})})
	require.NoError(w.t, err)
	return n
}

func (w *world) run(id string, command ...string) (code int, stdout, stderr string) {
	w.t.Helper()
	var out, errs bytes.Buffer
	code, err := w.Exec(w.t.Context(), id, engine.ExecSpec{Command: command, Stdout: &out, Stderr: &errs})
	require.NoError(w.t, err)
	return code, out.String(), errs.String()
}

// eventually repeats a check until it passes, because engines report some changes slightly late.
func (w *world) eventually(what string, holds func() bool) {
	w.t.Helper()
	for deadline := time.Now().Add(20 * time.Second); !holds(); <-time.After(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			require.FailNow(w.t, "timeout: "+what)
		}
	}
}

var none = time.Duration(0)

// forever is a script that runs until it is killed.
const forever = "exec sleep infinity"

func itoa(n int) string { return strconv.Itoa(n) }

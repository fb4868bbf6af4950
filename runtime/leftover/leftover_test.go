package leftover_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/leftover"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// ground is an in-memory engine and folders, with leftovers planted in them.
type ground struct {
	*fake.Engine
	t     *testing.T
	place leftover.Place
}

func newGround(t *testing.T) *ground {
	e := fake.New(fake.Options{})
	t.Cleanup(func() { require.NoError(t, e.Close()) })
	locks := t.TempDir()
	later := func() time.Time { return time.Now().Add(2 * time.Hour) }
	return &ground{Engine: e, t: t, place: leftover.Place{Engine: e, LockDir: locks, Life: lifecycle.New(e, lifecycle.Options{LockDir: locks}), Now: later}}
}

func labels(project string, more ...string) map[string]string {
	l := map[string]string{engine.LabelProject: project, engine.LabelLab: project, engine.LabelSource: "catalogue"}
	for i := 0; i < len(more); i += 2 {
		l[more[i]] = more[i+1]
	}
	return l
}

func (g *ground) container(project, service string, phase engine.Phase, labels map[string]string) {
	name := project + "-" + service + "-1"
	g.PutContainer(engine.Container{ID: name, Name: name, Project: project, Service: service, Number: 1, Phase: phase, Created: time.Now(), Labels: labels,
		Addresses: nil})
}

func (g *ground) node(project, service string, phase engine.Phase) {
	g.container(project, service, phase, labels(project, engine.LabelService, service))
}

func (g *ground) wire(project string, phase engine.Phase) {
	g.container(project, "ddsctl-wire", phase, labels(project, engine.LabelService, "ddsctl-wire", engine.LabelHelper, engine.HelperWire))
}

func (g *ground) network(project string, labels map[string]string) {
	g.PutNetwork(engine.Network{ID: project + "_default", Name: project + "_default", Key: "default", Project: project, Labels: labels})
}

func (g *ground) volume(project, key string) {
	g.PutVolume(engine.Volume{Name: project + "_" + key, Key: key, Project: project,
		Labels: labels(project, engine.LabelVolume, key)})
}

// interrupt leaves a project's lock in the state in which a process leaves it that is killed while changing the
// project.
func (g *ground) interrupt(project string) {
	held, err := lock.Acquire(g.t.Context(), g.place.LockDir, " "+project, nil)
	require.NoError(g.t, err)
	require.NoError(g.t, held.Abandon())
}

// names returns the names of all objects in the engine, whoever created them.
func (g *ground) names(projects ...string) (names []string) {
	for _, project := range projects {
		state, err := g.State(g.t.Context(), project)
		require.NoError(g.t, err)
		for _, c := range state.Containers {
			names = append(names, c.Name)
		}
		for _, n := range state.Networks {
			names = append(names, n.Name)
		}
		for _, v := range state.Volumes {
			names = append(names, v.Name)
		}
	}
	return names
}

func TestAUsersDataIsNoLeftover(t *testing.T) {
	g := newGround(t)
	for _, project := range []string{"rebooted", "kept", "shared"} {
		own := labels(project, engine.LabelSource, "/home/"+project)
		g.PutVolume(engine.Volume{Name: project + "_data", Key: "data", Project: project, Labels: own})
		if project != "shared" {
			g.network(project, own)
		}
		if project == "rebooted" {
			g.container(project, "db", engine.PhaseExited, own)
		}
	}
	g.volume("shared", "ddsctl-journal")
	g.interrupt("shared")

	found, err := g.place.Find(t.Context())
	require.NoError(t, err)
	require.Len(t, found.Labs, 2, "the network of kept, and the journal of shared")
	require.Empty(t, found.Labs[0].Made.Volumes)
	require.Len(t, found.Labs[1].Made.Volumes, 1)
	require.NoError(t, g.place.Remove(t.Context(), found, nil))

	claims, err := g.Claims(t.Context(), engine.Names{
		Volumes: []string{"rebooted_data", "kept_data", "shared_data", "shared_ddsctl-journal"},
	})
	require.NoError(t, err)
	require.Len(t, claims, 3)
	require.Equal(t, "shared_data", claims[2].Name)
}

func TestWhatNobodyUsesGoesAndNothingElse(t *testing.T) {
	g := newGround(t)
	// These must be removed.
	g.node("rebooted", "web", engine.PhaseExited)
	g.wire("rebooted", engine.PhaseExited)
	g.network("rebooted", labels("rebooted"))
	g.volume("rebooted", "data")
	g.wire("helpless", engine.PhaseRunning)
	g.network("netonly", labels("netonly"))
	g.volume("journal", "ddsctl-journal")
	g.node("halfup", "web", engine.PhaseCreated)
	g.wire("halfup", engine.PhaseRunning)
	g.interrupt("halfup")
	g.volume("halfdown", "data")
	g.interrupt("halfdown")
	// These must be kept: a running lab that lacks a node; a lab whose only node was stopped by a fault; data that a
	// user kept; a project that ddsctl did not create, with and without ddsctl's helpers; an object that has the label
	// but belongs to no project.
	g.node("running", "web", engine.PhaseRunning)
	g.node("running", "db", engine.PhaseExited)
	g.node("stopped", "web", engine.PhaseExited)
	g.wire("stopped", engine.PhaseRunning)
	g.node("paused", "web", engine.PhasePaused)
	g.volume("kept", "data")
	g.volume("kept", "ddsctl-journal")
	foreign := map[string]string{engine.LabelProject: "foreign", engine.LabelService: "web"}
	g.container("foreign", "web", engine.PhaseExited, foreign)
	g.network("foreign", foreign)
	g.container("attached", "web", engine.PhaseExited, map[string]string{engine.LabelProject: "attached", engine.LabelService: "web"})
	g.container("attached", "ddsctl-wire", engine.PhaseRunning, labels("attached", engine.LabelHelper, engine.HelperWire, engine.LabelAttached, "true"))
	g.container("", "stray", engine.PhaseExited, map[string]string{engine.LabelLab: "stray"})
	stay := []string{"running", "stopped", "paused", "kept", "foreign", "attached", ""}
	before := g.names(stay...)

	found, err := g.place.Find(t.Context())
	require.NoError(t, err)
	var gone []string
	for _, l := range found.Labs {
		gone = append(gone, l.Name)
		require.NotEmpty(t, l.Why)
	}
	require.Equal(t, []string{"halfdown", "halfup", "helpless", "journal", "netonly", "rebooted"}, gone)
	require.Len(t, g.names(gone...), 10, "looking changes nothing")
	require.NoError(t, g.place.Remove(t.Context(), found, nil))
	require.Empty(t, g.names(gone...))
	require.Equal(t, before, g.names(stay...))
	require.Empty(t, g.Touched())
	found, err = g.place.Find(t.Context())
	require.NoError(t, err)
	require.Empty(t, found.Items())
}

func TestOfAStoppedAttachedProjectOnlyTheHelpersGo(t *testing.T) {
	g := newGround(t)
	g.container("shop", "web", engine.PhaseExited, map[string]string{engine.LabelProject: "shop", engine.LabelService: "web"})
	g.container("shop", "ddsctl-wire", engine.PhaseExited, labels("shop", engine.LabelHelper, engine.HelperWire, engine.LabelAttached, "true"))
	found, err := g.place.Find(t.Context())
	require.NoError(t, err)
	require.Len(t, found.Items(), 1)
	require.NoError(t, g.place.Remove(t.Context(), found, nil))
	require.Equal(t, []string{"shop-web-1"}, g.names("shop"))
	require.Empty(t, g.Touched())
}

func TestALabThatComesUpMeanwhileStays(t *testing.T) {
	g := newGround(t)
	g.node("shop", "web", engine.PhaseExited)
	found, err := g.place.Find(t.Context())
	require.NoError(t, err)
	require.Len(t, found.Labs, 1)
	g.node("shop", "web", engine.PhaseRunning)
	require.NoError(t, g.place.Remove(t.Context(), found, nil))
	require.NotEmpty(t, g.names("shop"))
}

func TestWhatIsBeingMadeIsLeftAlone(t *testing.T) {
	g := newGround(t)
	g.node("locked", "web", engine.PhaseCreated)
	held, err := lock.Acquire(t.Context(), g.place.LockDir, " locked", nil)
	require.NoError(t, err)
	found, err := g.place.Find(t.Context())
	require.NoError(t, err)
	require.Empty(t, found.Items())
	require.NoError(t, held.Release())

	g.place.Now = time.Now // it was created just now; another user, whose locks are elsewhere, may be working on it
	found, err = g.place.Find(t.Context())
	require.NoError(t, err)
	require.Empty(t, found.Items())
	g.place.Labs = []string{"locked"} // unless its name is given
	found, err = g.place.Find(t.Context())
	require.NoError(t, err)
	require.Len(t, found.Items(), 1)
}

// kernel has leftovers and records which labs it was told are running.
type kernel struct {
	left    []wire.Remnant
	running []string
}

func (k *kernel) Remnants(_ context.Context, projects []string) ([]wire.Remnant, error) {
	k.running = projects
	return k.left, nil
}

func (k *kernel) Sweep(_ context.Context, remnants []wire.Remnant) error {
	k.left = k.left[len(remnants):]
	return nil
}

func TestLocksFilesAndTheKernelAreCleaned(t *testing.T) {
	g := newGround(t)
	g.node("shop", "web", engine.PhaseRunning)
	g.wire("shop", engine.PhaseRunning)
	k := &kernel{left: []wire.Remnant{{Kind: wire.RemnantTable, Name: "ddsctl-old", Family: 7}}}
	folder := t.TempDir()
	g.place.Kernel, g.place.Folders = k, []string{folder, filepath.Join(folder, "nowhere")}
	whole, half := filepath.Join(folder, "progress.json"), filepath.Join(folder, ".progress.json-123456")
	require.NoError(t, atomicfile.Put(whole, 0o600, []byte("{}")))
	require.NoError(t, os.WriteFile(half, []byte("{"), 0o600))
	g.interrupt("somewhere")
	held, err := lock.Acquire(t.Context(), g.place.LockDir, "held", nil)
	require.NoError(t, err)

	found, err := g.place.Find(t.Context())
	require.NoError(t, err)
	require.Equal(t, []string{"shop"}, k.running)
	var kinds []string
	for _, item := range found.Items() {
		kinds = append(kinds, item.Kind)
	}
	require.Equal(t, []string{"table", "lock", "file"}, kinds)
	require.NoError(t, g.place.Remove(t.Context(), found, nil))
	require.Empty(t, k.left)
	require.NoFileExists(t, half)
	require.FileExists(t, whole)
	locks, err := ostest.LockFiles(g.place.LockDir)
	require.NoError(t, err)
	require.Len(t, locks, 1, "the one that is held")
	require.NoError(t, held.Release())
}

package copies

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// listing is an engine that only lists its projects.
type listing struct {
	Engine
	address  string
	projects map[string]engine.State
}

func (l listing) Address() string { return l.address }

func (l listing) Projects(context.Context) (map[string]engine.State, error) { return l.projects, nil }

// withCopy returns an engine with one copy, whose client has the given phase and exit code.
func withCopy(t *testing.T, asked origin.Asked, client engine.Container) listing {
	options, err := asked.Words()
	require.NoError(t, err)
	node := engine.Container{ID: "web", Phase: engine.PhaseRunning}
	node.Labels = map[string]string{engine.LabelLab: "shop", engine.LabelOptions: options}
	client.Labels = map[string]string{engine.LabelLab: "shop", engine.LabelHelper: engine.HelperClient}

	name := sandbox.Sandbox(asked.Sandbox).Name("shop")
	return listing{projects: map[string]engine.State{name: {Containers: []engine.Container{node, client}}}}
}

func own(t *testing.T, e Engine) *Owner {
	for _, variable := range []string{"TMPDIR", "TMP"} {
		t.Setenv(variable, t.TempDir())
	}
	owner, err := Own(t.Context(), e)
	require.NoError(t, err)
	t.Cleanup(func() { kill(t, owner) })
	return owner
}

func kill(t *testing.T, o *Owner) {
	o.stop()
	o.holding.Wait()
	require.NoError(t, o.lock.Abandon())
}

func isAbandoned(t *testing.T, e Engine, box sandbox.Sandbox) bool {
	groups, err := Abandoned(t.Context(), e)
	require.NoError(t, err)
	for _, group := range groups {
		if group.Sandbox == box {
			return true
		}
	}
	return false
}

func TestACopyIsAbandonedOnceItsOwnerIsGoneUnlessItIsKept(t *testing.T) {
	owner := own(t, listing{})
	box, running := owner.Sandbox, engine.Container{Phase: engine.PhaseRunning}
	temporary := withCopy(t, origin.Asked{Sandbox: box.Path()}, running)
	require.False(t, isAbandoned(t, temporary, box))

	kill(t, owner)
	require.True(t, isAbandoned(t, temporary, box))
	require.False(t, isAbandoned(t, withCopy(t, origin.Asked{Sandbox: box.Path(), Keep: true}, running), box))
}

func TestAFolderWithoutContainersIsOnlyRemovedByItsOwnEngine(t *testing.T) {
	mine, other := listing{address: "unix:///mine"}, listing{address: "unix:///other"}
	owner := own(t, mine)
	kill(t, owner)

	_, err := RemoveAbandoned(t.Context(), other, launch.Show{})
	require.NoError(t, err)
	require.DirExists(t, owner.Sandbox.Path())

	_, err = RemoveAbandoned(t.Context(), mine, launch.Show{})
	require.NoError(t, err)
	require.NoDirExists(t, owner.Sandbox.Path())
}

func TestACopyWhoseFolderIsElsewhereStaysUntilItsClientGivesUp(t *testing.T) {
	box := sandbox.Sandbox(filepath.Join(t.TempDir(), "ddsctl-tmp-abcdef"))
	asked := origin.Asked{Sandbox: box.Path()}

	require.False(t, isAbandoned(t, withCopy(t, asked, engine.Container{Phase: engine.PhaseRunning}), box))
	require.False(t, isAbandoned(t, withCopy(t, asked, engine.Container{Phase: engine.PhaseExited}), box), "recreated")
	require.True(t, isAbandoned(t, withCopy(t, asked, engine.Container{Phase: engine.PhaseExited, ExitCode: 1}), box))
}

func TestALabelCannotHaveAnotherFolderRemoved(t *testing.T) {
	box := sandbox.Sandbox(filepath.Join(t.TempDir(), "ddsctl-documents"))
	require.NoError(t, os.Mkdir(box.Path(), 0o700))

	require.ErrorContains(t, RemoveIfEmpty(t.Context(), listing{}, box), "is not a temporary folder of ddsctl")
	require.DirExists(t, box.Path())
}

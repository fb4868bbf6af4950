package owner

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

var (
	ada  = User{ID: "1000", Name: "ada"}
	bob  = User{ID: "1001", Name: "bob"}
	root = User{ID: "0", Name: "root", Root: true}
)

func labOf(u User) engine.State {
	return engine.State{Volumes: []engine.Volume{{Labels: u.Mark(map[string]string{engine.LabelLab: "topz"})}}}
}

func TestOnlyItsOwnerAndRootChangeALab(t *testing.T) {
	for _, u := range []User{ada, root, {ID: ada.ID}} {
		require.NoError(t, u.Check("topz", labOf(ada)), u)
	}
	for _, u := range []User{bob, {ID: bob.ID}, {ID: ada.ID, Name: "remote"}} {
		require.EqualError(t, u.Check("topz", labOf(ada)), `the lab topz belongs to another user, "ada"`)
	}
	require.Equal(t, ada, root.Heir(labOf(ada)))
	require.Equal(t, bob, bob.Heir(engine.State{}))
}

func TestALeftoverVolumeDoesNotOwnTheContainersOfAnotherTool(t *testing.T) {
	state := labOf(ada)
	state.Containers = []engine.Container{{Labels: map[string]string{engine.LabelProject: "topz"}}}
	require.NoError(t, bob.Check("topz", state))
	require.Equal(t, bob, bob.Heir(state))
}

func TestALabOfAReleasedVersionStaysOpenToEveryone(t *testing.T) {
	released := labOf(User{})
	require.NoError(t, bob.Check("topz", released))
	require.Empty(t, bob.Heir(released).Mark(nil))
}

func TestALabThatIsStartedWithSudoBelongsToItsCaller(t *testing.T) {
	t.Setenv("SUDO_UID", "61234")
	t.Setenv("SUDO_USER", "ada")
	require.Equal(t, os.Getuid() == 0, Current() == User{ID: "61234", Name: "ada", Root: true})
}

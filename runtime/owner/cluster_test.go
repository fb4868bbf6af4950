package owner

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// useState gives the test a state folder, and no owner name in its environment.
func useState(t *testing.T, folder string) {
	t.Cleanup(xdg.Reload)
	t.Setenv(Variable, "")
	t.Setenv("XDG_STATE_HOME", folder)
	xdg.Reload()
}

func TestTheSameAccountOnTwoComputersHasTwoOwnerNames(t *testing.T) {
	nameOn := func(computer string) string {
		useState(t, computer)
		name, err := InCluster()
		require.NoError(t, err)
		return name
	}

	first, second := t.TempDir(), t.TempDir()
	require.NotEqual(t, nameOn(first), nameOn(second))
	before := nameOn(first)
	require.Equal(t, before, nameOn(first))
}

func TestConcurrentFirstCommandsAgreeOnTheOwnerName(t *testing.T) {
	useState(t, t.TempDir())
	names := make([]string, 8)
	var commands errgroup.Group
	for i := range names {
		commands.Go(func() (err error) {
			names[i], err = InCluster()
			return err
		})
	}
	require.NoError(t, commands.Wait())

	for _, name := range names {
		require.Equal(t, names[0], name)
	}
	files, err := os.ReadDir(filepath.Join(xdg.StateHome, "ddsctl"))
	require.NoError(t, err)
	require.Len(t, files, 1)
}

func TestEveryLoginGivesAValidOwnerName(t *testing.T) {
	for login, start := range map[string]string{
		"ada": "ada-", `CAMPUS\Ada.Lovelace`: "adalovelace-", strings.Repeat("a", 40): "aaaaaaaaaaaa-",
		"": "", "李": "",
	} {
		name, err := checked(User{Name: login}.newName(), login)
		require.NoError(t, err)
		require.Regexp(t, "^"+start+"[a-z2-7]{8}$", name)
	}
}

func TestTheVariableSetsAValidOwnerNameWithoutAStateFolder(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	useState(t, file)
	_, err := InCluster()
	require.Contains(t, hint.Of(err), Variable)

	t.Setenv(Variable, "ci-17")
	name, err := InCluster()
	require.NoError(t, err)
	require.Equal(t, "ci-17", name)

	for _, invalid := range []string{"Ada", "a--b", "-a", "a-", "a,b", strings.Repeat("a", maxNameLength+1)} {
		t.Setenv(Variable, invalid)
		_, err := InCluster()
		require.ErrorContains(t, err, "is not a valid owner name", invalid)
	}
}

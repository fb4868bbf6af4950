package property

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

const childVariable = "PROPERTY_TEST_CHILD"

// TestChild prints the first number that it draws, and fails. The other tests run it as a process of its own.
func TestChild(t *testing.T) {
	if os.Getenv(childVariable) == "" {
		t.Skip("the other tests run it")
	}
	Check(t, func(t *rapid.T) {
		fmt.Println("drew", rapid.SliceOfN(rapid.Uint64(), 4, 4).Draw(t, "numbers"))
		t.Fatal("planted")
	})
}

// failingRun returns what TestChild has drawn first, and the files that it has left in its folder.
func failingRun(t *testing.T, seed string, flags ...string) (drawn string, left []os.DirEntry) {
	self, err := os.Executable()
	require.NoError(t, err)
	child := exec.CommandContext(t.Context(), self, append(flags, "-test.run=^TestChild$")...)
	child.Dir = t.TempDir()
	child.Env = append(os.Environ(), childVariable+"=1", "RAPID_SEED="+seed)

	out, err := child.CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(out), "planted")

	left, err = os.ReadDir(child.Dir)
	require.NoError(t, err)
	return regexp.MustCompile(`drew .*`).FindString(string(out)), left
}

func TestEveryRunDrawsTheSameCasesUnlessASeedIsGiven(t *testing.T) {
	const unset = "0"
	first, _ := failingRun(t, unset)
	second, _ := failingRun(t, unset)
	byVariable, _ := failingRun(t, "7")
	byFlag, _ := failingRun(t, unset, "-rapid.seed=7")

	require.NotEmpty(t, first)
	require.Equal(t, first, second)
	require.NotEqual(t, first, byVariable)
	require.Equal(t, byVariable, byFlag)
}

func TestAFailureIsSavedOnlyOnRequest(t *testing.T) {
	_, left := failingRun(t, "7")
	require.Empty(t, left)

	_, left = failingRun(t, "7", "-rapid.nofailfile=false")
	require.NotEmpty(t, left)
}

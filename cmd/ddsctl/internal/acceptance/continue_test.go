package acceptance

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// passedVariable is the folder in which the long targets note what has passed. `make CONTINUE=1` sets it.
const passedVariable = "DDSCTL_PASSED"

// settings are the variables that change what the pass of a test means.
var settings = []string{
	"DDSCTL_ON_CURRENT_DOCKER", "DDSCTL_GUIDE_FIRST", "DDSCTL_LESSON_ONLY", "DDSCTL_PASSES", "DDSCTL_SEARCHES",
	"DDSCTL_LANGUAGES", "DDSCTL_REPLAY",
}

// passFile returns the file that exists if a test has passed, or "" if passes are not noted.
func passFile(test string) string {
	folder := os.Getenv(passedVariable)
	if folder == "" {
		return ""
	}
	key := sha256.New()
	fmt.Fprintln(key, test)
	for _, variable := range settings {
		fmt.Fprintln(key, os.Getenv(variable))
	}
	return filepath.Join(folder, fmt.Sprintf("%x", key.Sum(nil)))
}

func hasPassed(test string) bool {
	_, err := os.Stat(passFile(test))
	return err == nil
}

// skipIfPassed skips a test that has passed on this commit, and otherwise notes if it passes now. Call it before the
// test registers a cleanup, which can still fail it.
func skipIfPassed(t *testing.T) {
	t.Helper()
	if hasPassed(t.Name()) {
		t.Skip("has passed on this commit")
	}
	file := passFile(t.Name())
	t.Cleanup(func() {
		if file != "" && !t.Failed() && !t.Skipped() {
			require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
			require.NoError(t, writeFile(file, t.Name()+"\n"))
		}
	})
}

func TestOnlyAPassWithTheSameSettingsLetsALongTargetContinue(t *testing.T) {
	t.Setenv(passedVariable, t.TempDir())
	t.Run("passes", skipIfPassed)
	t.Run("skips", func(t *testing.T) {
		skipIfPassed(t)
		t.Skip("as if it were not selected")
	})
	require.True(t, hasPassed(t.Name()+"/passes"))
	require.False(t, hasPassed(t.Name()+"/skips"))
	t.Setenv("DDSCTL_PASSES", "17")
	require.False(t, hasPassed(t.Name()+"/passes"))
}

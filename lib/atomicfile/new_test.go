package atomicfile_test

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

func writing(text string) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	}
}

func textOf(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

func TestCreateReplacesNothingAndLeavesNoHalfFile(t *testing.T) {
	t.Chdir(t.TempDir())
	full := errors.New("no space")
	halfway := func(w io.Writer) error { return errors.Join(writing("ha")(w), full) }
	require.ErrorIs(t, atomicfile.Create("f", 0o600, halfway), full)
	alone(t, ".")

	require.NoError(t, atomicfile.Create("f", 0o600, writing("first")))
	require.ErrorIs(t, atomicfile.Create("f", 0o600, writing("second")), fs.ErrExist)
	require.Equal(t, "first", textOf(t, "f"))
	alone(t, ".", "f")
}

func TestTheNumberPrecedesTheFileType(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, second := range map[string]string{
		"a": "a-2", "a.csv": "a-2.csv", "v1.2.jsonl.zst": "v1.2-2.jsonl.zst", "a.zst": "a-2.zst",
	} {
		for _, want := range []string{name, second} {
			created, err := atomicfile.CreateNumbered(name, 0o600, writing(""))
			require.NoError(t, err)
			require.Equal(t, want, created)
		}
	}
}

func TestWritersAtTheSameTimeGetAFileEach(t *testing.T) {
	path := filepath.Join(t.TempDir(), "f.txt")
	names := make([]string, 16)
	var writers sync.WaitGroup
	for i := range names {
		writers.Go(func() {
			if i%2 == 0 {
				names[i], _ = atomicfile.CreateNumbered(path, 0o600, writing(fmt.Sprint(i)))
			} else if file, err := atomicfile.OpenNumbered(path, 0o600); assert.NoError(t, err) {
				names[i] = file.Name()
				assert.NoError(t, errors.Join(writing(fmt.Sprint(i))(file), file.Close()))
			}
		})
	}
	writers.Wait()

	for i, name := range names {
		require.Equal(t, fmt.Sprint(i), textOf(t, name))
	}
}

func TestPointReplacesOnlyALink(t *testing.T) {
	t.Chdir(t.TempDir())
	ostest.Symlink(t, "old", "latest")
	require.NoError(t, os.WriteFile("new", []byte("new"), 0o600))
	require.NoError(t, atomicfile.Point("latest", "new"))
	require.Equal(t, "new", textOf(t, "latest"))

	require.ErrorIs(t, atomicfile.Point("new", "old"), fs.ErrExist)
	require.Equal(t, "new", textOf(t, "new"))
	alone(t, ".", "latest", "new")
}

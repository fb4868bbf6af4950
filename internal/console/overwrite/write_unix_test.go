//go:build unix

package overwrite_test

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/lib/hint"
)

func writing(text string) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	}
}

// withEarlierFile moves the test into a folder that has only out.csv.
func withEarlierFile(t *testing.T, perm fs.FileMode) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("out.csv", []byte("earlier"), perm))
}

func requireFiles(t *testing.T, want map[string]string) {
	t.Helper()
	entries, err := os.ReadDir(".")
	require.NoError(t, err)

	got := map[string]string{}
	for _, entry := range entries {
		text, err := os.ReadFile(entry.Name())
		require.NoError(t, err)
		got[entry.Name()] = string(text)
	}
	require.Equal(t, want, got)
}

func TestOnlyAFinishedResultReplacesAFile(t *testing.T) {
	withEarlierFile(t, 0o600)
	var said strings.Builder
	con := console.New(nil, io.Discard, &said)

	written, err := overwrite.Save(con, "out.csv", false, writing("unfinished"))
	require.NoError(t, err)
	require.Equal(t, "out-2.csv", written)
	require.Contains(t, said.String(), "out.csv stays as it is")
	requireFiles(t, map[string]string{"out.csv": "earlier", "out-2.csv": "unfinished"})

	said.Reset()
	for path, finished := range map[string]bool{"out.csv": true, "new.csv": false} {
		written, err = overwrite.Save(con, path, finished, writing("later"))
		require.NoError(t, err)
		require.Equal(t, path, written)
	}
	require.Empty(t, said.String())
	requireFiles(t, map[string]string{"out.csv": "later", "out-2.csv": "unfinished", "new.csv": "later"})

	for _, path := range []string{"out.csv", "out-2.csv"} {
		info, err := os.Stat(path)
		require.NoError(t, err)
		require.EqualValues(t, 0o600, info.Mode().Perm(), "the user has made it private")
	}
}

func TestAKillOrAFullDiskLeavesTheEarlierFile(t *testing.T) {
	withEarlierFile(t, 0o644)
	err := overwrite.Replace("out.csv", 0o644, func(w io.Writer) error {
		err := writing("half")(w)
		text, _ := os.ReadFile("out.csv")
		require.Equal(t, "earlier", string(text), "what a kill would leave")
		return errors.Join(err, syscall.ENOSPC)
	})

	require.ErrorIs(t, err, syscall.ENOSPC)
	requireFiles(t, map[string]string{"out.csv": "earlier"})
}

func TestARecordingReplacesNothing(t *testing.T) {
	withEarlierFile(t, 0o644)
	require.NoError(t, os.WriteFile("out-2.csv", nil, 0o644)) // another recording has just begun
	var said strings.Builder

	file, err := overwrite.Begin(console.New(nil, io.Discard, &said), "out.csv")
	require.NoError(t, err)
	require.NoError(t, errors.Join(writing("later")(file), file.Close()))
	require.Contains(t, said.String(), "goes to out-3.csv")
	requireFiles(t, map[string]string{"out.csv": "earlier", "out-2.csv": "", "out-3.csv": "later"})
}

func TestWhatCannotBeReplacedIsRefusedWithANextStep(t *testing.T) {
	withEarlierFile(t, 0o444)
	for path, want := range map[string]string{
		"out.csv": "is read-only", ".": "is not a regular file", "missing/a.csv": "the folder missing does not exist",
	} {
		err := overwrite.Check("--csv", path)
		require.ErrorContains(t, err, want)
		require.Equal(t, exit.Usage, exit.Code(err))
		require.NotEmpty(t, hint.Of(err))
		require.Error(t, overwrite.Put(path, 0o644, nil))
	}

	require.NoError(t, overwrite.Check("--csv", "new.csv"))
	requireFiles(t, map[string]string{"out.csv": "earlier"})
}

func TestTheTargetOfALinkStays(t *testing.T) {
	withEarlierFile(t, 0o644)
	require.NoError(t, os.Symlink("out.csv", "link.csv"))
	require.NoError(t, overwrite.Put("link.csv", 0o644, []byte("later")))
	requireFiles(t, map[string]string{"out.csv": "earlier", "link.csv": "later"})
}

func TestAPipeGetsTheResultAndStaysAPipe(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, syscall.Mkfifo("pipe", 0o600))
	reader, err := os.OpenFile("pipe", os.O_RDONLY|syscall.O_NONBLOCK, 0)
	require.NoError(t, err)
	defer reader.Close()

	require.NoError(t, overwrite.Check("--csv", "pipe"))
	_, err = overwrite.Save(nil, "pipe", false, writing("result"))
	require.NoError(t, err)
	text, err := io.ReadAll(reader)
	require.NoError(t, err)
	require.Equal(t, "result", string(text))
}

func TestARedirectedStandardOutputIsAppendedTo(t *testing.T) {
	withEarlierFile(t, 0o644)
	redirected, err := os.OpenFile("out.csv", os.O_WRONLY|os.O_APPEND, 0)
	require.NoError(t, err)
	defer redirected.Close()
	require.NoError(t, os.Symlink("out.csv", "stdout"))

	before := os.Stdout
	os.Stdout = redirected
	err = overwrite.Put("stdout", 0o644, []byte(", later"))
	os.Stdout = before

	require.NoError(t, err)
	requireFiles(t, map[string]string{"out.csv": "earlier, later", "stdout": "earlier, later"})
}

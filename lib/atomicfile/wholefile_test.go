package atomicfile_test

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

func alone(t *testing.T, folder string, names ...string) {
	t.Helper()
	entries, err := os.ReadDir(folder)
	require.NoError(t, err)
	var left []string
	for _, e := range entries {
		left = append(left, e.Name())
	}
	require.Equal(t, names, left, "nothing else stays behind")
}

func TestAFileIsReplacedWithItsMode(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, "f")
	require.NoError(t, os.WriteFile(path, []byte("before, and longer"), 0o600))
	require.NoError(t, atomicfile.Put(path, 0o644, []byte("after")))
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, "after", string(text))
	info, err := os.Stat(path)
	require.NoError(t, err)
	if runtime.GOOS != "windows" { // it has no Unix file modes
		require.EqualValues(t, 0o644, info.Mode().Perm())
	}
	alone(t, folder, "f")
}

func TestWhatFailsHalfwayChangesNothing(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, "f")
	require.NoError(t, atomicfile.Put(path, 0o600, []byte("before")))
	full := errors.New("no space")
	err := atomicfile.Write(path, 0o600, func(w io.Writer) error {
		_, _ = io.WriteString(w, "half of wh")
		return full
	})
	require.ErrorIs(t, err, full)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, "before", string(text))
	alone(t, folder, "f")

	require.Error(t, atomicfile.Put(filepath.Join(folder, "nowhere", "f"), 0o600, nil))
	require.NoError(t, os.Mkdir(filepath.Join(folder, "g"), 0o700))
	require.Error(t, atomicfile.Put(filepath.Join(folder, "g"), 0o600, nil), "a folder is in its place")
	alone(t, folder, "f", "g")
}

func TestANameWithoutAFolderIsInThisOne(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, atomicfile.Put("f", 0o600, []byte("x")))
	alone(t, ".", "f")
}

func TestWhoeverReadsFindsOneOrTheOther(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows refuses to replace a file that a reader has open")
	}
	folder := t.TempDir()
	path := filepath.Join(folder, "f")
	content := func(i int) string { return strings.Repeat(fmt.Sprint(i), 10_000) }
	require.NoError(t, atomicfile.Put(path, 0o600, []byte(content(0))))
	var writers sync.WaitGroup
	for i := range 4 {
		writers.Go(func() {
			for range 10 {
				if err := atomicfile.Put(path, 0o600, []byte(content(i))); err != nil {
					t.Error(err)
				}
			}
		})
	}
	over := make(chan struct{})
	go func() { writers.Wait(); close(over) }()
	for reading := true; reading; {
		select {
		case <-over:
			reading = false
		default:
		}
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, content(int(text[0]-'0')), string(text))
	}
	alone(t, folder, "f")
}

func TestWhatAKilledWriterLeftIsFound(t *testing.T) {
	folder := t.TempDir()
	below := filepath.Join(folder, "runs", "one")
	require.NoError(t, os.MkdirAll(below, 0o755))
	require.NoError(t, atomicfile.Put(filepath.Join(below, "record-1.json"), 0o600, []byte("whole")))
	require.NoError(t, os.WriteFile(filepath.Join(below, ".hidden"), nil, 0o600))
	var half string
	require.Error(t, atomicfile.Write(filepath.Join(below, "record.json"), 0o600, func(w io.Writer) error {
		half = w.(*os.File).Name()
		return errors.New("no")
	}))
	require.NoError(t, os.WriteFile(half, []byte("ha"), 0o600)) // as if the writer had been killed there
	left, err := atomicfile.Unfinished(folder, time.Now().Add(time.Hour))
	require.NoError(t, err)
	require.Equal(t, []string{half}, left)
	left, err = atomicfile.Unfinished(folder, time.Now().Add(-time.Hour))
	require.NoError(t, err)
	require.Empty(t, left, "it may be being written")
	left, err = atomicfile.Unfinished(filepath.Join(folder, "nowhere"), time.Now())
	require.NoError(t, err)
	require.Empty(t, left)
}

package record_test

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/lib/zstdfile"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/record"
)

func never([]byte) bool { return false }

func create(t *testing.T, path string) *record.File {
	opened, err := os.Create(path)
	require.NoError(t, err)
	file, err := record.NewFile(opened)
	require.NoError(t, err)
	return file
}

// written records some Snapshots, and returns the file with its size after each of them.
func written(t *testing.T, name string, count int) (path string, sizes []int64) {
	path = filepath.Join(t.TempDir(), name)
	file := create(t, path)

	lab, out := synth.New(synth.ShardedRedis(), 1, start), record.NewSnapshots(file)
	for range count {
		require.NoError(t, out.Write(lab.Next()))
		info, err := os.Stat(path)
		require.NoError(t, err)
		sizes = append(sizes, info.Size())
	}
	require.NoError(t, file.Close())
	return path, sizes
}

// played returns the number of Snapshots in the replay of a file, and how it ends.
func played(t *testing.T, path string) (count int, end record.End) {
	file, err := zstdfile.Open(path, userfile.Recording)
	require.NoError(t, err)
	defer func() { _ = file.Close() }()
	r, err := record.Open(file, never)
	require.NoError(t, err)

	for s, err := range (record.Replay{Recorded: r.Snapshots, Tape: r.Tape}).Snapshots(t.Context()) {
		count++
		require.NoError(t, err)
		require.Equal(t, time.Duration(count)*synth.Interval, s.Time.Sub(start))
	}
	return count, r.Close()
}

const longRecording = 1500 // Snapshots

func TestACutOffRecordingLosesOnlyItsLastLine(t *testing.T) {
	for _, name := range []string{"a.jsonl", "a.jsonl.zst"} {
		for _, length := range []int{3, longRecording} {
			path, sizes := written(t, name, length)
			count, end := played(t, path)
			require.Equal(t, length, count, name)
			require.Zero(t, end, name)

			require.NoError(t, os.Truncate(path, sizes[length-1]-20))
			count, end = played(t, path)
			require.Equal(t, length-1, count, name)
			require.True(t, end.Cut, name)
			require.Equal(t, length, end.Line, name)
		}
	}
}

func TestCompressionShrinksARecording(t *testing.T) {
	_, plain := written(t, "a.jsonl", 100)
	_, packed := written(t, "a.jsonl.zst", 100)
	require.Less(t, 4*packed[99], plain[99])
}

func TestDamageBeforeTheLastLineIsAnError(t *testing.T) {
	path, sizes := written(t, "a.jsonl", longRecording)
	text, err := os.ReadFile(path)
	require.NoError(t, err)

	text[sizes[longRecording-3]] = '?'
	require.NoError(t, os.WriteFile(path, text, 0o600))
	count, end := played(t, path)
	require.Equal(t, longRecording-2, count)
	require.False(t, end.Cut)
	require.ErrorContains(t, end.Err, "line 1499")

	text[sizes[0]] = '?'
	_, err = record.Open(bytes.NewReader(text), never)
	require.ErrorContains(t, err, "line 2")
}

func TestALongRecordingPlaysBeforeItHasBeenRead(t *testing.T) {
	path, _ := written(t, "a.jsonl", longRecording)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	endless, writer := io.Pipe()
	defer func() { _ = writer.Close() }()

	r, err := record.Open(io.MultiReader(bytes.NewReader(text), endless), never)
	require.NoError(t, err)
	count := 0
	for range (record.Replay{Tape: r.Tape, For: 5 * time.Second}).Snapshots(t.Context()) {
		count++
	}
	require.Equal(t, 11, count)
	require.Zero(t, r.Close())
}

func TestALongRecordingOfTheScreenPlaysToItsCutOffEnd(t *testing.T) {
	var file bytes.Buffer
	cast, err := record.NewCast(&file, 80, 24, "", func() time.Time { return start })
	require.NoError(t, err)
	frame := strings.Repeat("x", 1<<20)
	for range 7 {
		_, _ = cast.Write([]byte(frame))
	}
	file.Truncate(file.Len() - 20)

	r, err := record.Open(&file, never)
	require.NoError(t, err)
	require.Positive(t, file.Len(), "it has not read everything")
	var out strings.Builder
	require.NoError(t, r.Cast.Play(context.Background(), &out, 1, 0, nil))
	require.Equal(t, 6*len(frame), out.Len())
	require.True(t, r.Close().Cut)
}

func TestAFullDiskIsReportedWhenTheRecordingEnds(t *testing.T) {
	const full = "/dev/full"
	if _, err := os.Stat(full); err != nil {
		t.Skip("this system has no " + full)
	}

	for _, name := range []string{"a.jsonl", "a.cast.zst"} {
		path := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.Symlink(full, path))
		file := create(t, path)

		_, err := file.Write([]byte("{}\n"))
		require.EqualError(t, err, "no space left on device")
		err = file.Close()
		require.ErrorContains(t, err, name+" stopped at ")
		require.ErrorContains(t, err, "no space left on device")
		require.NotEmpty(t, hint.Of(err))
	}
}

func TestTheNameSelectsTheKind(t *testing.T) {
	for name, kind := range map[string]record.Kind{
		"a.jsonl": record.OfData, "a.jsonl.zst": record.OfData, "a.cast": record.OfScreen,
		"a.cast.zst": record.OfScreen, "a.json": record.Unknown, "a.zst": record.Unknown, "a.jsonl.gz": record.Unknown,
	} {
		require.Equal(t, kind, record.KindOf(name), name)
	}
}

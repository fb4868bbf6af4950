package userfile_test

import (
	"bufio"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

type endless struct{}

func (endless) Read(p []byte) (int, error) { clear(p); return len(p), nil }

func TestAFileIsReadUpToItsLimit(t *testing.T) {
	name := filepath.Join(t.TempDir(), "lab.yaml")
	for _, read := range []func(string, userfile.Limit) ([]byte, error){userfile.Read, userfile.ReadRegular} {
		require.NoError(t, os.WriteFile(name, make([]byte, 1<<20), 0o600))
		data, err := read(name, userfile.Text)
		require.NoError(t, err)
		require.Len(t, data, 1<<20)

		require.NoError(t, os.Truncate(name, 1<<20+1))
		_, err = read(name, userfile.Text)
		require.EqualError(t, err, name+" is larger than 1 MiB: check that it is the right file, or shorten it")

		_, err = read(name+".missing", userfile.Text)
		require.ErrorIs(t, err, os.ErrNotExist)
	}
	_, err := userfile.ReadRegular(filepath.Dir(name), userfile.Text)
	require.ErrorContains(t, err, "is not a regular file")
}

func TestAStreamWithoutEndIsRefused(t *testing.T) {
	_, err := io.ReadAll(userfile.Reader("standard input", endless{}, userfile.Text))
	require.ErrorContains(t, err, "standard input is larger than 1 MiB")

	for _, err = range userfile.Lines(io.MultiReader(strings.NewReader("a\n\n"), endless{})) {
		if err != nil {
			break
		}
	}
	require.ErrorContains(t, err, "line 3 is longer than 64 MiB")
}

func FuzzLines(f *testing.F) {
	for _, text := range []string{"", "a", "a\n", "\n\na\r\nb", strings.Repeat("x", 1<<17) + "\ny"} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var want, got []string
		lines := bufio.NewScanner(bytes.NewReader(data))
		for lines.Buffer(nil, len(data)+1); lines.Scan(); {
			want = append(want, strings.TrimRight(lines.Text(), "\r"))
		}
		for line, err := range userfile.Lines(bytes.NewReader(data)) {
			require.NoError(t, err)
			got = append(got, string(line))
		}
		require.Equal(t, want, got)
	})
}

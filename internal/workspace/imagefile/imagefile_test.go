package imagefile

import (
	"bytes"
	"compress/gzip"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFileIsCheckedBeforeItIsLoaded(t *testing.T) {
	file := func(c Contents) []byte {
		var b bytes.Buffer
		require.NoError(t, Pack(&b, c, strings.NewReader("layers")))
		return b.Bytes()
	}
	want := Contents{Version: Version, Arch: "amd64", Images: []string{"ddsctl/redis:latest"}}
	got, saved, err := Unpack(bytes.NewReader(file(want)), "amd64")
	require.NoError(t, err)
	require.Equal(t, want, got)
	rest, err := io.ReadAll(saved)
	require.NoError(t, err)
	require.Equal(t, "layers", string(rest))

	var other bytes.Buffer
	require.NoError(t, gzip.NewWriter(&other).Close())
	for _, c := range []struct {
		file []byte
		want string
	}{
		{nil, "not a file of"},
		{[]byte("Name,Number,E-mail\n"), "not a file of"},
		{other.Bytes(), "not a file of"},
		{file(Contents{Version: Version, Arch: "arm64"}), "for arm64, but this engine runs amd64"},
		{file(Contents{Version: Version + 1, Arch: "amd64"}), "has version 2"},
	} {
		_, _, err := Unpack(bytes.NewReader(c.file), "amd64")
		require.ErrorContains(t, err, c.want)
	}
}

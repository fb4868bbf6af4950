package offline

import (
	"archive/tar"
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// savedTar returns a tar with a manifest of two images, and with the given files.
func savedTar(t *testing.T, files ...string) []byte {
	t.Helper()
	var b bytes.Buffer
	archive := tar.NewWriter(&b)
	add := func(name, text string) {
		require.NoError(t, archive.WriteHeader(&tar.Header{Name: name, Size: int64(len(text))}))
		_, err := io.WriteString(archive, text)
		require.NoError(t, err)
	}
	add(manifestName, `[
		{"Config": "debian.json", "RepoTags": ["docker.io/library/debian:12"], "Layers": ["blobs/base"]},
		{"Config": "redis.json", "RepoTags": ["ddsctl/redis:latest"], "Layers": ["blobs/base", "blobs/redis"]}]`)
	for _, name := range files {
		add(name, strings.Repeat(name, readStep/4))
	}
	require.NoError(t, archive.Close())
	return append(b.Bytes(), make([]byte, 10240)...) // padding, as some programs write it
}

func TestImagesWithMissingLayersAreNoticed(t *testing.T) {
	both := []string{"debian:12", "ddsctl/redis:latest"}
	whole := savedTar(t, "debian.json", "redis.json", "blobs/base", "blobs/redis")
	passed, err := io.ReadAll(newCompleteReader(bytes.NewReader(whole), both))
	require.NoError(t, err)
	require.True(t, bytes.Equal(whole, passed), "a complete tar is passed on unchanged")

	for _, c := range []struct {
		saved  []byte
		images []string
		want   string
	}{
		{savedTar(t, "debian.json", "redis.json", "blobs/base"), both, "layers of ddsctl/redis:latest are missing"},
		{savedTar(t, "redis.json", "blobs/base", "blobs/redis"), both, "layers of debian:12 are missing"},
		{whole, []string{"ddsctl/node:latest"}, "layers of ddsctl/node:latest are missing"},
		{whole[:len(whole)/2], both, "unexpected EOF"},
	} {
		_, err := io.ReadAll(newCompleteReader(bytes.NewReader(c.saved), c.images))
		require.ErrorContains(t, err, c.want)
	}
}

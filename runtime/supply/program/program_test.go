package program

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// installed is a ddsctl for macOS of the version that the proxy serves, in a folder of its own.
func installed(t *testing.T) (Finder, *Self) {
	t.Helper()
	proxy(t)
	self := &Self{Path: filepath.Join(t.TempDir(), "ddsctl"), Platform: "darwin/arm64", Module: tool, Package: tool + "/cmd/ddsctl", Version: version, Published: true}
	return Finder{Self: self, Folder: filepath.Join(t.TempDir(), "programs"), LockDir: t.TempDir()}, self
}

func put(t *testing.T, path string, content []byte) {
	t.Helper()
	require.NoError(t, os.WriteFile(path, content, 0o700))
}

func packed(t *testing.T, content []byte) []byte {
	t.Helper()
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, err := w.Write(content)
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return b.Bytes()
}

func layer(t *testing.T, name string, content []byte) []byte {
	t.Helper()
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, f := range []struct {
		name    string
		content []byte
	}{{"LICENCES.txt", []byte("Apache-2.0")}, {name, content}} {
		require.NoError(t, w.WriteHeader(&tar.Header{Typeflag: tar.TypeReg, Name: f.name, Mode: 0o755, Size: int64(len(f.content))}))
		_, err := w.Write(f.content)
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	return b.Bytes()
}

// saved is an image with one layer as `docker save` writes it.
func saved(t *testing.T, layerName string, layer []byte) io.Reader {
	t.Helper()
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	require.NoError(t, w.WriteHeader(&tar.Header{Typeflag: tar.TypeDir, Name: "blobs/"}))
	for _, f := range []struct {
		name    string
		content []byte
	}{{"manifest.json", []byte(`[{"Config":"c.json"}]`)}, {layerName, layer}} {
		require.NoError(t, w.WriteHeader(&tar.Header{Typeflag: tar.TypeReg, Name: f.name, Mode: 0o644, Size: int64(len(f.content))}))
		_, err := w.Write(f.content)
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	return &b
}

// Each step removes the source that the previous step used. Get must use the source that Prospect predicts.
func TestTheSourcesAreTriedInOrder(t *testing.T) {
	f, self := installed(t)
	folder := filepath.Dir(self.Path)
	content := release(t, version, "arm64")
	registry := true
	f.Released = func(_ context.Context, ref string, read func(io.Reader) error) error {
		require.Equal(t, "ghcr.io/ddsctl/ddsctl:1.2.3", ref)
		if !registry {
			return errors.New("registry ghcr.io: no answer")
		}
		return read(saved(t, "blobs/sha256/1", packed(t, layer(t, "ddsctl", content))))
	}
	self.Platform = "linux/arm64"
	put(t, self.Path, content)
	put(t, filepath.Join(folder, "ddsctl-linux-arm64"), content)
	put(t, filepath.Join(folder, "ddsctl-linux-arm64.gz"), packed(t, content))
	f.Named = self.Path

	forget := func() { require.NoError(t, os.RemoveAll(f.Folder)) }
	for _, step := range []struct {
		want Source
		take func()
	}{
		{Named, func() { f.Named = "" }},
		{Running, func() { self.Platform = "darwin/arm64" }},
		{Beside, func() { require.NoError(t, os.Remove(filepath.Join(folder, "ddsctl-linux-arm64"))) }},
		{Beside, func() { require.NoError(t, os.Remove(filepath.Join(folder, "ddsctl-linux-arm64.gz"))) }},
		{Cache, forget},
		{Image, func() { forget(); registry = false }},
		{Build, func() {}},
		{Cache, func() { forget(); t.Setenv("PATH", "") }},
	} {
		prospect, err := f.Prospect("arm64")
		require.NoError(t, err)
		if registry || step.want != Build { // Prospect cannot know in advance whether the registry has the image
			require.Equal(t, step.want, prospect.Source, prospect.Text)
		}
		var said []engine.ImageProgress
		p, err := f.Get(t.Context(), "arm64", func(p engine.ImageProgress) { said = append(said, p) })
		require.NoError(t, err)
		require.Equal(t, step.want, p.Source)
		require.Equal(t, "arm64", p.Arch)
		require.Equal(t, prospect.Ready, len(said) == 0, "%s: %v", step.want, said)
		got, err := os.ReadFile(p.Path)
		require.NoError(t, err)
		if step.want == Build {
			content = got // built with different linker flags
		}
		require.True(t, bytes.Equal(content, got), step.want)
		found, err := f.Look("arm64")
		require.NoError(t, err)
		require.Equal(t, p.ID, found.ID, "what was got is found from now on")
		step.take()
	}

	_, err := f.Get(t.Context(), "arm64", nil)
	missing := "ddsctl-linux-arm64.gz: " + ostest.NotFound(t, filepath.Join(folder, "ddsctl-linux-arm64.gz"))
	for _, reason := range []string{"for darwin/arm64", missing, "ghcr.io: no answer", "Go is not installed"} {
		require.ErrorContains(t, err, reason)
	}
	require.Contains(t, hint.Of(err), "install Go")
	f.Released = nil
	_, err = f.Prospect("arm64")
	require.Contains(t, hint.Of(err), "install Go")
}

func TestTheEnginesArchitectureCountsAndNotTheHosts(t *testing.T) {
	f, self := installed(t)
	self.Platform = "linux/amd64"
	put(t, self.Path, release(t, version, "amd64"))
	put(t, filepath.Join(filepath.Dir(self.Path), "ddsctl-linux-arm64.gz"), packed(t, release(t, version, "arm64")))
	for arch, want := range map[string]Source{"amd64": Running, "arm64": Beside, "": Running} {
		p, err := f.Get(t.Context(), arch, nil)
		require.NoError(t, err)
		require.Equal(t, want, p.Source, arch)
	}
}

func TestAProgramThatIsNotOfThisVersionIsNotUsed(t *testing.T) {
	f, self := installed(t)
	beside := filepath.Join(filepath.Dir(self.Path), "ddsctl-linux-amd64")
	for name, c := range map[string]struct {
		content []byte
		want    string
	}{
		"another version":      {release(t, later, "amd64"), "v1.2.4, but the running ddsctl is v1.2.3"},
		"another architecture": {release(t, version, "arm64"), "is for linux/arm64, but the engine runs linux/amd64"},
		"no program":           {[]byte("404 not found"), "is not a Linux executable"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("PATH", "") // no build
			put(t, beside, c.content)
			_, err := f.Look("amd64")
			require.ErrorContains(t, err, c.want)
			put(t, beside+PackedSuffix, packed(t, c.content))
			require.NoError(t, os.Remove(beside))
			_, err = f.Get(t.Context(), "amd64", nil)
			require.ErrorContains(t, err, strings.Split(c.want, " linux")[0])
			left, err := os.ReadDir(f.Folder)
			require.NoError(t, err)
			require.Empty(t, left, "nothing of it stays")
		})
	}
}

func TestADamagedProgramInTheCacheIsReplaced(t *testing.T) {
	f, self := installed(t)
	content := release(t, version, "amd64")
	put(t, filepath.Join(filepath.Dir(self.Path), "ddsctl-linux-amd64.gz"), packed(t, content))
	first, err := f.Get(t.Context(), "amd64", nil)
	require.NoError(t, err)
	damaged := bytes.Clone(content)
	damaged[len(damaged)-100] ^= 1
	put(t, first.Path, damaged)
	again, err := f.Get(t.Context(), "amd64", nil)
	require.NoError(t, err)
	require.Equal(t, Beside, again.Source)
	got, err := os.ReadFile(again.Path)
	require.NoError(t, err)
	require.True(t, bytes.Equal(content, got))
}

func TestSeveralAtOnceGetItOnce(t *testing.T) {
	f, _ := installed(t)
	content := release(t, version, "amd64")
	var pulls atomic.Int32
	f.Released = func(_ context.Context, _ string, read func(io.Reader) error) error {
		pulls.Add(1)
		return read(saved(t, "1/layer.tar", layer(t, "./ddsctl", content)))
	}
	var all sync.WaitGroup
	for range 5 {
		all.Go(func() {
			if _, err := f.Get(t.Context(), "amd64", nil); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	require.EqualValues(t, 1, pulls.Load())
}

func TestTheCacheKeepsTheNewestPrograms(t *testing.T) {
	f, self := installed(t)
	require.NoError(t, os.MkdirAll(f.Folder, 0o755))
	for _, old := range []string{"a", "b", "c", "d", "e"} {
		put(t, filepath.Join(f.Folder, "ddsctl-"+old), nil)
	}
	put(t, filepath.Join(filepath.Dir(self.Path), "ddsctl-linux-amd64.gz"), packed(t, release(t, version, "amd64")))
	p, err := f.Get(t.Context(), "amd64", nil)
	require.NoError(t, err)
	left, err := os.ReadDir(f.Folder)
	require.NoError(t, err)
	require.Len(t, left, kept)
	require.FileExists(t, p.Path)
}

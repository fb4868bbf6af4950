package server

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace/imagefile"
	"github.com/ddsctl/ddsctl/lib/hint"
)

func folderWith(t *testing.T, files map[string]string) string {
	dir := t.TempDir()
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	return dir
}

func imagesFor(t *testing.T, arch string) string {
	var b bytes.Buffer
	contents := imagefile.Contents{Version: imagefile.Version, Arch: arch}
	require.NoError(t, imagefile.Pack(&b, contents, strings.NewReader("layers")))
	return b.String()
}

func scan(t *testing.T, dir string) (Downloads, string) {
	var said strings.Builder
	all, err := ScanDownloads(t.Context(), dir, func(format string, args ...any) {
		fmt.Fprintf(&said, format+"\n", args...)
	})
	require.NoError(t, err)
	return all, said.String()
}

func names(files Downloads) (list []string) {
	for _, f := range files {
		list = append(list, f.Name)
	}
	return list
}

func TestOnlyProgramsAndExportedImagesAreOffered(t *testing.T) {
	dir := folderWith(t, map[string]string{
		"ddsctl-linux-amd64":       "linux",
		"ddsctl-windows-amd64.exe": "windows",
		"ddsctl-darwin-arm64":      "mac",
		"week 1.tar.gz":            imagesFor(t, "amd64"),
		"arm.tar.gz":               imagesFor(t, "arm64"),
		".unfinished.tar.gz":       imagesFor(t, "amd64"),
		"solutions.tar.gz":         "secret",
		"links.json":               "secret",
		"ddsctl-linux-amd64.bak":   "old",
		"old/ddsctl-linux-arm64":   "old",
	})
	_ = os.Symlink("links.json", filepath.Join(dir, "ddsctl-linux-arm64")) // Windows may not allow it
	all, said := scan(t, dir)
	require.ElementsMatch(t, names(all), []string{
		"ddsctl-linux-amd64", "ddsctl-windows-amd64.exe", "ddsctl-darwin-arm64", "week 1.tar.gz", "arm.tar.gz",
	})
	require.Equal(t, []string{"ddsctl-linux-amd64"}, names(all.Programs("linux", "amd64")))
	windows := all.Programs("windows", "amd64")
	require.Equal(t, []string{"ddsctl-windows-amd64.exe", "ddsctl-linux-amd64"}, names(windows))
	require.Empty(t, all.Programs("darwin", "arm64"))
	require.Equal(t, []string{"week 1.tar.gz"}, names(all.Images("amd64")))
	require.Contains(t, said, fmt.Sprintf("SHA-256 %x", sha256.Sum256([]byte(imagesFor(t, "amd64")))))
	require.Contains(t, said, "solutions.tar.gz is not offered")
	require.Regexp(t, "ddsctl-darwin-arm64 is not on the join page.* need ddsctl-linux-arm64", said)
	require.Contains(t, said, "ddsctl-linux-amd64 is damaged")
}

func TestAProgramOfTheServersVersionGetsNoWarning(t *testing.T) {
	self, err := os.Executable()
	require.NoError(t, err)
	program, err := os.ReadFile(self)
	require.NoError(t, err)
	_, said := scan(t, folderWith(t, map[string]string{"ddsctl-linux-amd64": string(program)}))
	require.NotContains(t, said, "warning")
}

func TestAFolderWithoutDownloadsIsAnError(t *testing.T) {
	other := folderWith(t, map[string]string{"ddsctl": ""})
	for _, dir := range []string{other, filepath.Join(other, "missing")} {
		_, err := ScanDownloads(t.Context(), dir, func(string, ...any) {})
		require.Contains(t, hint.Of(err), "make cross")
	}
}

func TestADownloadOutlastsTheServersTimeoutsButNotTheServer(t *testing.T) {
	const size, timeout = 32 << 20, 100 * time.Millisecond // more than the kernel buffers
	all, _ := scan(t, folderWith(t, map[string]string{"ddsctl-linux-amd64": strings.Repeat("x", size)}))
	stop := make(chan struct{})
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_ = all[0].Send(w, r, stop)
	}))
	server.Config.WriteTimeout = timeout
	server.Start()
	defer server.Close()
	receive := func(meanwhile func()) (int64, error) {
		answer, err := server.Client().Get(server.URL)
		require.NoError(t, err)
		defer answer.Body.Close()
		meanwhile()
		return io.Copy(io.Discard, answer.Body)
	}
	n, err := receive(func() { time.Sleep(3 * timeout) })
	require.NoError(t, err)
	require.EqualValues(t, size, n)

	_, err = receive(func() { close(stop) })
	require.ErrorIs(t, err, io.ErrUnexpectedEOF)
}

func TestAFileIsSentOnlyAsItWasHashed(t *testing.T) {
	dir := folderWith(t, map[string]string{"ddsctl-linux-amd64": "0123456789"})
	all, _ := scan(t, dir)
	request := httptest.NewRequest(http.MethodGet, "/", nil)
	request.Header.Set("Range", "bytes=7-")
	rest := httptest.NewRecorder()
	require.NoError(t, all[0].Send(rest, request, nil))
	require.Equal(t, "789", rest.Body.String())

	require.NoError(t, os.WriteFile(filepath.Join(dir, "ddsctl-linux-amd64"), []byte("another version"), 0o600))
	nothing := httptest.NewRecorder()
	require.ErrorContains(t, all[0].Send(nothing, request, nil), "has changed")
	require.Empty(t, nothing.Body.String())
}

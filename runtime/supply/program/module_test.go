package program

import (
	"archive/zip"
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

// The tests use a small module in ddsctl's place, served by a module proxy in a folder.
const (
	tool    = "example.com/tool"
	version = "v1.2.3"
	later   = "v1.2.4"
)

var files = map[string]string{
	"go.mod":             "module " + tool + "\n\ngo 1.24\n",
	"cmd/ddsctl/main.go": "package main\n\nfunc main() { println(\"tool\") }\n",
	"library/library.go": "package library\n",
}

// proxy serves both versions of the module, to this test and to the go command that the package starts.
func proxy(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	folder := filepath.Join(dir, tool, "@v")
	require.NoError(t, os.MkdirAll(folder, 0o755))
	for _, v := range []string{version, later} {
		var packed bytes.Buffer
		archive := zip.NewWriter(&packed)
		for name, text := range files {
			w, err := archive.Create(tool + "@" + v + "/" + name)
			require.NoError(t, err)
			_, err = w.Write([]byte(text))
			require.NoError(t, err)
		}
		require.NoError(t, archive.Close())
		require.NoError(t, os.WriteFile(filepath.Join(folder, v+".zip"), packed.Bytes(), 0o600))
		require.NoError(t, os.WriteFile(filepath.Join(folder, v+".mod"), []byte(files["go.mod"]), 0o600))
		require.NoError(t, os.WriteFile(filepath.Join(folder, v+".info"), []byte(`{"Version":"`+v+`"}`), 0o600))
	}
	require.NoError(t, os.WriteFile(filepath.Join(folder, "list"), []byte(version+"\n"+later+"\n"), 0o600))
	t.Setenv("GOPROXY", "file:///"+strings.TrimPrefix(filepath.ToSlash(dir), "/"))
	t.Setenv("GOSUMDB", "off")
	t.Setenv("GOMODCACHE", filepath.Join(dir, "cache"))
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -modcacherw") // so that the test's folder can be removed
	t.Setenv("GOTOOLCHAIN", "local")
}

var builds sync.Map

// release returns the content of the module's program for an architecture, as shipped in a release of that version.
func release(t *testing.T, v, arch string) []byte {
	t.Helper()
	ostest.NeedsGo(t)
	if known, ok := builds.Load(v + arch); ok {
		return known.([]byte)
	}
	dir := t.TempDir()
	cmd := exec.CommandContext(t.Context(), "go", "install", "-trimpath", tool+"/cmd/ddsctl@"+v)
	cmd.Env = append(os.Environ(), "GOPATH="+dir, "GOBIN=", "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+arch)
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
	path := filepath.Join(dir, "bin", "ddsctl")
	if runtime.GOOS != "linux" || runtime.GOARCH != arch {
		path = filepath.Join(dir, "bin", "linux_"+arch, "ddsctl")
	}
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	builds.Store(v+arch, content)
	return content
}

func TestTheModuleOfABuildNamesAToolchainThatExists(t *testing.T) {
	ostest.NeedsGo(t)
	dir := filepath.Join(t.TempDir(), "module")
	_, err := Self{Module: tool, Version: version}.require(t.Context(), dir)
	require.NoError(t, err)
	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	require.NoError(t, err)
	require.Regexp(t, `(?m)^go 1\.\d+\.0$`, string(text))
	require.Contains(t, string(text), "\ntoolchain "+strings.Fields(runtime.Version())[0]+"\n")
}

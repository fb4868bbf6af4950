//go:build unix

package program

import (
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/require"
)

// importer returns a Finder in a test of another module, whose go.mod ends with the given lines. The test is a static
// Linux executable, like the program that is needed.
func importer(t *testing.T, f Finder, lines string) Finder {
	t.Helper()
	dir := t.TempDir()
	put(t, filepath.Join(dir, "go.mod"), []byte("module example.com/app\n\ngo 1.24\n\nrequire "+tool+" "+version+"\n"+lines))
	put(t, filepath.Join(dir, "main.go"), []byte(`package main; import _ "`+tool+`/library"; func main() { println("`+dir+`") }`))
	run(t, dir, "env", "CGO_ENABLED=0", "GOOS=linux", "go", "build", "-trimpath", "-mod=mod", "-o", "app.test")
	self := Self{Path: filepath.Join(dir, "app.test"), Platform: "linux/" + runtime.GOARCH, Module: tool, Package: tool + "/cmd/ddsctl",
		Version: devel}.importedIn(dir)
	f.Self = &self
	return f
}

func sourceOf(t *testing.T, f Finder) Source {
	t.Helper()
	p, err := f.Get(t.Context(), runtime.GOARCH, nil)
	require.NoError(t, err)
	return p.Source
}

func TestAnImporterGetsTheVersionThatItRequires(t *testing.T) {
	f, _ := installed(t)
	first := importer(t, f, "")
	require.Equal(t, version, first.Self.Version)
	require.Equal(t, Build, sourceOf(t, first))
	require.Equal(t, Cache, sourceOf(t, importer(t, f, "")))
}

func TestAnImporterGetsTheCheckoutThatReplacesTheModule(t *testing.T) {
	f, self := installed(t)
	dir := checkout(t, self)
	replace := "replace " + tool + " => " + dir + "\n"
	require.Equal(t, Build, sourceOf(t, importer(t, f, replace)))
	require.Equal(t, Cache, sourceOf(t, importer(t, f, replace)), "another test needs no other program")

	require.NoError(t, os.WriteFile(filepath.Join(dir, "cmd/ddsctl/main.go"), []byte("package main\n\nfunc main() {}\n"), 0o600))
	require.Equal(t, Build, sourceOf(t, importer(t, f, replace)), "the checkout has changed")
}

func TestOnlyOtherModulesAreImporters(t *testing.T) {
	require.True(t, isImporter(&debug.BuildInfo{Path: "example.com/app.test", Main: debug.Module{Path: "example.com/app"}}))
	require.True(t, isImporter(&debug.BuildInfo{Path: "command-line-arguments.test"}))
	require.False(t, isImporter(&debug.BuildInfo{Path: "command-line-arguments"}))
	require.False(t, running().imported)
}

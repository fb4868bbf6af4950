package implement

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// starters returns the files of each pattern's starter, by the pattern's number.
func starters(t *testing.T, l Language) (all []map[string][]byte) {
	entries, err := labs.Implementable()
	require.NoError(t, err)
	for _, e := range entries {
		p, err := Open(t.Context(), e.Slug)
		require.NoError(t, err)
		files, err := p.Starter(l)
		require.NoError(t, err)
		all = append(all, files)
	}
	return all
}

// runTool runs a program of this machine. The test is skipped if it is missing.
func runTool(t *testing.T, name string, args ...string) {
	if exec.CommandContext(t.Context(), name, "--version").Run() != nil {
		t.Skip(name + " is not installed")
	}
	out, err := exec.CommandContext(t.Context(), name, args...).CombinedOutput()
	require.NoError(t, err, "%s", out)
}

func TestAStarterBringsOnlyTheSharedFilesThatItUses(t *testing.T) {
	p, err := Open(t.Context(), "prometheus-adapter")
	require.NoError(t, err)
	for language, want := range map[*Language][]string{
		&Python:     {contractFile, "main.py"},
		&Java:       {contractFile, "Http.java", "Main.java", "Redis.java"},
		&JavaScript: {contractFile, "main.js", "redis.js", "web.js"},
		&Docker:     {contractFile, "Dockerfile"},
	} {
		dir := t.TempDir()
		_, err := StartFolder(p, dir, *language)
		require.NoError(t, err)
		entries, err := os.ReadDir(dir)
		require.NoError(t, err)
		var names []string
		for _, entry := range entries {
			names = append(names, entry.Name())
		}
		require.Equal(t, want, names)
		again, err := OpenFolder(dir, Language{})
		require.NoError(t, err)
		require.Equal(t, language.Name, again.Language.Name)
	}
}

func TestEveryStarterInJavaCompiles(t *testing.T) {
	dir := t.TempDir()
	var list []byte
	for i, files := range starters(t, Java) {
		require.NoError(t, os.Mkdir(filepath.Join(dir, fmt.Sprint(i)), 0o700))
		for name, text := range files { // with a package for each, one call compiles all
			file := filepath.Join(dir, fmt.Sprint(i), name)
			require.NoError(t, workbench.Create(file, fmt.Appendf(nil, "package p%d; %s", i, text)))
			list = fmt.Appendf(list, "%q\n", filepath.ToSlash(file))
		}
	}
	sources := filepath.Join(dir, "sources")
	require.NoError(t, workbench.Create(sources, list))
	t.Setenv("JAVA_TOOL_OPTIONS", "-XX:-UsePerfData") // its statistics would leave a folder in /tmp
	runTool(t, "javac", "-J-XX:TieredStopAtLevel=1", "-Werror", "-d", dir, "@"+sources)
}

func TestEveryStarterInJavaScriptIsValidAndFindsItsFiles(t *testing.T) {
	const check = `for (const file of process.argv.slice(1)) {
		const text = require("fs").readFileSync(file, "utf8");
		new (require("vm").Script)(text, { filename: file });
		const { resolve } = require("module").createRequire(file);
		for (const [, name] of text.matchAll(/require\("(.*?)"\)/g)) resolve(name);
	}`
	args := []string{"-e", check}
	for _, files := range starters(t, JavaScript) {
		dir := t.TempDir()
		for _, name := range slices.Sorted(maps.Keys(files)) {
			require.NoError(t, workbench.Create(filepath.Join(dir, name), files[name]))
			args = append(args, filepath.Join(dir, name))
		}
	}
	runTool(t, "node", args...)
}

package ddsctl_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const patches = ".ci/patches"

func folderOfPackage(t *testing.T, importPath string) string {
	t.Helper()
	folder, err := exec.CommandContext(t.Context(), "go", "list", "-find", "-f", "{{.Dir}}", importPath).Output()
	require.NoError(t, err, importPath)
	return strings.TrimSpace(string(folder))
}

// The build only warns about an outdated patch, so that it also works with later versions of Go.
func TestEveryPatchApplies(t *testing.T) {
	if _, err := exec.LookPath("patch"); err != nil {
		t.Skip("patch is not installed")
	}
	require.NoError(t, fs.WalkDir(os.DirFS(patches), ".", func(name string, _ fs.DirEntry, err error) error {
		if file, ok := strings.CutSuffix(name, ".diff"); ok {
			original := filepath.Join(folderOfPackage(t, filepath.Dir(file)), filepath.Base(file))
			output, err := exec.CommandContext(t.Context(), "patch", "--force", "--fuzz=0", "--output", filepath.Join(t.TempDir(), "patched"),
				original, filepath.Join(patches, name)).CombinedOutput()
			assert.NoError(t, err, "%s: %s", name, output)
		}
		return err
	}))
}

// submatches returns the first group of each match.
func submatches(pattern, text string) (found []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		found = append(found, match[1])
	}
	return found
}

func concatenate(t *testing.T, files ...string) string {
	t.Helper()
	var all strings.Builder
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		all.Write(text)
	}
	return all.String()
}

// This also covers the branches of templates that no test executes. It does not know the types in a template, so it
// treats a field as a method if any type has a method with that name.
func TestTemplatesCanCallTheirMethods(t *testing.T) {
	help := filepath.Join(folderOfPackage(t, "github.com/spf13/cobra"), "command.go")
	code := []string{help, filepath.Join(folderOfPackage(t, "github.com/spf13/pflag"), "flag.go")}
	templates := []string{help, "cmd/ddsctl/root.go"}
	for _, s := range sources(t) {
		if s.test() {
			continue
		}
		code = append(code, s.file)
		if slices.Contains(s.imports, "html/template") || slices.Contains(s.imports, "text/template") {
			beside, _ := filepath.Glob(s.room() + "/*.html")
			below, _ := filepath.Glob(s.room() + "/*/*.html")
			templates = slices.Concat(templates, []string{s.file}, beside, below)
		}
	}
	methods := submatches(`\nfunc \([^)]+\) ([A-Z]\w*)`, concatenate(t, code...))
	for _, value := range []any{time.Time{}, time.Second} {
		for method := range reflect.TypeOf(value).Methods() {
			methods = append(methods, method.Name)
		}
	}
	actions := strings.Join(submatches(`\{\{([^{}]*)\}\}`, concatenate(t, templates...)), " ")
	used := slices.Compact(slices.Sorted(slices.Values(submatches(`\.([A-Z]\w*)`, actions))))
	require.Subset(t, used, []string{"UseLine", "IsZero"}, "the templates were not found")

	const list = patches + "/text/template/methods.go"
	callable := concatenate(t, list)
	for _, name := range used {
		entry := "\tcase \"" + name + "\":\n\t\treturn v.MethodByName(\"" + name + "\")\n"
		if slices.Contains(methods, name) && !strings.Contains(callable, entry) {
			t.Errorf("a template uses .%s; add this to %s:\n%s", name, list, entry)
		}
	}
}

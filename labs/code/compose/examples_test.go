package compose_test

import (
	"errors"
	"io/fs"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

// reference returns the folder of the specification's reference implementation, whose module contains examples.
func reference(t *testing.T) string {
	t.Helper()
	ostest.NeedsGo(t)
	out, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.Dir}}", "github.com/compose-spec/compose-go/v2").Output()
	require.NoError(t, err)
	return strings.TrimSpace(string(out))
}

// byReference loads a file with the reference implementation.
func byReference(t *testing.T, file string) (*types.Project, error) {
	t.Helper()
	return loader.LoadWithContext(t.Context(), types.ConfigDetails{WorkingDir: filepath.Dir(file), ConfigFiles: []types.ConfigFile{{Filename: file}},
		Environment: types.Mapping{}}, func(o *loader.Options) {
		o.SetProjectName("example", true)
		o.Profiles = []string{"*"}
	})
}

// TestTheExamplesOfTheReferenceAreLoadedOrRefusedByLine loads each valid example of the reference implementation.
func TestTheExamplesOfTheReferenceAreLoadedOrRefusedByLine(t *testing.T) {
	root := reference(t)
	var refused []string
	loaded := 0
	err := filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		ext := filepath.Ext(file)
		if err != nil || entry.IsDir() || ext != ".yaml" && ext != ".yml" || !strings.Contains(file, "testdata") {
			return err
		}
		want, err := byReference(t, file)
		if err != nil || len(want.Services) == 0 {
			return nil // a part of another example, or an example of a mistake
		}
		name, err := filepath.Rel(root, file)
		require.NoError(t, err)
		have, err := compose.Load(t.Context(), compose.Input{Dir: filepath.Dir(file), Files: []string{file}}, compose.Options{Name: "example", Profiles: []string{"*"}, Trust: true})
		if err == nil {
			loaded++
			require.Equal(t, want.ServiceNames(), have.Project.ServiceNames(), name)
			for _, service := range want.ServiceNames() {
				a, b := want.Services[service], have.Project.Services[service]
				require.Equal(t, a.Image, b.Image, "%s %s", name, service)
				require.Equal(t, a.Command, b.Command, "%s %s", name, service)
				require.Equal(t, a.Environment, b.Environment, "%s %s", name, service)
				require.Equal(t, a.DependsOn, b.DependsOn, "%s %s", name, service)
			}
			return nil
		}
		var problems diag.Problems
		require.True(t, errors.As(err, &problems), "%s: refused without a line: %v", name, err)
		refused = append(refused, filepath.ToSlash(name))
		for _, p := range problems {
			require.NotZero(t, p.Line, "%s: %s", name, p.Text)
		}
		return nil
	})
	require.NoError(t, err)
	require.Greater(t, loaded, 30, "this looks in the wrong place")
	require.ElementsMatch(t, []string{
		"loader/testdata/compose-test-extends-with-context-url-imported.yaml", // a build context that is a URL
		"loader/testdata/compose-test-extends-with-context-url.yaml",
		"loader/testdata/golden/web-stack.golden.yaml", // lifecycle hooks
		"loader/testdata/golden/web-stack.yaml",
	}, refused)
}

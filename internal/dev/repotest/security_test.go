package repotest

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// defences maps the title of each defence to the tests that verify it.
const defences = "internal/dev/repotest/testdata/defences.yaml"

// TestEveryDefenceNamesTestsThatExist checks SECURITY.md: each item of its lists is a defence, and needs tests.
func TestEveryDefenceNamesTestsThatExist(t *testing.T) {
	t.Chdir(root)
	there := testNames(t)
	var tests map[string][]string
	require.NoError(t, yaml.Unmarshal([]byte(read(t, defences)), &tests))
	var described []string
	for _, found := range regexp.MustCompile(`(?m)^- (?:\*\*(.+?)\.\*\*)?`).FindAllStringSubmatch(read(t, "SECURITY.md"), -1) {
		described = append(described, found[1])
	}
	require.ElementsMatch(t, described, slices.Collect(maps.Keys(tests)), "list A is SECURITY.md, list B %s", defences)
	require.Greater(t, len(described), 15, "this test looks in the wrong place")
	for defence, names := range tests {
		assert.NotEmpty(t, names, "%s names no test for %q", defences, defence)
		for _, name := range names {
			assert.True(t, there[name], "%s names %s, which does not exist", defences, name)
		}
	}
}

// testNames returns the test functions and scripts below the working directory.
func testNames(t *testing.T) map[string]bool {
	there := map[string]bool{}
	function := regexp.MustCompile(`(?m)^func ((?:Test|Fuzz)\w+)\(`)
	err := filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || entry.IsDir():
			return err
		case filepath.Ext(name) == ".txtar":
			there[entry.Name()] = true
		case strings.HasSuffix(name, "_test.go"):
			text, err := os.ReadFile(name)
			if err != nil {
				return err
			}
			for _, found := range function.FindAllStringSubmatch(string(text), -1) {
				there[found[1]] = true
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return there
}

package repotest

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A rule or a flag with a path that has moved matches nothing, and no tool reports that. The program ciplan checks its
// own paths.
func TestThePathsInTheLintersRulesExist(t *testing.T) {
	t.Chdir(root)
	paths := regexp.MustCompile(`(?:\$\{config-path\}|` + regexp.QuoteMeta(module) + `)/([\w/-]+)`)

	found := paths.FindAllStringSubmatch(read(t, ".golangci.yml"), -1)
	require.Greater(t, len(found), len(layers))
	for _, match := range found {
		assert.DirExists(t, match[1], ".golangci.yml names it")
	}
}

func TestEachLayerHasOneRule(t *testing.T) {
	t.Chdir(root)
	for _, layer := range layers {
		if layer != "bench" {
			assert.Contains(t, read(t, ".golangci.yml"), " layer-"+layer+":\n")
		}
	}
}

func TestTheVariablesThatTheReleaseSetsExist(t *testing.T) {
	t.Chdir(root)
	flags := regexp.MustCompile(`-X ` + regexp.QuoteMeta(module) + `/([\w/]+)\.(\w+)=`)

	found := flags.FindAllStringSubmatch(read(t, ".goreleaser.yaml"), -1)
	require.NotEmpty(t, found)
	for _, match := range found {
		files, err := os.ReadDir(match[1])
		require.NoError(t, err)

		var code string
		for _, file := range files {
			code += read(t, match[1]+"/"+file.Name())
		}
		assert.Regexp(t, `(?m)^var `+match[2]+` `, code)
	}
}

package repotest

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// newerBash matches what the bash 3.2 of macOS lacks or treats differently.
var newerBash = map[string]*regexp.Regexp{
	"mapfile":                        regexp.MustCompile(`\b(mapfile|readarray|coproc)\b`),
	"associative arrays, references": regexp.MustCompile(`\b(declare|local) -[a-z]*[Agn]`),
	"${name^^} and ${name@Q}":        regexp.MustCompile(`\$\{\w+(\^|,|@\w)`),
	"negative indexes":               regexp.MustCompile(`\$\{\w+\[-\d`),
	"|&, &>> and wait -n":            regexp.MustCompile(`\|& |&>>|\bwait -n\b`),
	"an empty array under set -u":    regexp.MustCompile(`\w=\(\)`),
}

// These scripts run in `make lab`, `make test` and `make lint`. The others need Linux anyway.
func TestTheDailyScriptsAvoidWhatTheBashOfMacOSLacks(t *testing.T) {
	t.Chdir(root)
	scripts := []string{"Makefile", ".ci/setup", ".ci/lab", ".ci/tests/engine-optional", ".ci/tests/run",
		".ci/tests/everyday", ".ci/lib/tests",
		".ci/tool", ".ci/lib/progress", ".ci/lib/idle"}
	linters, err := filepath.Glob(".ci/lint/*")
	require.NoError(t, err)
	for _, linter := range linters {
		if filepath.Ext(linter) == "" {
			scripts = append(scripts, linter)
		}
	}
	for _, script := range scripts {
		for line := range strings.Lines(read(t, script)) {
			for feature, pattern := range newerBash {
				assert.NotRegexp(t, pattern, line, "%s uses %s", script, feature)
			}
		}
	}
}

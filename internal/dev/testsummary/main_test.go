package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEachFailureGetsOneCommand(t *testing.T) {
	events := strings.ReplaceAll(`
{"Action":"pass","Package":"MODULE/labs","Test":"TestPasses"}
{"Action":"fail","Package":"MODULE/labs","Test":"TestOpen/a_user's_lab_(2)"}
{"Action":"fail","Package":"MODULE/labs","Test":"TestOpen"}
{"Action":"fail","Package":"MODULE/labs","Test":"TestOpenAgain"}
{"Action":"fail","Package":"MODULE/labs"}
{"Action":"build-fail","ImportPath":"MODULE/tui [MODULE/tui.test]"}
{"Action":"fail","Package":"MODULE/tui","FailedBuild":"MODULE/tui [MODULE/tui.test]"}
{"Action":"skip","Package":"MODULE/bench"}
`, "MODULE", module)

	var out strings.Builder
	require.NoError(t, summarize(&out, strings.NewReader(events), []string{"CGO_ENABLED=0"}))

	require.Equal(t, `
To repeat each failure:

    CGO_ENABLED=0 go test -trimpath -gcflags=all=-dwarf=false ./labs -run '^TestOpen$/^a_user'\''s_lab_\(2\)$'
    CGO_ENABLED=0 go test -trimpath -gcflags=all=-dwarf=false ./labs -run '^TestOpenAgain$'
    CGO_ENABLED=0 go test -trimpath -gcflags=all=-dwarf=false ./tui
`, out.String())
}

func TestTheSlowestPackagesComeBeforeTheFailures(t *testing.T) {
	events := strings.ReplaceAll(`
{"Action":"pass","Package":"MODULE/a","Elapsed":2}
{"Action":"pass","Package":"MODULE/b","Test":"TestLong","Elapsed":300}
{"Action":"pass","Package":"MODULE/b","Elapsed":315.2}
{"Action":"fail","Package":"MODULE/c","Elapsed":40}
{"Action":"pass","Package":"MODULE/d","Elapsed":9.7}
{"Action":"pass","Package":"MODULE/e","Elapsed":5}
{"Action":"pass","Package":"MODULE/f","Elapsed":3}
`, "MODULE", module)

	var out strings.Builder
	require.NoError(t, summarize(&out, strings.NewReader(events), nil))

	require.Equal(t, `
The slowest packages:

    315 s  ./b
     40 s  ./c
     10 s  ./d
      5 s  ./e
      3 s  ./f

To repeat each failure:

    go test -trimpath -gcflags=all=-dwarf=false ./c
`, out.String())
}

func TestAQuickRunWithoutAFailurePrintsNothing(t *testing.T) {
	var out strings.Builder
	require.NoError(t, summarize(&out, strings.NewReader(`{"Action":"pass","Package":"labs"}`), nil))
	require.Empty(t, out.String())
}

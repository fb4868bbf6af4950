package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

const (
	code = `package p

const most = 2 + 1

func label(n int) (text string) {
	if n > most {
		text = "many" + "!"
	}
	return
}

func count(n *int) { *n++ }
`
	weakTest = `package p

import "testing"

func TestLabel(t *testing.T) {
	n := 8
	count(&n)
	if n != 9 || label(n) == "" {
		t.Fail()
	}
}
`
	report = `{"files": [{"file_name": "testdata/p.go", "mutations": [
		{"type": "ARITHMETIC_BASE", "line": 3, "column": 16},
		{"type": "ARITHMETIC_BASE", "line": 7, "column": 17},
		{"type": "CONDITIONALS_BOUNDARY", "line": 6, "column": 7},
		{"type": "CONDITIONALS_NEGATION", "line": 6, "column": 7},
		{"type": "INCREMENT_DECREMENT", "line": 12, "column": 24}]}]}`
)

func TestOnlyAMutantThatCompilesAndFailsAPassingTestIsKilled(t *testing.T) {
	ostest.NeedsGo(t)
	tryWith := func(test string) (string, error) {
		o := options{folder: t.TempDir(), sample: 3}
		files := map[string]string{"go.mod": "module p\n", "p.go": code, "p_test.go": test}
		require.NoError(t, writeFiles(o.folder, files))
		sources, err := readSources(o.folder, nil)
		require.NoError(t, err)
		all, err := mutantsIn([]byte(report), sources)
		require.NoError(t, err)
		var out strings.Builder
		err = try(t.Context(), o, all, t.TempDir(), &out)
		return out.String(), err
	}
	out, err := tryWith(weakTest)
	require.NoError(t, err)
	require.Regexp(t, `^survived .*p.go:6:7: > becomes >= in: if n > most {\n`, out)
	require.Contains(t, out, "of 3 mutants, 2 were killed, 0 timed out, and 1 survived")

	_, err = tryWith(strings.Replace(weakTest, "n != 9", "n == 9", 1))
	require.ErrorContains(t, err, "the tests fail without a mutant")
}

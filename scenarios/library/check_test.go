package library

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestEveryScenarioOfTheLibraryFitsItsLab(t *testing.T) {
	all, err := List()
	require.NoError(t, err)
	for _, found := range all {
		require.NoError(t, found.Check(t.Context(), labs.Options{}), found.Name)
	}
}

func TestNamesThatTheLabDoesNotHaveAreFoundWithoutARun(t *testing.T) {
	const good = `version: 1
title: A replica dies
lab: replicated-service
phases:
  - {name: calm, for: 6s, traffic: [{workload: readers, rate: 5}]}
  - name: loss
    for: 8s
    steps:
      - {name: kill, inject: [kill, dictionary-2]}
      - {name: slow, inject: [delay, "balancer->dictionary-3", --delay, 5ms]}
      - {name: more, scale: {dictionary: 5}}
      - {name: fifth, inject: [kill, dictionary-5]}
expect:
  - errors{workload=readers} < 1% during calm
  - cpu{node=dictionary-1} < 1
`
	lab, err := labs.Open(t.Context(), "replicated-service", labs.Options{})
	require.NoError(t, err)
	text := strings.ReplaceAll(good, "readers", lab.Workloads()[0].Name)
	check := func(old, new string) error {
		require.Contains(t, text, old)
		file := filepath.Join(t.TempDir(), "mine.yaml")
		require.NoError(t, os.WriteFile(file, []byte(strings.Replace(text, old, new, 1)), 0o600))
		found, err := Open(file)
		require.NoError(t, err)
		return found.Check(t.Context(), labs.Options{})
	}
	require.NoError(t, check("title", "title"))
	require.NoError(t, check("cpu{node=dictionary-1} < 1", "errors{from=balancer,to=dictionary} < 1%"))
	require.NoError(t, check("kill, dictionary-2", "kill, 'dictionary-*'"))
	require.NoError(t, check("kill, dictionary-2", "kill, 'label:tier=cache'"))
	for _, test := range []struct{ old, new, want string }{
		{"kill, dictionary-2", "kill, dictonary-2", `mine.yaml:9`},
		{"kill, dictionary-2", "kill, dictonary-2", `no node or service "dictonary-2"; did you mean "dictionary-2"?`},
		{"kill, dictionary-2", "kill, 'dictonary-*'", `no node or service of the lab matches "dictonary-*"`},
		{"balancer->", "balancr->", `did you mean "balancer"?`},
		{"kill, dictionary-5", "kill, dictionary-6", `no node or service "dictionary-6"`},
		{"{dictionary: 5}", "{directory: 5}", `no service "directory"`},
		{"lab: replicated-service", "lab: replicated_service", "replicated-service"},
		{"errors{workload=", "errors{workload=x", `no workload "x`},
		{"workload: ", "workload: x", `no workload "x`},
		{"cpu{node=dictionary-1} < 1", "errors{to=dictonary} < 1%", `no node or service "dictonary"`},
		{"{node=dictionary-1}", "{node=dictionary-7}", `no node "dictionary-7"`},
	} {
		require.ErrorContains(t, check(test.old, test.new), test.want)
	}
}

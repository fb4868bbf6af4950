package main

import (
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCentralCodeIsPlayedByWhatImportsIt(t *testing.T) {
	for file, want := range map[string]string{
		"scenarios/explore/calls/judge.go": "sweep of AWorker",
		"scenarios/step/step.go":           "sweep of AWorker",
		"runtime/reqkind/any.go":           "slow tests wire",
		"scenarios/exercise/collect.go":    "slow tests lessons",
		"internal/workspace/ensure.go":     "lab sharded-redis",
		"cmd/ddsctl/main.go":               "slow tests scripts",
	} {
		p := planFor(t, defaultLimit, file)
		assert.NotEmpty(t, p.chosen, file)
		assert.Contains(t, namesOf(slices.Concat(p.chosen, p.leftOut)), want, file)
	}
	sweep := planFor(t, defaultLimit, "scenarios/explore/calls/judge.go")
	assert.Contains(t, script(sweep.steps()), "make calls-test ONLY=AWorker\n")
}

func TestEveryPackageOfTheProgramChoosesSomething(t *testing.T) {
	packages := (&source{fsys: os.DirFS(root)}).reachable(program)
	require.Greater(t, len(packages), 200)
	for folder := range packages {
		assert.NotEmpty(t, planFor(t, defaultLimit, folder+"/any.go").chosen, folder)
	}
}

func TestANewImportNeedsNoLineInAList(t *testing.T) {
	const file = "lib/property/any.go"
	require.Empty(t, planFor(t, defaultLimit, file).chosen)

	suites, err := loadEdited("tui/model.go", "package tui\nimport \""+module+"lib/property\"\n")
	require.NoError(t, err)
	p := newPlan(suites, changeSet{files: []string{file}}, minutes(defaultLimit))
	require.NotEmpty(t, p.chosen)
	assert.Equal(t, "slow tests dashboard", p.chosen[0].String())
	assert.Equal(t, "code that it imports: "+file, p.chosen[0].reason)
}

func TestDistantImportersOnlyFillAShortPlan(t *testing.T) {
	p := planFor(t, defaultLimit, "tui/model.go")
	assert.Equal(t, "slow tests dashboard", p.chosen[0].String())
	assert.LessOrEqual(t, p.duration, minutes(guessLimit))
	assert.NotEmpty(t, p.leftOut)
	assert.NotContains(t, namesOf(slices.Concat(p.chosen, p.leftOut)), "slow tests wire")
}

func TestAChangeOfTheModulesAffectsEveryLabAndSlowTest(t *testing.T) {
	suites, err := projectSuites()
	require.NoError(t, err)
	p := planFor(t, defaultLimit, "go.mod")
	for _, s := range suites {
		if s.kind == labKind || s.kind == slowKind {
			assert.True(t, p.mentions(s), s.String())
		}
	}
	assert.ElementsMatch(t, namesOf(p.chosen),
		[]string{"lab sharded-redis", "lab deadlines", "lab etcd-cluster", "vet for macOS and Windows"})
}

func TestTheCodeBesideTheLabsIsPlayedLikeOtherCode(t *testing.T) {
	for file, want := range map[string]string{
		"labs/embed.go":                       "lab sharded-redis",
		"labs/code/format/any.go":             "lab sharded-redis",
		"labs/code/compose/any.go":            "slow tests compose",
		"labs/code/export/any.go":             "slow tests catalogue",
		"labs/code/labs/class.go":             "page write-a-lab",
		"labs/code/internal/classcopy/any.go": "page write-a-lab",
	} {
		p := planFor(t, defaultLimit, file)
		assert.Contains(t, namesOf(slices.Concat(p.chosen, p.leftOut)), want, file)
	}
}

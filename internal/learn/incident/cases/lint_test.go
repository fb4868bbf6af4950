package cases

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestTheCasesOfTheCatalogueHaveNoProblems(t *testing.T) {
	all, err := Catalogue()
	require.NoError(t, err)
	for _, c := range all {
		lab, err := sharedLab(t, c.Lab, c.Variant)
		require.NoError(t, err)
		require.NoError(t, c.lint(lab), "incident %d", c.Seed)
	}
}

func TestAHarmfulChangeDoesNotStandOutByItsLook(t *testing.T) {
	all, err := Catalogue()
	require.NoError(t, err)
	for look, has := range map[string]func(labs.Replacement) bool{
		"adds lines": func(e labs.Replacement) bool {
			return strings.Count(e.New, "\n") > strings.Count(e.Old, "\n")
		},
		"edits a file of a service": func(e labs.Replacement) bool { return e.File != "compose.yaml" },
	} {
		for _, c := range all {
			if c.Change != nil && slices.ContainsFunc(c.Change.Edits, has) {
				alike := slices.ContainsFunc(editsOf(c.Harmless), has)
				require.True(t, alike, "only the cause of incident %d %s", c.Seed, look)
			}
		}
	}
}

func TestTheStuckPartOfANodeStandsForIt(t *testing.T) {
	c := Case{Message: &Message{Node: "functions", Part: "account"}}
	lab := telemetry.Snapshot{Nodes: []telemetry.Node{{Name: "functions"}, {Name: "accounts"}}}
	for place, right := range map[string]bool{"account": true, "functions": true, "accounts": false} {
		j, err := c.Judge(Answer{[]string{place}, badMessage}, lab)
		require.NoError(t, err)
		require.Equal(t, right, j.Right, place)
	}
}

func TestEvidenceNamesTheVersionOfAClassOnlyIfItHasChangedTheCase(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "sharded-redis")
	_, err := labs.Init(t.Context(), "sharded-redis", dir)
	require.NoError(t, err)
	const file = "version: 1\ncases:\n- {seed: 1, level: easy, fault: [kill, NODE], cause: x, sign: {text: y}}\n"
	require.NoError(t, labs.MarkFromClass(dir, "0123456789abcdef"))
	for node, want := range map[string]string{"redis-2": "", "redis-1": "0123456789abcdef"} {
		text := strings.Replace(file, "NODE", node, 1)
		require.NoError(t, os.WriteFile(filepath.Join(dir, "incidents.yaml"), []byte(text), 0o600))
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)
		own, err := Of(lab)
		require.NoError(t, err)
		require.Equal(t, want, own[0].LabVersion, node)
	}
}

func TestAnEditNeedsOnePlaceInAnOrdinaryFileOfTheLab(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "deadlines")
	_, err := labs.InitForLearner(t.Context(), "deadlines", dir)
	require.NoError(t, err)
	lab, err := labs.Open(t.Context(), dir, labs.Options{Variant: "fitting"})
	require.NoError(t, err)
	for says, edit := range map[string]labs.Replacement{
		"contains it 0 times":   {File: "gateway.yaml", Old: "no such text"},
		`must contain "t" once`: {File: "gateway.yaml", Old: "t"},
		"does not exist":        {File: "a/../../outside"},
		"start with a dot":      {File: ".class.json"},
		"contains the hints":    {File: "lab.yaml"},
	} {
		require.ErrorContains(t, Edit(lab, []labs.Replacement{edit}), says)
	}
	require.NoError(t, Edit(lab, []labs.Replacement{{File: "orders.yaml", Old: "calls:", New: "work: 1ms\ncalls:"}}))
	text, err := os.ReadFile(filepath.Join(dir, "orders-fitting.yaml"))
	require.NoError(t, err)
	require.Contains(t, string(text), "work: 1ms", "the variant's file is the one in use")
}

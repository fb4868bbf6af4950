package experiment

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestThePageShowsTheFilesOfTheRecipe(t *testing.T) {
	const project = "../../../testdata/signup"
	page, err := os.ReadFile("../../../docs/compare.md")
	require.NoError(t, err)
	for _, name := range []string{"compose.test.yaml", "mail.py", "lab.yaml"} {
		text, err := os.ReadFile(filepath.Join(project, name))
		require.NoError(t, err)
		require.Contains(t, string(page), "\n"+string(text)+"```\n", name)
	}

	t.Setenv("COMPOSE_FILE", "compose.yaml"+string(os.PathListSeparator)+"compose.test.yaml")
	o := Options{Ref: project, Before: "main", Faults: []string{"kill db"}}
	lab, err := o.open(t.Context())
	require.NoError(t, err)
	require.Equal(t, "mail", *lab.Project.Services["web"].Environment["SMTP_HOST"])

	plans, err := plansOf(o, lab, "main")
	require.NoError(t, err)
	require.Len(t, plans[0].Workloads, 1)
	require.True(t, plans[0].Invariants[0].Command.PrintsNumber(), "or the rounds would start without data")
}

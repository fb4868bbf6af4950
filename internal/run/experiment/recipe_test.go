package experiment

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"
)

func TestThePageShowsTheFilesOfTheRecipe(t *testing.T) {
	const project = "../../../testdata/signup"
	page, err := os.ReadFile("../../../docs/compare.md")
	require.NoError(t, err)
	for _, name := range []string{"compose.test.yaml", "lab.yaml"} {
		text, err := os.ReadFile(filepath.Join(project, name))
		require.NoError(t, err)
		require.Contains(t, string(page), "\n"+string(text)+"```\n", name)
	}
	require.Contains(t, string(page), "](../testdata/signup/mail.py)")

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

func TestTheWorkflowOfThePageChecksItsBinaryAndCreatesItsSettingsFirst(t *testing.T) {
	page, err := os.ReadFile("../../../docs/compare.md")
	require.NoError(t, err)
	block := regexp.MustCompile("(?s)```yaml\n(name: Resilience\n.*?)```").FindSubmatch(page)
	require.NotNil(t, block)

	var workflow struct {
		Jobs map[string]struct{ Steps []struct{ Run string } }
	}
	require.NoError(t, yaml.Unmarshal(block[1], &workflow))
	var script strings.Builder
	for _, step := range workflow.Jobs["experiment"].Steps {
		script.WriteString(step.Run + "\n")
	}
	require.Regexp(t, `(?s)sha256sum --check\n.* \.env\n.*ddsctl experiment `, script.String())
}

package cataloguetest

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// limitedAfterEdit changes a file in a learner's copy, and returns the services that get a CPU limit from that.
func limitedAfterEdit(t *testing.T, slug, file string) (limited []string) {
	dir := t.TempDir()
	_, err := labs.InitForLearner(t.Context(), slug, dir)
	require.NoError(t, err)
	text, err := os.ReadFile(filepath.Join(dir, file))
	require.NoError(t, err)
	fixture.Write(t, dir, map[string]string{file: string(text) + "# mine\n"})

	for name, service := range fixture.Open(t, dir, "").Project.Services {
		if service.CPUS > 0 {
			require.Positive(t, service.MemLimit, name)
			require.Positive(t, service.PidsLimit, name)
			limited = append(limited, name)
		}
	}
	slices.Sort(limited)
	return limited
}

func TestEveryProgramOfALearnerRunsWithLimits(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	isProgram, limited := regexp.MustCompile(`\.(py|sh|js)$`), map[string][]string{}

	for _, entry := range catalogue {
		for _, ex := range embeddedLab(t, entry.Slug, "").Format.Exercises {
			if ex.Edit == nil {
				continue
			}
			for _, file := range ex.Edit.Files {
				if name := entry.Slug + "/" + file; isProgram.MatchString(file) && limited[name] == nil {
					limited[name] = limitedAfterEdit(t, entry.Slug, file)
					require.NotEmpty(t, limited[name], name)
				}
			}
		}
	}

	require.Equal(t, []string{"database", "gateway", "orders"}, limited["deadlines/service.py"])
	require.Equal(t, []string{"mailer"}, limited["signup-flow/mailer.py"])
	require.Empty(t, limitedAfterEdit(t, "thundering-herd", "web.yaml"), "settings are no program")
}

package cataloguetest

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// TestMain runs the tests in the folder labs.
func TestMain(m *testing.M) {
	if err := os.Chdir("../../.."); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	os.Exit(m.Run())
}

var embeddedLabs = map[[2]string]*labs.Lab{}

// embeddedLab opens a lab of the catalogue once for all tests, which must neither change it nor run in parallel.
func embeddedLab(t *testing.T, slug, variant string) *labs.Lab {
	t.Helper()
	key := [2]string{slug, variant}
	if embeddedLabs[key] == nil {
		embeddedLabs[key] = fixture.Open(t, slug, variant)
	}
	return embeddedLabs[key]
}

// TestEveryLabOfTheCatalogueIsInOrder finds the labs in the folders, so a new lab needs no entry here.
func TestEveryLabOfTheCatalogueIsInOrder(t *testing.T) {
	folders, err := filepath.Glob("ch*/*")
	require.NoError(t, err)
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	require.Len(t, entries, len(folders), "every folder of a chapter is a lab")
	findings, err := labs.LintCatalogue(t.Context(), labs.LintOptions{})
	require.NoError(t, err)
	require.Empty(t, diag.Problems(findings).Error())

	slugs, ports := map[string]bool{}, map[string]string{}
	for _, entry := range entries {
		t.Run(entry.Slug, func(t *testing.T) {
			require.False(t, slugs[entry.Slug], "a slug is there once")
			slugs[entry.Slug] = true
			for _, text := range []string{entry.Title, entry.Pattern, entry.Summary} {
				require.NotEmpty(t, text)
			}
			require.Positive(t, entry.SecondEdition)

			lab := embeddedLab(t, entry.Slug, "")
			require.Equal(t, entry.Title, lab.Title)
			first, second := format.Chapters(lab.Format.Edition, lab.Format.Chapter)
			require.Equal(t, []any{first, second, lab.Format.Summary}, []any{entry.Chapter, entry.SecondEdition, entry.Summary})
			require.Equal(t, entry.Slug, lab.Project.Name, "the Compose file names the project as the lab")
			require.NotEmpty(t, lab.Guide())
			require.NotEmpty(t, lab.Try(), "`try` and `urls` in lab.yaml say what to do first")
			ofExperiments := labs.Lab{Format: &format.Lab{Experiments: lab.Format.Experiments}}
			for _, suggested := range ofExperiments.Try() {
				for _, own := range lab.Format.Try {
					require.NotEqual(t, suggested.Run, own.Run, "`try` repeats the fault of an experiment")
				}
			}
			require.GreaterOrEqual(t, len(lab.Format.Exercises), 3, "exercises")
			require.NotEmpty(t, lab.Format.Answers, "lab.yaml names the answers file")
			for _, name := range []string{labs.FormatFile, lab.Format.Answers} {
				text, err := os.ReadFile(filepath.Join(entry.Path, name))
				require.NoError(t, err)
				require.NotContains(t, string(text), "sealed:", "%s: open it for reviewers with `ddsctl lab seal --open`", name)
				_, err = lab.File(name)
				require.ErrorContains(t, err, "the exercises")
			}
			for _, e := range lab.Format.Exercises {
				require.True(t, e.Explanation.Sealed(), "%s: has an explanation in the answers file", e.ID)
				require.NotEmpty(t, e.Hints, e.ID)
			}
			for _, service := range lab.Project.Services {
				require.NotEmpty(t, lab.Service(service.Name).Kind, service.Name)
				for _, port := range service.Ports {
					require.Empty(t, ports[port.Published], "port %s of the host: labs can run side by side", port.Published)
					ports[port.Published] = entry.Slug
				}
			}
			desired, err := plan.Want(lab.Spec())
			require.NoError(t, err)
			require.NotEmpty(t, desired.Services)

			folder, err := labs.Open(t.Context(), "./"+entry.Path, labs.Options{})
			require.NoError(t, err, "the same folder on disk opens too")
			same, err := plan.Want(folder.Spec())
			require.NoError(t, err)
			for i := range desired.Services {
				require.Equal(t, desired.Services[i].Hash, same.Services[i].Hash,
					"%s: a copy of the lab recreates only what was changed in it", desired.Services[i].Name)
			}
		})
	}
}

// TestGuidesNameOnlyCommandsThatExist checks the code blocks of guides. Other tests run the commands.
func TestGuidesNameOnlyCommandsThatExist(t *testing.T) {
	commands := regexp.MustCompile(`^ddsctl (` +
		`lab (list|show|up|apply|scale|status|logs|exec|shell|url|watch|down|init|lint|seal|export)|dash|` +
		`traffic (start|stop|set|show|run)|fault (inject|list|heal)|scenario (list|show|run|report)|` +
		`exercise (list|show|check|hint|answer|progress)|class|image (list|build|docs|load)|doctor|version)\b`)
	guides, err := filepath.Glob("ch*/*/guide.md")
	require.NoError(t, err)
	require.NotEmpty(t, guides)
	for _, name := range guides {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		for line := range strings.Lines(string(text)) {
			if command, ok := strings.CutPrefix(strings.TrimSpace(line), "$ "); ok && strings.HasPrefix(command, "ddsctl") {
				require.Regexp(t, commands, command, name)
			}
		}
	}
}

// TestGuidesLeadBackToTheBook checks that a reader of either edition finds the chapter of a lab.
func TestGuidesLeadBackToTheBook(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, e := range entries {
		_, text, found := strings.Cut(embeddedLab(t, e.Slug, "").Guide(), "\n## In the book\n")
		require.True(t, found, "%s: the guide has no section \"In the book\"", e.Slug)
		first, second := e.Chapter, e.SecondEdition
		if first > 0 {
			require.Contains(t, text, fmt.Sprintf("Chapter %d, ", first), e.Slug)
			require.Contains(t, text, fmt.Sprintf("(chapter %d in the second edition)", second), e.Slug)
		} else {
			require.Contains(t, text, fmt.Sprintf("Chapter %d of the second edition", second), e.Slug)
		}
	}
}

func TestTheListOfLabsIsQuick(t *testing.T) {
	allocated := testing.AllocsPerRun(3, func() { _, _ = labs.Catalogue() })
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	// This measure does not depend on the machine: reading the headers takes a few thousand allocations per lab, and
	// opening a lab takes a hundred thousand.
	require.Less(t, allocated, float64(5000*len(entries)))
	opened := testing.AllocsPerRun(1, func() { _, _ = labs.Open(context.Background(), entries[0].Slug, labs.Options{}) })
	require.Greater(t, opened, allocated, "the list does not open labs")
}

// A class counts on it: it reads the exercises only when it needs them, and cannot report an error then.
func TestEveryEmbeddedLabHasExercisesWithoutBeingOpened(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	programs, err := labs.Implementable()
	require.NoError(t, err)
	slugs := labs.Briefs()
	for _, e := range entries {
		slugs = append(slugs, e.Slug)
	}
	for _, e := range programs {
		slugs = append(slugs, "implement-"+e.Slug)
	}
	for _, slug := range slugs {
		exercises, err := labs.Exercises(slug)
		require.NoError(t, err, slug)
		require.NotEmpty(t, exercises, slug)
	}
}

package lesson

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

var sharedLabs = map[string]*labs.Lab{}

// sharedLab opens a lab of the catalogue once for all tests, which must not change it.
func sharedLab(t *testing.T, slug string) *labs.Lab {
	if sharedLabs[slug] == nil {
		lab, err := labs.Open(t.Context(), slug, labs.Options{})
		require.NoError(t, err)
		sharedLabs[slug] = lab
	}
	return sharedLabs[slug]
}

// eachLesson runs a test for each lab of the catalogue.
func eachLesson(t *testing.T, test func(t *testing.T, lab *labs.Lab, steps []Step)) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		t.Run(entry.Slug, func(t *testing.T) {
			lab := sharedLab(t, entry.Slug)
			require.NotEmpty(t, lab.Format.Lesson, "lab.yaml declares the lesson")
			test(t, lab, Of(lab.Guide(), lab.Format))
		})
	}
}

func TestEveryDemonstrationOfTheCatalogueHasAClaimAndIsShort(t *testing.T) {
	eachLesson(t, func(t *testing.T, lab *labs.Lab, steps []Step) {
		require.NotContains(t, Outline(steps), "sealed:")
		require.Contains(t, lab.Guide(), "`ddsctl learn "+lab.Slug+"`", "the guide leads to the lesson")
		for _, s := range steps {
			if s.Declared == nil {
				continue
			}
			require.NotEmpty(t, s.Text, s.Title)
			require.NotEmpty(t, s.Declared.Claims, s.Title)
			commands := strings.Join(s.Commands, "\n")
			require.NotRegexp(t, `ddsctl (scenario run|explore|lab init) `, commands, s.Title)
			require.NotRegexp(t, `-o json *\|`, commands, "%s: a claim shows a figure with its name and unit", s.Title)
		}
	})
}

func TestEveryLessonEndsWithOneSourceThatOpenQuestionsHide(t *testing.T) {
	source := regexp.MustCompile(`\n## Further reading\n\n(\[[^]]+\]\(https?://[^ )]+\) \(.+ \d{4}\)\.\n[^#[]+)\n$`)
	eachLesson(t, func(t *testing.T, lab *labs.Lab, steps []Step) {
		found := source.FindStringSubmatch(lab.Guide())
		require.NotNil(t, found, "the guide ends with [TITLE](URL) (AUTHOR, YEAR), and what to look for there")
		require.True(t, strings.HasSuffix(steps[len(steps)-1].more, "### Further reading\n\n"+found[1]))
		require.NotRegexp(t, `kind: |Further reading`, steps[len(steps)-1].Text)
		undeclared := Steps(lab.Guide(), lab.Format.Exercises)
		require.Equal(t, found[1], undeclared[len(undeclared)-1].Text)
		require.NotContains(t, WithoutAnswers(lab.Guide(), ""), found[1])
		require.NotRegexp(t, `\]\(\.`, lab.Guide(), "in a terminal, a link to a file of the repository leads nowhere")
	})
}

// A reader who types the guide from top to bottom must get the same variant as the lesson establishes.
func TestTheGuideStartsTheVariantThatAStepDeclares(t *testing.T) {
	starting := regexp.MustCompile(`^\$ .*ddsctl lab up [a-z0-9-]+(?: --variant ([a-z0-9-]+))?`)
	eachLesson(t, func(t *testing.T, lab *labs.Lab, steps []Step) {
		variants, section, variant := map[string][]string{}, "", ""
		for line := range strings.Lines(lab.Guide()) {
			if title, ok := strings.CutPrefix(line, "### "); ok {
				section = strings.TrimSpace(title)
			} else if found := starting.FindStringSubmatch(line); found != nil {
				variant = found[1]
			}
			variants[section] = append(variants[section], variant)
		}
		for _, s := range steps {
			if s.Declared != nil {
				require.Contains(t, slices.Compact(variants[s.Title]), s.Declared.Variant, s.Title)
			}
		}
	})
}

package repotest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// answerTexts returns the texts that give an exercise of a lab away: the beginning of its explanation, its right
// choice, and the edits of its solution. Short ones are left out, because they can appear by chance.
func answerTexts(t *testing.T, lab *labs.Lab) (texts []string) {
	const minLength, beginning = 20, 60
	solutions, err := lab.ModelSolutions()
	require.NoError(t, err)

	for _, ex := range lab.Format.Exercises {
		explanation, err := ex.Explanation.Open(ex.ID)
		require.NoError(t, err)
		texts = append(texts, explanation[:min(len(explanation), beginning)])

		if len(ex.Choices()) > 0 {
			right, _ := ex.Predict.Answer.Reveal(ex.ID, ex.Predict.Choices)
			texts = append(texts, right.Text)
		}
		for _, edit := range solutions[ex.ID].Edits {
			if solutions[ex.ID].Variant == "" {
				texts = append(texts, edit.New)
				continue
			}
			for line := range strings.Lines(edit.New) { // a variant replaces the whole file
				if code, _, _ := strings.Cut(line, "#"); !strings.Contains(edit.Old, code) {
					texts = append(texts, code)
				}
			}
		}
	}

	for i, text := range texts {
		texts[i] = oneLine(text)
	}
	return slices.DeleteFunc(texts, func(text string) bool { return len(text) < minLength })
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// printedAnswers returns the pages that print an answer, by the slug of its lab.
func printedAnswers(t *testing.T, pages []string) map[string][]string {
	texts := map[string]string{}
	for _, page := range pages {
		texts[page] = oneLine(read(t, page))
	}

	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	printed := map[string][]string{}
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)

		for _, answer := range answerTexts(t, lab) {
			for _, page := range pages {
				if strings.Contains(texts[page], answer) {
					printed[lab.Slug] = append(printed[lab.Slug], page)
				}
			}
		}
	}
	return printed
}

func TestNoPageGivesAwayAGradedLabOrTheFirstLesson(t *testing.T) {
	t.Chdir(root)
	pages := append(manualPages(t), "README.md")
	printed := printedAnswers(t, pages)
	require.Contains(t, printed["sharded-redis"], "docs/authors/writing-exercises.md", "it is the worked example")

	var graded []string
	assignment := regexp.MustCompile(`ddsctl class (?:assign|regrade|mark (?:--all|'[^']+')) ([a-z][\w-]+)`)
	for _, page := range pages {
		for _, match := range assignment.FindAllStringSubmatch(read(t, page), -1) {
			graded = append(graded, match[1])
		}
	}
	require.Contains(t, graded, "https-sidecar")

	_, weeks, _ := strings.Cut(read(t, "docs/syllabus.md"), "## Twelve weeks")
	weeks, _, _ = strings.Cut(weeks, "\n## ")
	for _, match := range regexp.MustCompile(`/([\w-]+)/guide\.md\)( \(ungraded\))?`).FindAllStringSubmatch(weeks, -1) {
		if match[2] == "" {
			graded = append(graded, match[1])
		}
	}
	require.Contains(t, graded, "retry-storm")

	for _, slug := range graded {
		assert.Empty(t, printed[slug], "the manual suggests %s for a grade, and these pages print its answers", slug)
	}
	for slug, found := range printed {
		assert.NotContains(t, found, "docs/patterns.md", "a learner reads it before the lesson of %s", slug)
	}
	for _, page := range []string{"README.md", "docs/install.md", "docs/learning.md", "docs/dashboard.md"} {
		assert.NotContains(t, printed["sharded-redis"], page, "a learner reads it before the first lesson")
		assert.NotRegexp(t, `\b4[3-5] ?%`, read(t, page), "%s has the number of the first question", page)
	}
}

func TestNoPageAssignsAProgramOrABriefThatTheManualBeginsToSolve(t *testing.T) {
	t.Chdir(root)
	var manual strings.Builder
	for _, page := range manualPages(t) {
		manual.WriteString(read(t, page))
	}

	solved := regexp.MustCompile(`(?m)^\$ ddsctl (implement|design) (\S+) .*--once`)
	examples := solved.FindAllStringSubmatch(manual.String(), -1)
	require.NotEmpty(t, examples)
	for _, example := range examples {
		asAWhole := regexp.MustCompile(`class assign ` + example[1] + "-" + example[2] + `[^/]`)
		assert.Empty(t, asAWhole.FindString(manual.String()), "assign only the later stages or rounds")
	}
}

package replay

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

const syllabusFile = "docs/syllabus.md"

var guideLink = regexp.MustCompile(`\[([a-z0-9-]+)\]\(\.\./labs/[^/]+/([^/]+)/guide\.md\)`)

// linkedLabs returns the labs whose guides a text links to.
func linkedLabs(t *testing.T, text string) []string {
	var slugs []string
	for _, link := range guideLink.FindAllStringSubmatch(text, -1) {
		require.Equal(t, link[1], link[2], link[0])
		slugs = append(slugs, link[1])
	}
	return slugs
}

func readSyllabus(t *testing.T) string {
	page, err := os.ReadFile(syllabusFile)
	require.NoError(t, err)
	return string(page)
}

func syllabusSection(t *testing.T, heading string) string {
	_, rest, found := strings.Cut(readSyllabus(t), "\n## "+heading+"\n")
	require.True(t, found, heading)
	section, _, _ := strings.Cut(rest, "\n## ")
	return section
}

func demandsOf(t *testing.T, slug string) curriculum.Demands {
	return curriculum.DemandsOf(opened(t, named(t, slug)).Opened)
}

// offeredInTurn returns the labs in the order in which a learner gets them who always accepts the next one.
func offeredInTurn(stages map[string]curriculum.Stage) (order []string) {
	for next := curriculum.Next(stages); next != ""; next = curriculum.Next(stages) {
		order = append(order, next)
		stages[next] = curriculum.Ended
	}
	return order
}

func TestTheSyllabusFollowsThePath(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	all, shortPath := map[string]curriculum.Stage{}, map[string]curriculum.Stage{}
	for _, entry := range catalogue {
		all[entry.Slug] = curriculum.New
		if entry.ShortPath {
			shortPath[entry.Slug] = curriculum.New
		}
	}

	for heading, stages := range map[string]map[string]curriculum.Stage{"Twelve weeks": all, "A weekend": shortPath} {
		plan := syllabusSection(t, heading)
		assert.Equal(t, offeredInTurn(stages), linkedLabs(t, plan), heading)
		assert.Regexp(t, `the final project.*\n$`, plan, "its last row")
	}
	assert.Contains(t, syllabusSection(t, "The final project"), "`ddsctl design "+curriculum.FinalProject+"`")
}

func TestNoLessonOfTheTwelveWeeksBuildsOnAnOptionalLab(t *testing.T) {
	var lessons []string
	for row := range strings.Lines(syllabusSection(t, "Twelve weeks")) {
		if cells := strings.Split(row, "|"); len(cells) > 4 {
			lessons = append(lessons, linkedLabs(t, cells[4])...)
		}
	}

	require.Contains(t, lessons, "retry-storm")
	for _, slug := range lessons {
		assert.Subset(t, lessons, curriculum.BuildsOn(slug), slug)
	}
}

var (
	describedLab = regexp.MustCompile(guideLink.String() + `( \(ungraded\))?( \([^)]* min\))?`)
	skillCounts  = regexp.MustCompile(`need Python in \d+ labs, shell in \d+ and SQL in \d+`)
)

func TestTheListOfLabsInTheSyllabusHasTheirSkillsAndTimes(t *testing.T) {
	page := readSyllabus(t)
	needing := map[curriculum.Skill]int{}
	for _, slug := range linkedLabs(t, syllabusSection(t, "Twelve weeks")) {
		for _, skill := range demandsOf(t, slug).Skills {
			needing[skill]++
		}
	}

	require.Regexp(t, skillCounts, page)
	generated := skillCounts.ReplaceAllString(page, fmt.Sprintf("need Python in %d labs, shell in %d and SQL in %d",
		needing[curriculum.Python], needing[curriculum.Shell], needing[curriculum.SQL]))
	generated = describedLab.ReplaceAllStringFunc(generated, func(text string) string {
		parts := describedLab.FindStringSubmatch(text)
		return fmt.Sprintf("%s (%s)", strings.TrimSuffix(text, parts[4]), demandsOf(t, parts[1]))
	})

	if *update {
		page = generated
		require.NoError(t, os.WriteFile(syllabusFile, []byte(page), 0o644))
	}
	isGenerated(t, syllabusFile, page, generated)
	for skill := range needing {
		assert.Contains(t, syllabusSection(t, "Prerequisites"), skill)
	}
}

// workedExample matches a command with which a page shows its solution of a stage or a round.
var workedExample = regexp.MustCompile(`ddsctl (implement|design) ([a-z0-9-]+) .*--(?:stage|round) (\d+)`)

func TestTheSyllabusAssignsNothingThatAPageSolves(t *testing.T) {
	pages, err := filepath.Glob("docs/*.md")
	require.NoError(t, err)
	syllabus, weeks := readSyllabus(t), syllabusSection(t, "Twelve weeks")

	examples, isReference := 0, func(file string) bool { return filepath.Base(file) == "commands.md" }
	for _, file := range slices.DeleteFunc(pages, isReference) {
		page, err := os.ReadFile(file)
		require.NoError(t, err)

		for _, found := range workedExample.FindAllStringSubmatch(string(page), -1) {
			examples++
			assert.NotContains(t, weeks, "ddsctl "+found[1]+" "+found[2], "%s solves a part of it", file)

			slug := found[1] + "-" + found[2]
			parts, err := labs.Exercises(slug)
			require.NoError(t, err)
			solved, _ := strconv.Atoi(found[3])
			for _, part := range parts[:solved] {
				assert.NotContains(t, syllabus, slug+"/"+part.ID, "%s solves it", file)
			}
		}
	}
	require.NotZero(t, examples)
}

func TestTheFinalProjectAssignsRoundsThatExist(t *testing.T) {
	slug := labs.BriefPrefix + curriculum.FinalProject
	rounds, err := labs.Exercises(slug)
	require.NoError(t, err)

	for _, round := range rounds[2:] {
		assert.Contains(t, syllabusSection(t, "The final project"), "`"+slug+"/"+round.ID+"`")
	}
}

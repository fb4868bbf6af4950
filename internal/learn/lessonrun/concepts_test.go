package lessonrun

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

const maxFirstConcepts = 10

// everydayWords are in the glossary, but mean in ddsctl what they mean in any course.
var everydayWords = []string{"check", "exercise", "guide", "lesson", "question", "step", "task"}

var (
	internalWords = regexp.MustCompile(`(?i)\b(try list|moments?|result cards?|placebo|guardrails?|snapshots?)\b`)
	code          = regexp.MustCompile("(?s)```.*?```|`[^`]*`")
	// topologyAtRest matches what a transcript has between the tabs and the title of the first panel.
	topologyAtRest = regexp.MustCompile(`(?s)At rest, .*? 1overview [^\n]*\n(.*?)\n─ `)
)

func repositoryFile(t *testing.T, path string) string {
	content, err := os.ReadFile("../../../" + path)
	require.NoError(t, err)
	return string(content)
}

// glossaryTerms returns the words that a newcomer would have to look up.
func glossaryTerms(t *testing.T) []string {
	terms := []string{layout.MachineTitle}
	rows := regexp.MustCompile(`(?m)^\| ([^|]+) \|`).FindAllStringSubmatch(repositoryFile(t, "docs/glossary.md"), -1)
	for _, row := range rows {
		terms = append(terms, strings.Split(row[1], ", ")...)
	}
	require.Greater(t, len(terms), 40)

	slices.Sort(terms)
	isEveryday := func(term string) bool { return slices.Contains(everydayWords, term) }
	return slices.DeleteFunc(slices.Compact(terms), isEveryday)
}

// termsIn returns the terms that a text uses outside of code.
func termsIn(text string, terms []string) []string {
	prose := code.ReplaceAllString(text, "")
	return slices.DeleteFunc(slices.Clone(terms), func(term string) bool {
		return !regexp.MustCompile(`(?i)\b` + regexp.QuoteMeta(term) + `s?\b`).MatchString(prose)
	})
}

// firstLesson returns the first lab, and what a learner can read in each step of its lesson. The picture of the lab
// and the results are those of its recording.
func firstLesson(t *testing.T) (lab *labs.Lab, pages []string) {
	lab, err := labs.Open(t.Context(), curriculum.FirstLab, labs.Options{})
	require.NoError(t, err)
	frames := strings.Split(repositoryFile(t, "testdata/recordings/"+lab.Slug+".txt"), "\n# ")

	results := 0
	for _, step := range StepsOf(lab) {
		declared := DeclarationOf(lab.Format, step)
		page := textOf(t, lab.Format, step, declared)
		for _, frame := range frames {
			if strings.HasPrefix(frame, "Lesson: "+declared.Show+declared.Exercise+",") {
				_, result, _ := strings.Cut(frame, "\n─ ") // without the dashboard's header
				page += "\n" + result
				results++
			}
		}
		pages = append(pages, page)
	}
	require.GreaterOrEqual(t, results, 5)

	picture := topologyAtRest.FindStringSubmatch(strings.Join(frames, ""))
	require.NotNil(t, picture)
	pages[0] += picture[1]
	return lab, pages
}

func textOf(t *testing.T, lab *format.Lab, step lesson.Step, declared format.LessonStep) string {
	text := []string{step.Title, step.Text, step.Afterwards}
	for _, e := range lab.Experiments {
		if e.Name == declared.Experiment {
			text = append(text, tableIntroduction(e), solutionIntroduction(e), whileMeasuring(e))
		}
	}
	for _, claim := range declared.Claims {
		text = append(text, claim.Text)
	}
	if ex := step.Exercise; ex != nil {
		explanation, err := ex.Explanation.Open(ex.ID)
		require.NoError(t, err)
		remarks, err := ex.Misconceptions.Open(ex.ID)
		require.NoError(t, err)
		text = append(text, lesson.Outline([]lesson.Step{step}), explanation, remarks)
		for _, hint := range ex.Hints {
			text = append(text, hint.Text)
		}
	}
	return strings.Join(text, "\n")
}

// whileMeasuring returns the sentence below a table that has no result yet.
func whileMeasuring(e format.Experiment) string {
	running := experiment.Trial{Design: e.Designs[0].Label}
	table := experiment.Comparison{Subject: running.Design, Measured: []experiment.Trial{running}}
	table.Recorded.Experiment = e
	return table.Card(time.Time{}).Sentence
}

func TestTheFirstLabNeedsTenConceptsAtMost(t *testing.T) {
	lab, pages := firstLesson(t)
	// to the patterns page, and to Kubernetes
	leadElsewhere := []guidetext.SectionKind{guidetext.Pattern, guidetext.Book, guidetext.Cluster}
	for _, s := range guidetext.Sections(lab.Guide()) {
		if !slices.Contains(leadElsewhere, s.Kind) {
			pages = append(pages, s.Text)
		}
	}

	used := termsIn(strings.Join(pages, "\n"), glossaryTerms(t))
	assert.Subset(t, used, []string{"lab", layout.MachineTitle, "design"})
	assert.LessOrEqual(t, len(used), maxFirstConcepts, used)
}

// A text sets a word in italics where it explains it.
func TestTheFirstLessonExplainsEachConceptWhereItFirstAppears(t *testing.T) {
	_, pages := firstLesson(t)

	unknown := glossaryTerms(t)
	for i, page := range pages {
		for _, term := range termsIn(page, unknown) {
			assert.Regexp(t, `(?i)\*`+term+`s?\*`, page, "step %d", i+1)
			unknown = slices.DeleteFunc(unknown, func(other string) bool { return other == term })
		}
	}
}

func TestTheFirstLabUsesNoInternalWord(t *testing.T) {
	lab, pages := firstLesson(t)
	assert.Empty(t, internalWords.FindAllString(strings.Join(pages, "\n")+lab.Guide(), -1))
}

// On a terminal of 80 by 24, a longer text would cover the picture that it explains.
func TestTheFirstStepLeavesRoomForThePictureOfTheLab(t *testing.T) {
	const width, rowsBelowThePicture = 78, 14
	lab, _ := firstLesson(t)

	text := lesson.Outline(StepsOf(lab)[:1])
	require.Contains(t, text, layout.MachineTitle)
	assert.LessOrEqual(t, len(markdown.Set(text, width)), rowsBelowThePicture)
}

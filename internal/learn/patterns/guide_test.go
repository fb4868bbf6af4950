package patterns

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func catalogue(t *testing.T) []labs.Entry {
	t.Helper()
	all, err := labs.Catalogue()
	require.NoError(t, err)
	return all
}

func guideFile(lab labs.Entry) string { return docs + "../labs/" + lab.Path + "/" + labs.GuideFile }

// generatedGuides returns what each guide's file should contain, and adds its pictures to those of a page.
func generatedGuides(t *testing.T, p *page) map[string]string {
	t.Helper()
	g, err := newGuides(p)
	require.NoError(t, err)

	generated := map[string]string{}
	for _, lab := range catalogue(t) {
		file := guideFile(lab)
		generated[file], err = g.update(t.Context(), lab.Slug, read(t, file))
		assert.NoError(t, err, lab.Slug)
	}
	if t.Failed() {
		t.FailNow()
	}
	return generated
}

func TestEachGuideShowsItsOwnFiguresAndLinksToTheEntriesThatListIt(t *testing.T) {
	heading := regexp.MustCompile(`^.*`)
	for _, lab := range catalogue(t) {
		guide := read(t, guideFile(lab))
		assert.Regexp(t, `(?s)\n!\[Without [^\n]+\.svg\)\n`+
			`(!\[Gain [^\n]+-bars\.svg\)\n.*These figures come from|.*To compare the designs yourself)`,
			guide, lab.Slug)
		assert.Contains(t, guide, "`ddsctl experiment "+lab.Slug+" ")

		listed := regexp.MustCompile(`\*\*Labs?:\*\* .*\[` + lab.Slug + `\]`)
		for _, entry := range entries(t) {
			link := regexp.MustCompile(`patterns\.md#` + anchorOf(heading.FindString(entry)) + `\)`)
			assert.Equal(t, listed.MatchString(entry), link.MatchString(guide), "%s and %s", lab.Slug, link)
		}
	}
}

func TestATerminalDescribesThePicturesButNotBeforeTheQuestionsOrInALesson(t *testing.T) {
	const figures = "Gain ("
	diagram := regexp.MustCompile(`Without [^:\n]+: .+\. With [^:\n]+: `)
	for _, entry := range catalogue(t) {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)

		guide := lab.Guide()
		assert.NotRegexp(t, `!\[|\.svg|<!--|patterns\.md`, guide, lab.Slug)
		assert.Regexp(t, guidetext.ThePattern+`(?s:.*)\n`+diagram.String(), guide, lab.Slug)
		hasBars := strings.Contains(read(t, guideFile(entry)), figures)
		assert.Equal(t, hasBars, strings.Contains(guide, figures), lab.Slug)

		for _, text := range []string{
			lesson.WithoutAnswers(guide, ""),
			lesson.Outline(lesson.Of(guide, lab.Format)),
			lesson.Outline(lesson.Steps(guide, nil)),
		} {
			assert.NotContains(t, text, figures, lab.Slug)
			assert.NotRegexp(t, diagram, text, lab.Slug)
		}
	}
}

package main

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestProseIsTranslatedForTheGeneratorAndCodeStaysAsItIs(t *testing.T) {
	const code = "list:\n  - `a\\|b` \\<\n```\n"
	const page = "- one\n  - two\n\n```yaml lab.yaml\n" + code + "\n| `a \\| b` | a\\<->b |\n"
	const want = "- one\n    - two\n\n```yaml title=\"lab.yaml\"\n" + code + "\n| `a | b` | a&lt;->b |\n"
	require.Equal(t, want, string(fromGitHub([]byte(page))))
}

func TestTheMenuNamesPagesByTheirTitles(t *testing.T) {
	site := files{
		manualPage: []byte("# The manual\n\n## For learners\n\n" +
			"| [install](install.md) | a |\n| [labs](labs.md) | b |\n| [incident](incident.md) | c |\n" +
			"| [patterns](patterns.md) | d |\n"),
		patternsPage:              []byte("# The patterns\n"),
		installPage:               []byte("# Install\n"),
		labsPage:                  []byte("# The labs\n\n## Sidecars\n\n- **[topz](../labs/ch02/topz/guide.md)**\n"),
		"docs/incident.md":        []byte("# Be on call\n"),
		"labs/ch02/topz/guide.md": []byte("# Who is busy\n"),
	}
	menu, err := site.menu()
	require.NoError(t, err)
	require.Equal(t, []entry{
		{"Home": homePage},
		{"Install": installPage},
		{"Patterns": patternsPage},
		{"Labs": []entry{{"All labs": labsPage}, {"Sidecars": []entry{{"Who is busy": "labs/ch02/topz/guide.md"}}}}},
		{"For learners": []entry{{"Be on call": "docs/incident.md"}}},
		{"All pages": manualPage},
	}, menu)

	delete(site, "docs/incident.md")
	_, err = site.menu()
	require.ErrorContains(t, err, "docs/incident.md is not a page of the site")
}

func TestTheSiteHasEachPictureOfThePatterns(t *testing.T) {
	site, err := documents(os.DirFS(root))
	require.NoError(t, err)

	pictures := regexp.MustCompile(`\]\((\S+\.svg)\)`).FindAllSubmatch(site[patternsPage], -1)
	require.NotEmpty(t, pictures)
	for _, picture := range pictures {
		require.NotEmpty(t, site["docs/"+string(picture[1])], "%s", picture[1])
	}
}

// pagesOfCourse returns a page for each lab, whose question names the lab.
func pagesOfCourse(t *testing.T) (pages []labPage) {
	course, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range course {
		pages = append(pages, labPage{Entry: entry, Question: question{Text: "It dies. Is " + entry.Slug + " up?"}})
	}
	return pages
}

func TestTheHomePageAsksTheFirstLabAndThenTheRestOfTheShortPath(t *testing.T) {
	site, pages := files{}, pagesOfCourse(t)
	require.NoError(t, site.addHome(pages))
	var asked, shortPath []string
	for _, found := range regexp.MustCompile(`It dies. \*\*Is (\S+) up\?\*\*`).FindAllSubmatch(site[homePage], -1) {
		asked = append(asked, string(found[1]))
	}
	for _, page := range pages {
		if page.ShortPath {
			shortPath = append(shortPath, page.Slug)
		}
	}
	require.ElementsMatch(t, shortPath, asked)
	require.Equal(t, "sharded-redis", asked[0])
	require.Contains(t, string(site[homePage]), `data-cast="labs/ch03-ambassadors/sharded-redis/run"`)
	require.Contains(t, string(site[homePage]), "[Install](docs/install.md)")
}

func TestACardHasItsQuestionAsTheTitleAboveItsPicture(t *testing.T) {
	site, err := documents(os.DirFS(root))
	require.NoError(t, err)
	pages := pagesOfCourse(t)
	require.NoError(t, site.addGallery(pages))
	for _, p := range pages {
		require.Regexp(t, `### \[It dies. \*\*Is `+p.Slug+` up\?\*\*\].*\n\n!\[\]\(../`+p.Folder()+`/card.png\)`,
			string(site[labsPage]))
	}
	require.NotRegexp(t, `(?m)^- .*guide\.md`, string(site[labsPage]))

	site[labsPage] = []byte("# The labs\n")
	require.ErrorContains(t, site.addGallery(pages), "does not list "+pages[0].Slug)
}

func TestAPageIsDescribedByItsFirstSentences(t *testing.T) {
	const page = "# Title\n\n<!-- generated -->\n\n```sh\nls\n```\n\n" +
		"A *short* one. It has a [link](a.md) and `code`,\n" +
		"and is long enough to tell a reader what to expect. This is too much.\n"
	const want = "A short one. It has a link and code, and is long enough to tell a reader what to expect."
	require.Equal(t, want, descriptionOf([]byte(page)))
}

package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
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
			"| [install](install.md) | a |\n| [labs](labs.md) | b |\n| [incident](incident.md) | c |\n"),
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
		{"Labs": []entry{{"All labs": labsPage}, {"Sidecars": []entry{{"Who is busy": "labs/ch02/topz/guide.md"}}}}},
		{"For learners": []entry{{"Be on call": "docs/incident.md"}}},
		{"All pages": manualPage},
	}, menu)

	delete(site, "docs/incident.md")
	_, err = site.menu()
	require.ErrorContains(t, err, "docs/incident.md is not a page of the site")
}

func TestTheSiteLeavesOutPagesThatHaveMoved(t *testing.T) {
	site, err := documents(os.DirFS("../../../../.."))
	require.NoError(t, err)
	require.FileExists(t, "../../../../../docs/lab-format.md")
	require.Nil(t, site["docs/lab-format.md"])
	require.NotNil(t, site["docs/authors/lab-format.md"])
}

func TestTheHomePageIsTheReadmeWithoutItsCommands(t *testing.T) {
	site, err := documents(os.DirFS("../../../../.."))
	require.NoError(t, err)
	sentence, err := site.addHome()
	require.NoError(t, err)
	require.Contains(t, sentence, "Designing Distributed Systems")
	home := string(site[homePage])
	require.Regexp(t, `\[Watch a lab break\]\(labs/\S+/doc-search/guide\.md#scene\)`, home)
	require.Contains(t, home, "/sharded-redis/showcase")
	require.Contains(t, home, "[Install](docs/install.md)")
	require.NotContains(t, home, "make lab")
}

func TestAPageIsDescribedByItsFirstSentences(t *testing.T) {
	const page = "# Title\n\n<!-- generated -->\n\n```sh\nls\n```\n\n" +
		"A *short* one. It has a [link](a.md) and `code`,\n" +
		"and is long enough to tell a reader what to expect. This is too much.\n"
	const want = "A short one. It has a link and code, and is long enough to tell a reader what to expect."
	require.Equal(t, want, descriptionOf([]byte(page)))
}

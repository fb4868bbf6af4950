package replay

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestEveryTermOfALabFindsIt(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	for _, entry := range catalogue {
		assert.NotEmpty(t, entry.Terms, entry.Slug)
		for _, name := range entry.Terms.All() {
			assert.Contains(t, labsNamed(t, name), entry.Slug, name)
		}
	}
}

// labsNamed returns the labs that have a query among their names, the best match first.
func labsNamed(t *testing.T, query string) (slugs []string) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, e := range guidetext.Rank(catalogue, func(e labs.Entry) guidetext.TermMatch {
		return guidetext.Named(query, e.Names())
	}) {
		slugs = append(slugs, e.Slug)
	}
	return slugs
}

func TestTheTopicsOfACourseFindTheirLabs(t *testing.T) {
	table, err := os.ReadFile("internal/dev/replay/testdata/topics.txt")
	require.NoError(t, err)

	topics := 0
	for _, row := range regexp.MustCompile(`(?m)^(.+): (.+)$`).FindAllStringSubmatch(string(table), -1) {
		listed := strings.Fields(row[2])
		var found []string
		for _, topic := range regexp.MustCompile(`, | and `).Split(row[1], -1) {
			own := slices.DeleteFunc(labsNamed(t, topic), func(s string) bool { return !slices.Contains(listed, s) })
			assert.NotEmpty(t, own, "no lab of its row has the term %q", topic)
			found = append(found, own...)
			topics++
		}
		assert.Subset(t, found, listed, "a lab has none of the terms %q", row[1])
	}
	require.GreaterOrEqual(t, topics, 69)
}

func TestTheBooksOtherHeadingsAndEitherSpellingFindTheirLabs(t *testing.T) {
	for query, want := range map[string][]string{
		"Selecting a Key":                 {"sharding-proxy"},
		"The Need to Hold Data in Memory": {"faas-decorator"},
		"master election":                 {"etcd-cluster", "etcd-locks", "etcd-leases"},
		"utilisation":                     {"hot-shard", "queue-autoscaling"},
		"utilization":                     {"hot-shard", "queue-autoscaling"},
		"log normalisation":               {"log-normalizer"},
		"parameterised containers":        {"topz"},
		"barrier synchronisation":         {"join-barrier"},
		"noisy neighbor":                  {"rate-limiting"},
		"hit ratio":                       {"prometheus-adapter"},
	} {
		assert.Subset(t, labsNamed(t, query), want, query)
	}
}

// headings.txt has the table of contents of chapters 2 to 12, with the chapter's number before each heading.
func TestEveryHeadingOfTheBookFindsALabOfItsChapter(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	contents, err := os.ReadFile("internal/dev/replay/testdata/headings.txt")
	require.NoError(t, err)

	for line := range strings.Lines(string(contents)) {
		chapter, heading, _ := strings.Cut(strings.TrimSpace(line), " ")
		found := labsNamed(t, heading)
		isFound := func(e labs.Entry) bool { return fmt.Sprint(e.Chapter) == chapter && slices.Contains(found, e.Slug) }
		assert.True(t, slices.ContainsFunc(catalogue, isFound), line)
	}
}

func TestEveryHandsOnHeadingFindsItsLabFirst(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	headings := 0
	for _, entry := range catalogue {
		if heading, found := strings.CutPrefix(entry.Section, "Hands On: "); found {
			assert.Equal(t, 0, slices.Index(labsNamed(t, heading), entry.Slug), heading)
			headings++
		}
	}
	require.Equal(t, 24, headings)
}

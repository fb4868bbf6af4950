package patterns

import (
	"flag"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs"
)

var update = flag.Bool("update", false, "write docs/patterns.md")

const pageFile = "../../../../../docs/patterns.md"

func rendered(t *testing.T, source string) *page {
	t.Helper()
	p, err := render(t.Context(), source)
	require.NoError(t, err)
	return p
}

func TestThePageHasTheFiguresOfTheRecordings(t *testing.T) {
	generated := rendered(t, prose).markdown
	if *update {
		require.NoError(t, os.WriteFile(pageFile, []byte(generated), 0o644))
	}

	stored, err := os.ReadFile(pageFile)
	require.NoError(t, err)
	assert.Equal(t, generated, string(stored), "run `make generate`, and check that the changed sentences still hold")
}

func TestTheProseHasNoFigureOfItsOwn(t *testing.T) {
	withoutActions := regexp.MustCompile(`(?s)\{\{.*?\}\}`).ReplaceAllString(prose, "")
	assert.Empty(t, regexp.MustCompile(`.*\d.*`).FindAllString(withoutActions, -1))
}

func TestEachPatternHasEvidenceAndEachLabHasAPattern(t *testing.T) {
	patterns := strings.Split(rendered(t, prose).markdown, "\n### ")[1:]
	for _, pattern := range patterns {
		assert.Regexp(t, `(?m)^- \*\*Gain:\*\* .*\*\*<?\d.*\n- \*\*Price:\*\* .+\n- \*\*Avoid.+\n- \*\*Labs?:`, pattern)
	}

	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		isNamed := strings.Contains(strings.Join(patterns, ""), "["+entry.Slug+"]")
		assert.True(t, isNamed, "no pattern has %s", entry.Slug)
	}
}

func TestAQuotationThatNoRecordingSupportsIsRefused(t *testing.T) {
	for arguments, problem := range map[string]string{
		`"sharded-redis" "gone" "three shards" "a trade-off"`:       "sharded-redis has no experiment gone",
		`"sharded-redis" "more-data" "nine shards" "a trade-off"`:   `confirms a design "nine shards"`,
		`"sharded-redis" "dead-shard" "eject dead shards" "better"`: `is now "a trade-off" instead of "better"`,
	} {
		_, err := render(t.Context(), "{{quote "+arguments+"}}")
		assert.ErrorContains(t, err, problem)
	}
}

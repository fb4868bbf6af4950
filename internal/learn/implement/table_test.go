package implement

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestAFailureQuotesTheRowsThatItBreaks(t *testing.T) {
	for _, c := range []struct {
		pattern string
		rule    int
		call    string
		want    string
	}{
		{"etcd-locks", 7, `"to": "a", "route": "POST /acquire", "response": "501 not yet", "wanted": [200, 409]`,
			"^The table for `POST /acquire`:\n  200: this contender has become .*\n  409: .*\n  409: .*$"},
		{"etcd-locks", 7, `"to": "a", "route": "POST /release", "response": "502"`, "`:\n  5xx: etcd has failed$"},
		{"etcd-locks", 2, `"to": "a", "route": "POST /acquire", "response": "200"`, "^$"},
		{"etcd-locks", 7, `"to": "etcd", "route": "POST /acquire", "wanted": [200]`, "^$"},
		{"video-thumbnailer", 2, `"to": "queue", "route": "POST /tasks/f3/done", "wanted": [200]`,
			"/done`:\n  200: the item is finished$"},
		{"video-thumbnailer", 7, `"to": "queue", "route": "POST /tasks?worker=w", "response": "200"`, "exact data"},
		{"circuit-breaker", 8, `"to": "ambassador", "route": "POST /payments", "wanted": [201]`,
			"body:\n  that of `payments`: .*$"},
		{"join-barrier", 7, `"to": "barrier", "route": "PUT /joins/a/parts/b", "response": "refused"`,
			"200: .*\n  200: .*\n  404"},
	} {
		p, err := Open(t.Context(), c.pattern)
		require.NoError(t, err)
		_, culprits := printedCalls("why\n{" + c.call + "}")
		require.Regexp(t, c.want, p.quoteRows(c.rule, culprits), c.call)
	}
}

func TestEveryContractDefinesItsTermsFirstAndHasOneConditionPerRow(t *testing.T) {
	entries, err := labs.Implementable()
	require.NoError(t, err)
	for _, e := range entries {
		p, err := Open(t.Context(), e.Slug)
		require.NoError(t, err)
		_, sections, _ := strings.Cut(p.Contract(), "\n## ")
		require.True(t, strings.HasPrefix(sections, "Terms\n"), e.Slug)
		require.Equal(t, p.Format.Implement.Port != 0, len(p.rows()) > 0, e.Slug)
		for _, r := range p.rows() {
			require.Regexp(t, requestInRow, r.request, e.Slug)
			require.NotContains(t, r.text, ";", e.Slug)
		}
	}
}

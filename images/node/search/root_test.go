package search_test

import (
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/search/index"
)

const (
	sharded  = "sharded-doc-search/root.py"
	byWord   = "sharded-doc-search/root_by_word.py"
	fanOut   = "leaf-count/root.py"
	anyVerse = "/search?q=end&limit=0"
)

func TestEveryRootFindsWhatOneIndexFinds(t *testing.T) {
	for _, program := range []string{sharded, byWord, fanOut, "doc-search/root_hedged.py"} {
		t.Run(program, func(t *testing.T) {
			c := start(t, program)
			for query, limit := range map[string]int{"end": 100, "light darkness": 3, "rare7 end": 10, "absent": 1} {
				var r response
				c.until(func() bool {
					r = c.get(fmt.Sprintf("/search?q=%s&limit=%d", url.QueryEscape(query), limit))
					return r.Complete
				})
				require.Equal(t, c.expected(query, limit), r.Found, query)
				require.Equal(t, "complete", r.header.Get("X-Answer"))
			}
		})
	}
}

func TestTheDocumentsOfADeadLeafAreMissingUntilItIsBack(t *testing.T) {
	c := start(t, sharded)
	c.leaves[2].kill()

	r := c.await(anyVerse, 3)
	require.Equal(t, 2250, r.Total)
	require.Equal(t, []string{"documents 2/4"}, r.Missing)
	require.Equal(t, "partial", r.header.Get("X-Answer"))
	require.Equal(t, "3/4", r.header.Get("X-Leaves"))
	require.Contains(t, c.get("/metrics").body, `search_parts_total{leaf="none",part="2/4"}`)

	c.leaves[2].restart(t)
	require.Equal(t, 3000, c.await(anyVerse, 4).Total)
}

func TestADeadLeafTakesItsWordsWithItAndNoOthers(t *testing.T) {
	c := start(t, byWord)
	c.leaves[1].kill()

	statuses := map[int]bool{}
	for i := range 20 {
		word := fmt.Sprintf("rare%d", i)
		r := c.get("/search?limit=0&q=" + word)
		statuses[r.status] = true
		if index.ShardOfWord(word, 4) == 1 {
			require.Equal(t, http.StatusServiceUnavailable, r.status, word)
			require.Equal(t, "none", r.header.Get("X-Answer"))
		} else {
			require.Equal(t, 6, c.await("/search?limit=0&q="+word, 1).Total, word)
		}
	}
	require.Len(t, statuses, 2)
}

func TestAReplicaReplacesADeadLeaf(t *testing.T) {
	c := start(t, "sharded-doc-search/root_replicated.py")
	c.leaves[3].kill()

	require.Equal(t, 3000, c.await(anyVerse, 4).Total)
	require.NotContains(t, c.get("/metrics").body, "search_extra_load 0\n")
}

func TestAFrozenLeafIsSuspendedAfterThreeDeadlines(t *testing.T) {
	c := start(t, sharded)
	cancelled := c.leaves[1].freeze()

	for range 3 {
		require.False(t, c.get(anyVerse).Complete)
	}
	c.until(func() bool { return strings.Contains(c.get("/metrics").body, "search_leaves_usable 3\n") })

	require.Equal(t, []string{"documents 1/4"}, c.await(anyVerse, 3).Missing)
	require.Regexp(t, `(?m)^`+c.leaves[1].address+` +\S+ +true +3 +3 +1/4$`, c.get("/leaves.txt").body)
	require.Regexp(t, `search_speed_total\{of="root",speed="slow"\} [3-9]`, c.get("/metrics").body)
	c.until(func() bool { return cancelled.Load() > 0 })
}

func TestAHedgedRequestOvertakesASlowLeafAndCancelsIt(t *testing.T) {
	c := start(t, fanOut)
	cancelled := c.leaves[0].freeze()

	r := c.get(anyVerse + "&hedge=150ms")

	require.Equal(t, 3000, r.Total)
	require.Positive(t, r.Hedged)
	c.until(func() bool { return cancelled.Load() > 0 })
	require.Contains(t, c.get("/metrics").body, "search_leaf_failures_total 0\n")
}

func TestHedgingStaysWithinItsBudget(t *testing.T) {
	c := start(t, fanOut)

	hedged := 0
	for range 50 {
		hedged += c.get(anyVerse + "&hedge=0.001ms").Hedged
	}

	require.Positive(t, hedged)
	require.LessOrEqual(t, hedged, 10+50*4/10, "the burst, and a tenth of the requests")
	require.NotContains(t, c.get("/metrics").body, "search_hedges_denied_total 0\n")
}

func TestLeavesOfOneNameComeAndGoAndNoQueryFails(t *testing.T) {
	c := start(t, fanOut, "LEAVES=leaf:8080", "FAN_OUTS=1 3")

	for _, leaves := range []int{2, 4} {
		c.register(leaves)
		c.until(func() bool {
			r := c.get(anyVerse)
			require.Equal(t, 3000, r.Total, r.body)
			return r.Asked == leaves
		})

		r := c.get(anyVerse + "&leaves=3")
		require.Equal(t, 3000, r.Total)
		require.Equal(t, min(3, leaves), r.Asked)
	}
}

func TestTheRequestsOfAQueryShareATrace(t *testing.T) {
	c := start(t, fanOut)
	traces := make(chan string, 8)
	for _, l := range c.leaves {
		next := *l.handler.Load()
		l.handle(func(w http.ResponseWriter, r *http.Request) {
			traces <- r.Header.Get("Traceparent")
			next(w, r)
		})
	}

	var seen []string
	for range 2 {
		require.True(t, c.get(anyVerse).Complete)
		seen = append(seen, <-traces, <-traces, <-traces, <-traces)
	}

	require.Regexp(t, `^00-[0-9a-f]{32}-[0-9a-f]{16}-00$`, seen[0])
	require.Len(t, slices.Compact(seen), 2)
}

func TestQueriesThatMakeNoSenseAreRefused(t *testing.T) {
	c := start(t, fanOut)

	for query, why := range map[string]string{
		"q=...":               "1 to 8 words",
		"q=a+b+c+d+e+f+g+h+i": "1 to 8 words",
		"q=end&limit=101":     "limit must be",
		"q=end&leaves=3":      "leaves must be one of 4",
		"q=end&hedge=soon":    "hedge must be",
	} {
		r := c.get("/search?" + query)
		require.Equal(t, http.StatusBadRequest, r.status, query)
		require.Contains(t, r.body, why)
	}
}

func TestALearnersProgramIsComparedWithTheRootOfTheLab(t *testing.T) {
	root, err := os.ReadFile(labFolder + sharded)
	require.NoError(t, err)
	original, err := os.ReadFile(labFolder + "sharded-doc-search/implement/original.py")
	require.NoError(t, err)

	require.Equal(t, string(root), string(original))
}

package guidetext

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestASearchToleratesPluralsHyphensAndWordOrder(t *testing.T) {
	names := []string{"dead-letter queue", "retry", "hot key", "cache miss", "fan-out", "Little's law", "A/B test",
		"Hands On: Deploying etcd", "SLO", "replay"}
	for query, want := range map[string]TermMatch{
		"Dead letter queues": Exact, "queue dead-letter": Exact, "retries": Exact, "hot keys": Exact, "SLOs": Exact,
		"cache misses": Exact, "fanout": Exact, "littles law": Exact, "a/b tests": Exact, "Deploying etcd": Exact,
		"replays": Exact, "caches": Partial, "retries workers": Mentioned, "work": Mentioned, "": Mentioned,
		"raft": None, "hot shard": None, "?": None, "the": None,
	} {
		assert.Equal(t, want, TermSearch(query, names, "A worker dies."), query)
	}
}

func TestASearchFindsOtherFormsOfAWord(t *testing.T) {
	names := []string{"hedged request", "load balancing", "leader election", "log", "retry", "user"}
	for query, want := range map[string]TermMatch{
		"hedging": Mentioned, "load balancers": Mentioned, "electing leaders": Mentioned, "logging": Mentioned,
		"retrying": Mentioned, "using": None, "load shedding": None,
	} {
		assert.Equal(t, want, TermSearch(query, names, ""), query)
	}
}

func TestATextUsesATermOnlyAsWholeWordsInOrder(t *testing.T) {
	assert.True(t, UsesTerm("Two *Consumer\ngroups* read it.", "consumer group"))
	assert.False(t, UsesTerm("A group of consumers", "consumer group"))
	assert.False(t, UsesTerm("It is a slow release.", "SLO"))
	assert.False(t, UsesTerm("It is a slow release.", "lease"))
}

func TestAListIsAnArrayInJSON(t *testing.T) {
	const text = `["Raft","split brain"]`
	var list Terms
	require.NoError(t, json.Unmarshal([]byte(text), &list))
	written, err := json.Marshal(list)
	require.NoError(t, err)
	require.Equal(t, text, string(written))
}

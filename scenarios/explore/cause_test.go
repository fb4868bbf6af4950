package explore

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWhatAlsoHappensWithoutTheFaultIsNoCause(t *testing.T) {
	r := (&application{noisy: true}).explore(t, Options{}, "kill api-1", "pause queue", "kill db")
	require.Len(t, r.Findings, 2)
	for _, f := range r.Findings {
		require.Equal(t, apis, f.Nodes, f.Text)
	}
}

func TestANodeThatKeepsItsRequestsWaitsForTheOneThatIsDown(t *testing.T) {
	f := (&application{buffers: true}).explore(t, Options{}, "kill queue").Findings[0]
	require.Regexp(t, `fail \(timeout\): api-1 and api-2 wait for queue for at least \d s`, f.Text)
}

func TestTheBusiestLinksComeFirstAndUnusedOnesAreLeftOut(t *testing.T) {
	a := new(application)
	r := a.explore(t, Options{}, "cut nginx->db", "cut api-1->db", "cut worker->db", "pause worker")
	require.Equal(t, []string{"cut worker->db", "cut api-1->db", "pause worker"}, a.injected)
	require.Equal(t, []string{"nginx->db"}, r.Unused)
	require.Empty(t, r.Untried)

	named := Trial{Kind: "cut", Target: "a->b", selection: Selection{Only: []string{"cut a->b"}}}
	tried, _ := usage{packets: map[link]float64{{"c", "d"}: 100}}.busiestFirst([]Trial{named})
	require.Len(t, tried, 1, "a link that is asked for by its name is tried")
}

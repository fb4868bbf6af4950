package fault

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestARandomTargetFollowsItsSeed(t *testing.T) {
	chosen := map[string]bool{}
	for seed := range uint64(40) {
		var first string
		for range 2 {
			w := newWorld()
			faults, err := w.injector().Inject(t.Context(), Spec{Kind: "kill", Targets: []string{"redis"}, Random: true, Seed: seed})
			require.NoError(t, err)
			require.Len(t, faults[0].Nodes, 1)
			if first == "" {
				first = faults[0].Nodes[0]
			}
			require.Equal(t, first, faults[0].Nodes[0], "the same seed chooses the same")
		}
		chosen[first] = true
	}
	require.Len(t, chosen, 3, "every replica is chosen at some seed")
}

func TestTheOnlyReplicaIsFoundByItsNumberToo(t *testing.T) {
	w := newWorld()
	_, err := w.injector().Inject(t.Context(), Spec{Kind: "pause", Targets: []string{"proxy-1"}})
	require.NoError(t, err)
	require.Equal(t, engine.PhasePaused, w.nodes["p1"].Phase)
}

func TestTargetsCanBePatternsLabelsAndShares(t *testing.T) {
	inject := func(spec Spec) ([]string, *world) {
		w := newWorld()
		w.nodes["r1"].Labels["tier"], w.nodes["p1"].Labels["tier"] = "cache/a", "front"
		faults, err := w.injector().Inject(t.Context(), spec)
		require.NoError(t, err, spec)
		var named []string
		for _, f := range faults {
			if f.Nodes != nil {
				named = append(named, f.Nodes...)
			} else {
				named = append(named, f.Target)
			}
		}
		return named, w
	}
	for _, story := range []struct {
		kind   string
		target string
		want   []string
	}{
		{"pause", "redis-*", []string{"redis-1", "redis-2", "redis-3"}},
		{"pause", "redis-[12]", []string{"redis-1", "redis-2"}},
		{"pause", "pro*-1", []string{"proxy"}},
		{"pause", "*", []string{"proxy", "redis-1", "redis-2", "redis-3"}},
		{"pause", "label:tier=cache/a", []string{"redis-1"}},
		{"pause", "label:tier=*", []string{"proxy", "redis-1"}},
		{"cut", "proxy->redis-*", []string{"proxy->redis-*"}}, // the wire resolves it, so that new replicas are affected
		{"cut", "client<->label:tier=cache*", []string{"client<->redis-1"}},
		{"isolate", "label:tier=*", []string{"proxy,redis-1"}},
	} {
		named, _ := inject(Spec{Kind: story.kind, Targets: []string{story.target}})
		require.Equal(t, story.want, named, story.target)
	}

	sets := map[string]bool{}
	for seed := range uint64(40) {
		half := Spec{Kind: "pause", Targets: []string{"*"}, Random: true, Share: 0.5, Seed: seed}
		named, w := inject(half)
		require.Len(t, named, 2)
		paused := 0
		for _, node := range w.nodes {
			if node.Phase == engine.PhasePaused {
				paused++
			}
		}
		require.Equal(t, 2, paused)
		again, _ := inject(half)
		require.Equal(t, named, again, "the same seed picks the same nodes")
		sets[strings.Join(named, " ")] = true
	}
	require.Len(t, sets, 6, "each pair of four nodes is possible")

	named, _ := inject(Spec{Kind: "pause", Targets: []string{"redis"}, Random: true, Share: 0.01})
	require.Len(t, named, 1, "a share is at least one node")
	named, _ = inject(Spec{Kind: "cut", Targets: []string{"client->redis-*"}, Random: true, Share: 1})
	require.Equal(t, []string{"client->redis-1,redis-2,redis-3"}, named)
	named, _ = inject(Spec{Kind: "cut", Targets: []string{"client<->redis"}, Random: true})
	require.Regexp(t, "^client<->redis-[123]$", named[0])

	for text, words := range map[string][]string{
		`no node or service "web-*"`: {"kill", "web-*"},
		"no node has the label":      {"kill", "label:tier=none"},
		"needs a key and a value":    {"kill", "label:tier"},
		"syntax error in pattern":    {"cut", "a->redis-["},
		"must be a percentage":       {"kill", "redis", "--share", "150%"},
	} {
		spec, err := Parse(words)
		if err == nil {
			_, err = newWorld().injector().Inject(t.Context(), spec)
		}
		require.ErrorContains(t, err, text)
	}
}

func TestAPartitionOfTwoNodesIsNotTakenForALab(t *testing.T) {
	require.True(t, IsTarget("etcd-1|etcd-2"))
}

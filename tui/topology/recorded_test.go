package topology_test

import (
	"compress/gzip"
	"encoding/json"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// recorded returns what the picture knows after a few seconds of `ddsctl lab watch -o json` on a real lab.
func recorded(t *testing.T, lab string) *topology.Memory {
	file, err := os.Open("testdata/" + lab + ".jsonl.gz")
	require.NoError(t, err)
	defer func() { require.NoError(t, file.Close()) }()
	text, err := gzip.NewReader(file)
	require.NoError(t, err)
	m := topology.NewMemory()
	for lines := json.NewDecoder(text); lines.More(); {
		var s telemetry.Snapshot
		require.NoError(t, lines.Decode(&s))
		m.Update(s)
	}
	return m
}

func TestThePictureOfARealLabShowsWhatItTeaches(t *testing.T) {
	for _, c := range []struct {
		lab           string
		causes, shows []string
		never         string
	}{
		{lab: "hot-shard", causes: []string{"shard-c"},
			shows: []string{`▲ shard-c`, `hot: 2\.\d×`, `━ 6\d/s ━+▶┃ fails 4\d %`, `2\d % of the load`}},
		{lab: "deadlines", causes: []string{"database"}, shows: []string{`▲ database`, `\d+ in queue`}},
		{lab: "caching-layer", shows: []string{`hit rate 89 %`, `┝━+ 242/s`}, never: "op/s"},
		{lab: "etcd-locks", shows: []string{`contender-3.*\n.*holds the lock`}},
		{lab: "https-sidecar", shows: []string{`TLS +\d+/s.*▶.*\d+/s.*▶`}, never: "╌"},
		{lab: "signup-flow", shows: []string{`≡ choices`, `lag 86`, `≡ sign-ups`}},
		{lab: "tracing", shows: []string{`╭ gateway`, `╭ stock`, `5 callers|called by 5`}},
	} {
		t.Run(c.lab, func(t *testing.T) {
			m := recorded(t, c.lab)
			frame := draw(topology.NewView(m), wide, high, still)
			for _, want := range c.shows {
				require.Regexp(t, want, frame)
			}
			require.NotRegexp(t, `cpu|MB|GET|●`, frame)
			if c.never != "" {
				require.NotContains(t, frame, c.never)
			}
			causes := maps.Clone(m.Strains())
			maps.DeleteFunc(causes, func(_ string, s topology.Strain) bool { return !s.Cause })
			require.ElementsMatch(t, c.causes, slices.Collect(maps.Keys(causes)), frame)
		})
	}
}

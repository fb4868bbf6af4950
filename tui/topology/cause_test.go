package topology

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheDeepestNodeThatItsCallsDoNotExplainIsTheCause(t *testing.T) {
	link := func(ends string, rate, errors, p50 float64, more ...func(*call)) call {
		from, to, _ := strings.Cut(ends, ">")
		c := call{from: from, to: to, load: load{known: true, rate: rate, judged: rate, failed: rate * errors, p50: p50, period: 10}}
		for _, change := range more {
			change(&c)
		}
		return c
	}
	shards := func(a, b, c call) []call { return []call{link("client>root", 120, 0, 0.02), a, b, c} }
	a, b := link("root>shard-a", 30, 0, 0.02), link("root>shard-b", 30, 0, 0.02)
	usually := func(c *call) { c.usual = 0.002 }
	for name, c := range map[string]struct {
		calls []call
		want  []string
	}{
		"healthy":              {shards(a, b, link("root>shard-c", 36, 0.01, 0.03)), nil},
		"hot before it fails":  {shards(a, b, link("root>shard-c", 60, 0, 0.02)), []string{"shard-c hot: 2.0× the others"}},
		"hot by chance":        {shards(a, b, link("root>shard-c", 60, 0, 0.02, func(c *call) { c.period = 0.5 })), nil},
		"health checks":        {shards(a, b, link("root>shard-c", 60, 0, 0.02, func(c *call) { c.chatter = 30 })), nil},
		"slower than siblings": {shards(a, b, link("root>shard-c", 30, 0, 0.2)), []string{"shard-c slow: 200ms"}},
		"errors passed on":     {[]call{link("client>root", 8, 1, 0), link("root>db", 24, 1, 0)}, []string{"db fails 100 %"}},
		"errors of its own":    {[]call{link("client>root", 8, 0.5, 0.1), link("root>db", 8, 0, 0.09)}, []string{"root fails 50 %"}},
		"a single error":       {[]call{link("client>root", 1, 0.1, 0.01)}, nil},
		"timeouts":             {[]call{link("client>root", 8, 1, 0), link("root>db", 8, 0, 0.3, usually)}, []string{"db slow: 300ms"}},
		"always slow":          {[]call{link("client>root", 8, 0, 2)}, nil},
		"no answers":           {[]call{link("client>root", 8, 1, 0), link("root>db", 8, 0, 0, func(c *call) { c.waiting = 9 })}, []string{"db does not answer"}},
		"a dead callee":        {[]call{link("client>root", 8, 1, 0), link("root>db", 0, 0, 0, func(c *call) { c.broken = true })}, nil},
		"a cycle":              {[]call{link("client>root", 8, 1, 0), link("root>db", 8, 1, 0), link("db>root", 8, 1, 0)}, []string{"db fails 100 %"}},
		"a subscriber":         {[]call{link("topic>db", 8, 0, 0, func(c *call) { c.backlog = 400 })}, []string{"db 400 behind"}},
	} {
		t.Run(name, func(t *testing.T) {
			suspects := []suspect{{name: "client"}, {name: "root"}, {name: "db"}}
			for _, name := range []string{"shard-a", "shard-b", "shard-c"} {
				suspects = append(suspects, suspect{name: name, siblings: "shard", shard: true})
			}
			var got []string
			for name, v := range diagnose(suspects, c.calls) {
				if text := v.trouble.Text + v.hot.Text; text != "" {
					got = append(got, name+" "+text)
				}
			}
			require.Equal(t, c.want, got)
		})
	}
}

func TestAFindingDoesNotFlicker(t *testing.T) {
	var s settled
	shown := ""
	for _, c := range "x.x.xx.x...x....." {
		s.see(Strain{Word: strings.Trim(string(c), ".")})
		shown += (s.shown.Word + ".")[:1]
	}
	require.Equal(t, ".....xxxxxxxxxx..", shown)
}

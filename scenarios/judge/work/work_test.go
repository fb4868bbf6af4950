package work

import (
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// links has the numbers of requests that have succeeded and failed, by "FROM TO".
type links map[string][2]uint64

func shop(counted links, down ...string) []telemetry.Snapshot {
	var s telemetry.Snapshot
	for _, line := range []string{
		"client client client", "gateway tier gateway", "orders tier service", "ads tier optional",
		"shard-1 redis shard", "shard-2 redis shard", "primary mysql primary", "standby mysql standby",
		"edge varnish cache", "a python contender", "b python contender", "mail python worker", "sms python worker",
	} {
		words := strings.Fields(line)
		n := telemetry.Node{Name: words[0], Service: words[0], Kind: words[1], Role: words[2]}
		n.Phase = engine.PhaseRunning
		if len(down) > 0 && down[0] == n.Name {
			n.Phase = engine.PhaseExited
		}
		s.Nodes = append(s.Nodes, n)
	}
	for name, n := range counted {
		from, to, _ := strings.Cut(name, " ")
		requests := &telemetry.Requests{Latest: telemetry.Counts{Ended: n[0] + n[1], Failed: n[1]}}
		link := telemetry.Link{From: from, To: to, Declared: true, Observed: true, Requests: requests}
		s.Links = append(s.Links, link)
	}
	return []telemetry.Snapshot{s}
}

func TestTheWorkBehindTheResponsesMustBeAsInTheHealthyLab(t *testing.T) {
	healthy := func(changes links) links {
		all := links{
			"client gateway": {60}, "gateway orders": {60}, "gateway ads": {60}, "orders primary": {60, 6},
			"orders shard-1": {30}, "orders shard-2": {30}, "edge gateway": {60}, "gateway standby": {6},
			"host gateway": {1},
		}
		maps.Copy(all, changes)
		return all
	}
	for name, c := range map[string]struct {
		now  links
		want string
	}{
		"nothing has changed":     {nil, ""},
		"errors are hidden":       {links{"gateway orders": {0, 80}}, "of the requests from gateway to orders fail"},
		"the database is skipped": {links{"orders primary": {}}, "orders no longer gets answers from primary"},
		"one shard still fails":   {links{"orders shard-2": {0, 30}}, "50 % of the requests from orders to shard-"},
		"one shard takes over":    {links{"orders shard-1": {60}, "orders shard-2": {}}, ""},
		"the standby takes over":  {links{"orders primary": {0, 8}, "orders standby": {60}}, ""},
		"the usual failures":      {links{"orders primary": {60, 12}}, ""},
		"an optional service":     {links{"gateway ads": {0, 60}}, ""},
		"a cache is warm":         {links{"edge gateway": {}}, ""},
		"a rare call is missing":  {links{"gateway standby": {}}, ""},
		"probes of ddsctl fail":   {links{"host gateway": {1, 20}}, ""},
	} {
		got := Compare(shop(healthy(nil)), shop(healthy(c.now)))
		assert.Contains(t, got, c.want, name)
		assert.Equal(t, c.want == "", got == "", "%s: %s", name, got)
	}
	flaky := func(failed uint64) []telemetry.Snapshot {
		return shop(healthy(links{"orders primary": {1000 - failed, failed}}))
	}
	assert.Empty(t, Compare(flaky(300), flaky(450)), "only the failures beyond the usual ones count")
	assert.NotEmpty(t, Compare(flaky(300), flaky(550)))
	checked := healthy(links{"orders shard-1": {60}, "orders shard-2": {0, 30}})
	assert.Empty(t, Compare(shop(healthy(nil)), shop(checked, "shard-2")), "health checks of a node that is down")
}

func TestOnlyContendersCanDoEachOthersWork(t *testing.T) {
	calledBy := func(callers ...string) []telemetry.Snapshot {
		all := links{}
		for _, caller := range callers {
			all[caller+" primary"] = [2]uint64{60}
		}
		return shop(all)
	}

	healthy := calledBy("a", "mail")
	assert.Empty(t, Unanswered(healthy, calledBy("b", "mail")))
	assert.Equal(t, "the owner no longer gets answers from primary", Unanswered(healthy, calledBy("mail")).Text)
	assert.Equal(t, "mail no longer gets answers from primary", Unanswered(healthy, calledBy("a", "sms")).Text)
}

func TestANodeIsStalledIfNeitherItNorItsPeersServeRequests(t *testing.T) {
	lab := shop(links{
		"gateway orders": {0, 5}, "orders primary": {}, "orders shard-1": {9}, "orders shard-2": {},
		"host primary": {3},
	})
	for node, want := range map[string]bool{
		"orders": true, "primary": true, "shard-2": false, "standby": false, "client": false, "nobody": false,
	} {
		_, stalled := Stalled(lab, node)
		assert.Equal(t, want, stalled, node)
	}
	stall, _ := Stalled(lab, "primary")
	assert.Equal(t, "primary has served no request of orders", stall.String())
}

func TestALinkThatWasNeverUsedIsStalledOnlyIfItsCallerIsAtWork(t *testing.T) {
	for requests, want := range map[uint64]bool{0: false, 5: true} {
		lab := shop(links{"client gateway": {requests}})
		lab[0].Links = append(lab[0].Links, telemetry.Link{From: "gateway", To: "orders", Declared: true})
		_, stalled := Stalled(lab, "orders")
		assert.Equal(t, want, stalled, requests)
	}
}

//go:build linux

package agent

import (
	"fmt"
	"maps"
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// moving is a wire whose nodes change their addresses.
type moving struct {
	tally     tally
	directory directory
	owners    owners
	kernel    map[nft.Key]nft.Count
	now       time.Time
}

func newMoving(nodes map[string]string) *moving {
	m := &moving{owners: owners{}, kernel: map[nft.Key]nft.Count{}}
	m.configure(nodes)
	return m
}

func (m *moving) send(from, to string, packets uint64) {
	k := key("10.1.0."+from, "10.1.0."+to, 6379, nft.Request)
	m.kernel[k] = nft.Count{Packets: m.kernel[k].Packets + packets}
}

func (m *moving) links() (all []string) {
	now := map[nft.Key]nft.Count{}
	maps.Copy(now, m.kernel)
	m.tally.add(now, m.directory, m.now)
	for _, l := range linksOf([]*tally{&m.tally}, nil, nil) {
		all = append(all, fmt.Sprint(l.From, "->", l.To, " ", l.Forward.Packets))
	}
	return all
}

func (m *moving) configure(nodes map[string]string) {
	m.links()
	t := wire.Topology{Nodes: map[string][]netip.Addr{}, Networks: []wire.Network{{Subnets: []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16")}}}}
	for name, host := range nodes {
		t.Nodes[name] = nil
		if host != "" {
			t.Nodes[name] = []netip.Addr{at("10.1.0." + host)}
		}
	}
	before := m.directory
	m.directory = newDirectory(t)
	m.tally.follow(m.owners.update(before, m.directory), m.now)
}

func TestNodesThatExchangeAddressesCreateNoLink(t *testing.T) {
	for name, between := range map[string]func(*moving){
		"the wire is told at once": func(*moving) {},
		"it is told that they have stopped": func(m *moving) {
			m.configure(map[string]string{"app": "", "cache": ""})
			m.send("3", "2", 1)
		},
		"it is told too late": func(m *moving) {
			m.send("3", "2", 4)
			m.links()
			m.now = m.now.Add(time.Second)
		},
		"nothing reads it for an hour": func(m *moving) {
			m.send("3", "2", 4000)
			m.now = m.now.Add(time.Hour)
		},
	} {
		m := newMoving(map[string]string{"app": "2", "cache": "3"})
		m.send("2", "3", 10)
		m.links()
		m.now = m.now.Add(time.Minute)
		between(m)
		m.configure(map[string]string{"app": "3", "cache": "2"})
		m.send("3", "2", 5)
		require.Equal(t, []string{"app->cache 15"}, m.links(), name)
	}
}

func TestANodeKeepsItsCountsFromBeforeItHadItsName(t *testing.T) {
	m := newMoving(map[string]string{"cache": "3"})
	m.send("2", "3", 10)
	m.configure(map[string]string{"app": "2", "cache": "3"})
	require.Equal(t, []string{"app->cache 10"}, m.links())
	m.configure(map[string]string{"app-1": "2", "app-2": "4", "cache": "3"})
	require.Equal(t, []string{"app-1->cache 10"}, m.links())
}

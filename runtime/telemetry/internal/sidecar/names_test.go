package sidecar

import (
	"fmt"
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// table has listeners on 127.0.0.1:8080 (inode 11) and [::]:8443 (12), and both ends of a connection to 8080 (13, 14).
const table = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:1F90 00000000:0000 0A 00000000:00000000 00:00000000 00000000 65534        0 11 1 0000000000000000 100 0 0 10 0
   1: 0100007F:A001 0100007F:1F90 01 00000000:00000000 00:00000000 00000000    33        0 13 1 0000000000000000 20 4 30 10 -1
   2: 0100007F:1F90 0100007F:A001 01 00000000:00000000 00:00000000 00000000 65534        0 14 1 0000000000000000 20 4 30 10 -1
   0: 00000000000000000000000000000000:20FB 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000 33 0 12 1
`

const denied = "ls: cannot read symbolic link '/proc/7/fd/3': Permission denied\n"

// listing returns the output of ListSockets in a container that has the sockets.
func listing(inodes ...int) string {
	text := table + "/proc/1/fd:\nlrwx------ 1 33 33 64 Jan  1 10:00 0 -> /dev/null\n"
	for _, inode := range inodes {
		text += fmt.Sprintf("lrwx------ 1 33 33 64 Jan  1 10:00 %d -> socket:[%d]\n", inode, inode)
	}
	return text
}

func container(service, networkOf string) engine.Container {
	c := engine.Container{ID: service + "-id", Service: service, Phase: engine.PhaseRunning}
	if networkOf != "" {
		c.NetworkOf = networkOf + "-id"
	} else {
		c.Addresses = map[string]netip.Addr{"lab": netip.MustParseAddr("10.0.0.2")}
	}
	return c
}

// pod returns Names for app and the sidecars in its namespace.
func pod(sidecars ...string) *Names {
	nodes := []engine.Container{container("client", ""), container("app", "")}
	for _, name := range sidecars {
		nodes = append(nodes, container(name, "app"))
	}
	n := &Names{}
	n.Update(nodes)
	return n
}

var now = time.Unix(1000, 0)

// local returns the names that requests to a port of the loopback interface get, or "".
func local(t *testing.T, n *Names, port uint16, sent uint64) string {
	t.Helper()
	r := n.Loopback("app", linkreport.Report{Time: now, Period: time.Second, Exchanges: []telemetry.Exchange{{Port: port}},
		Links: []linkreport.Link{{Link: wire.Link{Port: port, Protocol: "tcp"}, Counts: telemetry.Counts{Sent: sent}}}})
	require.Len(t, r.Exchanges, len(r.Links))
	if len(r.Links) == 0 {
		return ""
	}
	require.Equal(t, r.Links[0].Link.From+r.Links[0].Link.To, r.Exchanges[0].From+r.Exchanges[0].To)
	return r.Links[0].Link.From + " -> " + r.Links[0].Link.To
}

// listener returns the node at which a link from the client to a port of app ends.
func listener(n *Names, port uint16) string {
	s := telemetry.Snapshot{Links: []telemetry.Link{{From: "client", To: "app", Port: port, Protocol: "tcp", Observed: true}}}
	n.Rename(&s)
	return s.Links[0].To
}

func TestTheEndsOfConnectionsAreNamedByTheBestEvidence(t *testing.T) {
	for name, c := range map[string]struct {
		sidecars        []string
		listings        map[string]string
		declared        map[string][]uint16
		outer, local    string // for the ports 8443 and 8080
		doubt           string
		missing, broken bool
	}{
		"sockets overrule the ports that an image exposes": {listings: map[string]string{"nginx": listing(12, 13)},
			declared: map[string][]uint16{"nginx": {8080, 8443}, "app": {8443}}, outer: "nginx", local: "nginx -> app"},
		"only the owner has a shell": {listings: map[string]string{"app": listing(11, 14)}, outer: "nginx", local: "nginx -> app",
			doubt: "local requests to port 8080 count as nginx's"},
		"no shell, but declared ports": {declared: map[string][]uint16{"nginx": {8443}, "app": {8080}}, outer: "nginx",
			local: "nginx -> app", doubt: "port 8443 counts as nginx's, which declares it"},
		"nothing is known": {outer: "app", doubt: "unknown which container listens on port 8080", missing: true},
		"both declare the ports": {declared: map[string][]uint16{"nginx": {8080, 8443}, "app": {8080, 8443}}, outer: "app",
			doubt: "unknown which container listens on port 8443", missing: true},
		"hidden files rule nothing out": {listings: map[string]string{"nginx": listing(12) + denied}, outer: "nginx",
			doubt: "port 8080", missing: true},
		"a cut listing rules nothing out": {listings: map[string]string{"nginx": listing(12)}, broken: true, outer: "nginx",
			doubt: "port 8080", missing: true},
		"a shell without ls rules nothing out": {listings: map[string]string{"nginx": table + "sh: ls: not found\n"}, outer: "app",
			doubt: "port 8080", missing: true},
		"shared processes": {listings: map[string]string{"nginx": listing(11, 12, 13, 14), "app": listing(11, 12, 13, 14)},
			declared: map[string][]uint16{"nginx": {8443}, "app": {8080}}, outer: "nginx", local: "nginx -> app", doubt: "declares it"},
		"a container calls itself": {listings: map[string]string{"app": listing(11, 13, 14)}, outer: "nginx"},
		"one of three has the connection": {sidecars: []string{"logs"}, outer: "nginx", local: "nginx -> app",
			listings: map[string]string{"nginx": listing(12, 13), "logs": listing()}},
		"any of three may be the caller": {sidecars: []string{"logs"}, listings: map[string]string{"nginx": listing(12), "app": listing(11)},
			outer: "nginx", doubt: "port 8080 are left out", missing: true},
	} {
		t.Run(name, func(t *testing.T) {
			n := pod(append(c.sidecars, "nginx")...)
			for member, text := range c.listings {
				n.Member(member+"-id").Listed(text, !c.broken)
			}
			for member, ports := range c.declared {
				n.Member(member + "-id").Declared = ports
			}
			require.Equal(t, c.outer, listener(n, 8443))
			require.Equal(t, c.local, local(t, n, 8080, 10))
			doubts, missing := n.Doubts("app-id")
			require.Contains(t, doubts, c.doubt)
			require.Equal(t, c.doubt == "", doubts == "", doubts)
			require.Equal(t, c.missing, missing)
		})
	}
}

func TestAHealthCheckIsNotALink(t *testing.T) {
	n := pod("nginx")
	n.Member("nginx-id").Listed(listing(12), true)
	n.Member("nginx-id").Command = now
	require.Empty(t, local(t, n, 8443, 1), "nginx checks itself")
	require.Empty(t, local(t, n, 8443, 0))

	n.Member("app-id").Command = now
	require.Empty(t, local(t, n, 8080, 1))
	require.Equal(t, "nginx -> app", local(t, n, 8080, 50), "too many for a check")
	require.Equal(t, "nginx -> app", local(t, n, 8080, 1), "the link stays")

	n.Member("nginx-id").Command = now.Add(-time.Minute)
	require.Equal(t, "app -> nginx", local(t, n, 8443, 1), "no command was running")
}

func TestAPortKeepsItsNameWhileItsListenerRestarts(t *testing.T) {
	n := pod("nginx")
	n.Member("nginx-id").Listed(listing(12, 13), true)
	require.Equal(t, "nginx -> app", local(t, n, 8080, 1))
	n.Member("nginx-id").Listed("lrwx------ 1 33 33 64 Jan  1 10:00 0 -> /dev/null\n", true)
	require.Equal(t, "nginx", listener(n, 8443))
	require.Equal(t, "nginx -> app", local(t, n, 8080, 1))
}

func TestOnlyTCPLinksToASharedAddressAreRenamed(t *testing.T) {
	n := pod("nginx")
	n.Member("nginx-id").Listed(listing(12, 13), true)
	s := telemetry.Snapshot{Exchanges: []telemetry.Exchange{{From: "client", To: "app", Port: 8443}}, Links: []telemetry.Link{
		{From: "app", To: "client", Port: 8443, Protocol: "tcp"},
		{From: "client", To: "app", Port: 8443, Declared: true, Faults: []string{"f1"}},
		{From: "client", To: "app", Port: 8443, Protocol: "udp"},
		{From: "nginx", To: "app", Port: 8080, Protocol: "tcp"},
	}}
	n.Rename(&s)
	require.Equal(t, []telemetry.Link{
		{From: "app", To: "client", Port: 8443, Protocol: "tcp"},
		{From: "client", To: "app", Port: 8443, Protocol: "udp"},
		{From: "client", To: "nginx", Port: 8443, Declared: true, Faults: []string{"f1"}},
		{From: "nginx", To: "app", Port: 8080, Protocol: "tcp", Loopback: true},
	}, s.Links)
	require.Equal(t, "nginx", s.Exchanges[0].To)
	require.True(t, n.Widen(telemetry.Tap{To: []string{"nginx"}}).Selects(telemetry.Exchange{From: "client", To: "app"}))
}

func TestAHelperJoinsOnlyTheNamespacesOfALab(t *testing.T) {
	app, nginx, logs := container("app", ""), container("nginx", "app"), container("logs", "nginx")
	require.Empty(t, Namespaces([]engine.Container{app, container("other", ""), container("guest", "stranger")}))
	all := Namespaces([]engine.Container{app, logs, nginx})
	require.Equal(t, map[string]Namespace{app.ID: {Owner: app, Members: []engine.Container{app, logs, nginx}}}, all)
	require.True(t, all[app.ID].Readable())

	onHost, stopped := app, nginx
	onHost.Addresses, stopped.Phase = nil, engine.PhaseExited
	require.False(t, Namespaces([]engine.Container{onHost, nginx})[app.ID].Readable())
	require.False(t, Namespaces([]engine.Container{app, stopped})[app.ID].Readable())
}

func TestTheLoopbackHelperCanOnlyReadPackets(t *testing.T) {
	spec := Namespace{Owner: container("app", "")}.Helper("image")
	s := spec.Service
	require.Equal(t, []string{"ALL"}, s.CapDrop)
	require.Equal(t, []string{"NET_RAW"}, s.CapAdd)
	require.Equal(t, []string{"no-new-privileges:true"}, s.SecurityOpt)
	require.True(t, s.ReadOnly && !s.Privileged && s.MemLimit > 0)
	require.Equal(t, engine.ContainerSpec{Name: spec.Name, NetworkMode: "container:app-id", Service: s}, spec, "no mounts or processes")
}

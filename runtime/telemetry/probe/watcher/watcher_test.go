package watcher_test

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe/watcher"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const id = "4f5ba1c0ffee0123456789abcdef"

// redis answers INFO and records the source ports of its clients.
type redis struct {
	at    netip.AddrPort
	mu    sync.Mutex
	ports []uint16
}

func serveRedis(t *testing.T) *redis {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	r := &redis{at: netip.MustParseAddrPort(listener.Addr().String())}
	var all sync.WaitGroup
	all.Go(func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			r.mu.Lock()
			r.ports = append(r.ports, netip.MustParseAddrPort(conn.RemoteAddr().String()).Port())
			r.mu.Unlock()
			all.Go(func() {
				defer conn.Close() // a test's server
				line, _ := bufio.NewReader(conn).ReadString('\n')
				if strings.HasPrefix(line, "*1") {
					info := "redis_version:7.0\r\nrole:master\r\ntotal_commands_processed:12\r\ndb0:keys=312,expires=0\r\n"
					_, _ = fmt.Fprintf(conn, "$%d\r\n%s\r\n", len(info), info)
				}
			})
		}
	})
	t.Cleanup(func() { _ = listener.Close(); all.Wait() })
	return r
}

func watch(t *testing.T, options watcher.Options, ask probe.Ask, until func(probe.Sample) bool) probe.Sample {
	t.Helper()
	return watchWith(t, watcher.Handlers(options), ask, until)
}

func watchWith(t *testing.T, handlers control.Handlers, ask probe.Ask, until func(probe.Sample) bool) probe.Sample {
	t.Helper()
	here, there := net.Pipe()
	var served sync.WaitGroup
	ctx, cancel := context.WithCancel(t.Context())
	served.Go(func() { _ = control.ServeStream(ctx, there, handlers) })
	client := control.Dial(ctx, here)
	defer func() { _ = client.Close(); cancel(); served.Wait() }()
	for sample, err := range probe.Watch(ctx, client, ask) {
		require.NoError(t, err)
		if until(sample) {
			return sample
		}
	}
	require.Fail(t, "the stream ended")
	return probe.Sample{}
}

func TestANodeIsReadFromPortsThatAreNotCounted(t *testing.T) {
	server := serveRedis(t)
	cgroups := fstest.MapFS{"cgroup.controllers": &fstest.MapFile{},
		"docker/" + id + "/cpu.stat": &fstest.MapFile{Data: []byte("usage_usec 1000\n")}, "docker/" + id + "/memory.current": &fstest.MapFile{Data: []byte("4096\n")}}
	options := watcher.Options{Cgroups: cgroups}
	sample := watch(t, options, probe.Ask{Interval: 50 * time.Millisecond, Nodes: []probe.Node{{
		ID: id, Address: server.at.Addr(), Component: &probe.Component{Kind: "redis", Port: server.at.Port()},
		Probes: []ready.Probe{{Kind: ready.TCP, Port: server.at.Port()}},
	}}}, func(s probe.Sample) bool { return s.Nodes[id].Reading != nil && s.Nodes[id].Ready != nil })
	result := sample.Nodes[id]
	require.InDelta(t, 312, result.Reading.Gauges["keys"], 0)
	require.InDelta(t, 12, result.Reading.Counters["commands"], 0)
	require.True(t, *result.Ready)
	require.Empty(t, result.ReadError)
	require.EqualValues(t, 4096, result.Usage.Memory)
	require.Equal(t, "2", sample.Cgroup)

	server.mu.Lock()
	defer server.mu.Unlock()
	require.NotEmpty(t, server.ports)
	for _, port := range server.ports {
		require.GreaterOrEqual(t, port, uint16(wire.ProbePortFirst))
	}
}

func TestWhatCannotBeReadIsAbsentAndSaidWhy(t *testing.T) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	at := netip.MustParseAddrPort(silent.Addr().String())
	require.NoError(t, silent.Close())
	options := watcher.Options{Cgroups: fstest.MapFS{}}
	sample := watch(t, options, probe.Ask{Interval: 50 * time.Millisecond, Nodes: []probe.Node{
		{ID: id, Address: at.Addr(), Component: &probe.Component{Kind: "redis", Port: at.Port()}, Probes: []ready.Probe{{Kind: ready.TCP, Port: at.Port()}}},
		{ID: "unreachable0123", Component: &probe.Component{Kind: "redis"}},
	}}, func(s probe.Sample) bool { return s.Nodes[id].ReadError != "" && s.Nodes[id].Ready != nil })
	result := sample.Nodes[id]
	require.Nil(t, result.Reading)
	require.Contains(t, result.ReadError, "refused")
	require.False(t, *result.Ready)
	require.Contains(t, result.NotReady, "tcp port")
	require.Nil(t, result.Usage)
	require.Empty(t, sample.Cgroup)
	require.NotEmpty(t, sample.CgroupWhy)
	require.Equal(t, probe.Result{}, sample.Nodes["unreachable0123"])
}

func TestADialerPassesOverPortsInUse(t *testing.T) {
	server := serveRedis(t)
	dialer := watcher.NewDialer()
	seen := map[string]bool{}
	for range 50 {
		conn, err := dialer.DialContext(t.Context(), "tcp", server.at.String())
		require.NoError(t, err)
		defer conn.Close() // stays open until the end, so that its port remains in use
		require.False(t, seen[conn.LocalAddr().String()])
		seen[conn.LocalAddr().String()] = true
	}
}

func TestAServerWithoutStatisticsIsAskedOnce(t *testing.T) {
	for status, want := range map[int]int64{404: 1, 403: 1, 301: 1, 200: 1, 503: 3} {
		var asked atomic.Int64
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			asked.Add(1)
			w.Header().Set("Location", "http://127.0.0.1:1/")
			w.WriteHeader(status)
			fmt.Fprint(w, "<html>")
		}))
		at := netip.MustParseAddrPort(server.Listener.Addr().String())
		ask := probe.Ask{Interval: 50 * time.Millisecond, Nodes: []probe.Node{
			{ID: id, Address: at.Addr(), Component: &probe.Component{Kind: "nginx", Port: at.Port()}},
		}}
		handlers := watcher.Handlers(watcher.Options{Cgroups: fstest.MapFS{}})
		for range 3 {
			sample := watchWith(t, handlers, ask, func(s probe.Sample) bool { return s.Nodes[id].ReadError != "" })
			require.Contains(t, sample.Nodes[id].ReadError, "stub_status")
		}
		server.Close()
		require.Equal(t, want, min(asked.Load(), 3), "status %d", status)
	}
}

//go:build linux

package agent_test

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

// watcher adds up a stream of reports.
type watcher struct {
	mu  sync.Mutex
	sum linkreport.Report
}

// watch returns when the wire reads packets.
func (c *town) watch(t *testing.T) *watcher {
	t.Helper()
	w, started := &watcher{}, make(chan error, 1)
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		ask := linkreport.Ask{Interval: 100 * time.Millisecond, Tap: &telemetry.Tap{Limit: 1000, Names: true}}
		for raw, err := range c.control.Stream(ctx, linkreport.Method, ask) {
			var report linkreport.Report
			if err == nil {
				err = json.Unmarshal(raw, &report)
			}
			w.mu.Lock()
			w.sum = w.sum.Then(report)
			w.mu.Unlock()
			select {
			case started <- err:
			default:
			}
		}
	})
	t.Cleanup(func() { cancel(); running.Wait() })
	require.NoError(t, <-started)
	return w
}

func (w *watcher) report() linkreport.Report {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.sum
}

// until waits for a link to meet a condition.
func (w *watcher) until(t *testing.T, from, to string, port uint16, met func(linkreport.Link) bool) linkreport.Link {
	t.Helper()
	for deadline := time.Now().Add(30 * time.Second); ; time.Sleep(20 * time.Millisecond) {
		links := w.report().Links
		for _, l := range links {
			if l.Link == (wire.Link{From: from, To: to, Port: port, Protocol: "tcp"}) && met(l) {
				return l
			}
		}
		require.True(t, time.Now().Before(deadline), "%s->%s:%d in %+v", from, to, port, links)
	}
}

func ended(n uint64) func(linkreport.Link) bool {
	return func(l linkreport.Link) bool { return l.Counts.Ended >= n }
}

// web answers HTTP requests. /big has a large body, and /broken fails.
func web(t *testing.T, on *netlab.Namespace, port uint16) {
	t.Helper()
	var listener net.Listener
	on.Do(t, func() (err error) {
		listener, err = net.Listen("tcp6", fmt.Sprintf("[::]:%d", port))
		return err
	})
	server := &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/big":
			_, _ = w.Write(make([]byte, 300_000))
		case "/broken":
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})}
	go func() { _ = server.Serve(listener) }()
	on.Do(t, func() (err error) {
		listener4, err := net.Listen("tcp4", fmt.Sprintf(":%d", port))
		if err == nil {
			go func() { _ = server.Serve(listener4) }()
		}
		return err
	})
	t.Cleanup(func() { _ = server.Close() })
}

// visitor is an HTTP client with one connection.
type visitor struct {
	net.Conn
	responses *bufio.Reader
}

func visit(t *testing.T, from *netlab.Namespace, to netip.Addr, port uint16, localPort int) *visitor {
	t.Helper()
	v := &visitor{}
	from.Do(t, func() (err error) {
		dialer := net.Dialer{LocalAddr: &net.TCPAddr{Port: localPort}}
		v.Conn, err = dialer.Dial("tcp", netip.AddrPortFrom(to, port).String())
		return err
	})
	t.Cleanup(func() { _ = v.Close() })
	v.responses = bufio.NewReader(v.Conn)
	return v
}

func (v *visitor) send(t *testing.T, paths ...string) {
	t.Helper()
	var all strings.Builder
	for _, path := range paths {
		fmt.Fprintf(&all, "GET %s HTTP/1.1\r\nHost: web\r\n\r\n", path)
	}
	_, err := io.WriteString(v, all.String())
	require.NoError(t, err)
}

// get sends the requests at once, and reads their responses.
func (v *visitor) get(t *testing.T, paths ...string) {
	t.Helper()
	v.send(t, paths...)
	for range paths {
		response, err := http.ReadResponse(v.responses, nil)
		require.NoError(t, err)
		_, err = io.Copy(io.Discard, response.Body)
		require.NoError(t, err)
		require.NoError(t, response.Body.Close())
	}
}

func TestRequestsAreReadOnceOnTheLinksOfTheCounters(t *testing.T) {
	c := newTown(t, "a", "b")
	outside := c.Outside(t)
	c.Nodes[wire.Outside] = outside
	type way struct {
		from, to string
		port     uint16
	}
	ways := []way{{"a", "b", 80}, {"a", "b", 50051}, {wire.Host, "b", 80}, {"a", wire.Host, 80}, {"a", wire.Outside, 80}, {wire.Outside, "b", 80}}
	web(t, c.node("b"), 50051)
	for _, name := range []string{"b", wire.Host, wire.Outside} {
		web(t, c.node(name), 80)
	}
	var visitors []*visitor
	open := func(localPort int) {
		for i, w := range ways {
			for _, v6 := range []bool{false, true} {
				visitors = append(visitors, visit(t, c.node(w.from), c.node(w.to).Addr(v6), w.port, localPort+len(visitors)+i))
			}
		}
	}
	open(40000)
	w := c.watch(t)
	open(41000)
	visit(t, c.Host, c.node("b").Address, 80, wire.ProbePortFirst).get(t, "/probe")
	visit(t, c.Host, outside.Address, 80, 0).get(t, "/private")
	for _, v := range visitors {
		v.get(t, "/big")
		v.get(t, "/pages/1?secret=2", "/broken", "/pages/2")
	}
	counters, err := c.Read(t.Context())
	require.NoError(t, err)
	for _, way := range ways {
		l := w.until(t, way.from, way.to, way.port, ended(16))
		require.Equal(t, "http", l.Protocol)
		for name, o := range l.Operations {
			require.Equal(t, o.Ended, o.Timed, name)
			l.Operations[name] = linkreport.Operation{Ended: o.Ended, Failed: o.Failed}
		}
		require.Equal(t, map[string]linkreport.Operation{
			"GET /big": {Ended: 4}, "GET /pages/{id}": {Ended: 8}, "GET /broken": {Ended: 4, Failed: 4},
		}, l.Operations, way)
		require.Equal(t, []int{16, 4, 2, 0}, []int{int(l.Counts.Sent), l.Connections, int(l.Opened), l.Waiting}, way)
		require.True(t, slices.ContainsFunc(counters.Links, func(n wire.LinkCount) bool { return n.Link == l.Link }), way)
	}
	require.Len(t, w.report().Links, len(ways))
}

// TestASaturatedLinkIsSampledAndEstimated pipelines its requests, so that even a busy machine exceeds the budget.
func TestASaturatedLinkIsSampledAndEstimated(t *testing.T) {
	const connections, pipelined, sampledRounds = 64, 64, 400
	const request, response = "*1\r\n$4\r\nPING\r\n", "+PONG\r\n"
	c := newTown(t, "a", "b")
	var listener net.Listener
	c.node("b").Do(t, func() (err error) {
		listener, err = net.Listen("tcp", ":6379")
		return err
	})
	defer listener.Close()
	w := c.watch(t)
	var pairs [][2]net.Conn
	for i := range connections {
		client := visit(t, c.node("a"), c.node("b").Addr(false), 6379, 40000+i)
		server, err := listener.Accept()
		require.NoError(t, err)
		defer server.Close()
		pairs = append(pairs, [2]net.Conn{client, server})
	}
	pass := func(from, to net.Conn, message string) {
		data := []byte(strings.Repeat(message, pipelined))
		_, err := from.Write(data)
		require.NoError(t, err)
		_, err = io.ReadFull(to, data)
		require.NoError(t, err)
	}
	sent, left := 0, sampledRounds
	for deadline := time.Now().Add(2 * time.Minute); left > 0; {
		for _, pair := range pairs {
			pass(pair[0], pair[1], request)
			pass(pair[1], pair[0], response)
			sent += pipelined
		}
		if links := w.report().Links; len(links) > 0 && links[0].Sampled > 0 {
			left--
		}
		require.True(t, time.Now().Before(deadline), "not sampled after %d requests", sent)
	}
	end := time.Now()
	l := w.until(t, "a", "b", 6379, func(linkreport.Link) bool {
		return w.report().Time.After(end.Add(time.Second / 2))
	})
	t.Logf("sent %d, estimated %d, sampled %.2f", sent, l.Counts.Sent, l.Sampled)
	require.InEpsilon(t, sent, l.Counts.Sent, 0.15)
	require.Zero(t, l.Counts.Failed)
	require.Less(t, l.Sampled, 1.)
}

// measureRequests checks that faults appear as the caller sees them.
func (c *town) measureRequests(t *testing.T, offers wire.Capabilities, figure figures) {
	t.Helper()
	require.True(t, offers.Requests.Available(), offers.Requests.Why)
	web(t, c.node("b"), 80)
	w, v := c.watch(t), visit(t, c.node("a"), c.node("b").Address, 80, 0)
	var sent uint64
	for _, target := range []string{"a->b", "b->a"} {
		fault := c.inject(t, wire.Delay, target, func(f *wire.Fault) { f.Delay = 100 * time.Millisecond })
		var seen time.Duration
		netlab.Within(t, 1, 0.1, func() float64 {
			began := time.Now()
			v.get(t, "/")
			took := time.Since(began)
			sent++
			w.until(t, "a", "b", 80, ended(sent))
			seen = w.report().Exchanges[sent-1].Duration
			return float64(seen) / float64(took)
		})
		figure("a request with a delay of 100 ms on "+target, "%.1f ms", seen.Seconds()*1000)
		c.heal(t, fault.ID)
	}

	fault := c.inject(t, wire.Cut, "a->b")
	v.send(t, "/")
	w.until(t, "a", "b", 80, func(l linkreport.Link) bool { return l.Waiting == 1 && l.LongestWait > 0.1 })
	require.NoError(t, v.Close())
	l := w.until(t, "a", "b", 80, ended(sent+1))
	require.Equal(t, map[string]uint64{"200": sent, telemetry.StatusUnanswered: 1}, l.Statuses)
	c.heal(t, fault.ID)

	require.Error(t, c.node("a").Run(func() error {
		_, err := net.Dial("tcp", netip.AddrPortFrom(c.node("b").Address, 81).String())
		return err
	}))
	l = w.until(t, "a", "b", 81, ended(1))
	require.Equal(t, map[string]linkreport.Operation{"connect": {Ended: 1, Failed: 1}}, l.Operations)
}

// Neither the order of the ports nor the packets show which end of these connections is the server.
func TestTheListeningPortDecidesTheDirectionOfAnOlderConnection(t *testing.T) {
	lab := netlab.New(t, "a", "b")
	web(t, lab.Nodes["b"], 50051)
	var visitors []*visitor
	for _, port := range []int{40000, 60000} {
		visitors = append(visitors, visit(t, lab.Nodes["a"], lab.Nodes["b"].Address, 50051, port))
	}
	c := &town{Lab: lab, process: start(t, lab, t.TempDir()), topology: lab.Topology("town")}
	require.NoError(t, c.Configure(t.Context(), c.topology))
	for _, v := range visitors {
		v.get(t, "/big")
	}
	w := c.watch(t)
	for _, v := range visitors {
		v.get(t, "/")
	}
	read := w.until(t, "a", "b", 50051, ended(2))
	require.Len(t, w.report().Links, 1)
	counters, err := c.Read(t.Context())
	require.NoError(t, err)
	require.Len(t, counters.Links, 1)
	require.Equal(t, read.Link, counters.Links[0].Link)
	require.Greater(t, counters.Links[0].Backward.Bytes, uint64(600_000))
}

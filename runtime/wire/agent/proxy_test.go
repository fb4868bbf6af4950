//go:build linux

package agent_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// shop is an HTTP server in the node b, which counts its charges.
type shop struct {
	town    *town
	address string
	charges atomic.Int64
	callers sync.Map // their addresses, without ports
}

func (c *town) listen(t *testing.T, node string, v6 bool, port uint16) net.Listener {
	t.Helper()
	var listener net.Listener
	c.Nodes[node].Do(t, func() (err error) {
		listener, err = net.Listen("tcp", netip.AddrPortFrom(c.Nodes[node].Addr(v6), port).String())
		return err
	})
	t.Cleanup(func() { listener.Close() })
	return listener
}

// dialer returns a function that opens connections from a node.
func (c *town) dialer(node string) func(context.Context, string, string) (net.Conn, error) {
	return func(ctx context.Context, network, address string) (conn net.Conn, err error) {
		err = c.Nodes[node].Run(func() error {
			conn, err = (&net.Dialer{}).DialContext(ctx, network, address)
			return err
		})
		return conn, err
	}
}

func (c *town) openShop(t *testing.T, v6 bool) *shop {
	t.Helper()
	return c.openShopAt(t, v6, 8080)
}

func (c *town) openShopAt(t *testing.T, v6 bool, port uint16) *shop {
	t.Helper()
	listener := c.listen(t, "b", v6, port)
	s := &shop{town: c, address: listener.Addr().String()}
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		caller, _, _ := net.SplitHostPort(r.RemoteAddr)
		s.callers.Store(caller, true)
		size, _ := io.Copy(io.Discard, r.Body)
		switch r.URL.Path {
		case "/charge":
			fmt.Fprint(w, s.charges.Add(1))
		case "/echo":
			io.CopyN(w, zeros{}, size)
		default:
			fmt.Fprint(w, "ok")
		}
	})}
	go server.Serve(listener)
	t.Cleanup(func() { server.Close() })
	return s
}

// customer has one connection. Unlike an http.Client, it neither retries nor reconnects.
type customer struct {
	net.Conn
	in *bufio.Reader
}

func (s *shop) connect(t *testing.T) *customer {
	t.Helper()
	conn, err := s.town.dialer("a")(t.Context(), "tcp", s.address)
	require.NoError(t, err)
	t.Cleanup(func() { conn.Close() })
	return &customer{conn, bufio.NewReader(conn)}
}

// post returns the status and the body of the response, or the error.
func (c *customer) post(path string) string {
	c.SetDeadline(time.Now().Add(time.Minute))
	_, err := fmt.Fprintf(c, "POST %s HTTP/1.1\r\nHost: b\r\nContent-Length: 2\r\n\r\n{}", path)
	response, other := http.ReadResponse(c.in, nil)
	if err := errors.Join(err, other); err != nil {
		return "failed: " + err.Error()
	}
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return "failed: " + err.Error()
	}
	return fmt.Sprintf("%d %s", response.StatusCode, body)
}

func (c *town) onRequests(t *testing.T, r wire.RequestFault) string {
	t.Helper()
	return c.inject(t, wire.Request, "a->b", func(f *wire.Fault) { f.Request = &r }).ID
}

func (c *town) awaitHealthyRules(t *testing.T) {
	t.Helper()
	rules := c.ownRules
	if rules == nil {
		rules = func() string { return c.Rules(t) }
	}
	require.EventuallyWithT(t, func(now *assert.CollectT) { assert.Equal(now, c.healthy, rules()) },
		time.Minute, 50*time.Millisecond, "the proxy leaves the links")
}

func (c *town) awaitHeld(t *testing.T, id string) {
	t.Helper()
	require.Eventually(t, func() bool { return c.state(t, id).Hits.Held == 1 }, time.Minute, 5*time.Millisecond)
}

// measureProxy applies faults on requests to connections that were open before.
func (c *town) measureProxy(t *testing.T, v6 bool, figure figures) {
	t.Helper()
	s := c.openShop(t, v6)
	survivor, victim := s.connect(t), s.connect(t)
	require.Equal(t, "200 ok", survivor.post("/other"))
	require.Equal(t, "200 ok", victim.post("/other"))

	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionLoseResponse, Operation: "POST /charge", Nth: 2})
	require.Equal(t, "200 1", survivor.post("/charge"))
	require.Contains(t, victim.post("/charge"), "failed")
	require.Equal(t, "200 3", s.connect(t).post("/charge"), "the server has done the work")
	state := c.heal(t, id)
	require.Equal(t, wire.Hits{Seen: 3, Count: 1, Caller: "a"}, state.Hits)
	require.Equal(t, wire.Yes, state.Verified)

	id = c.onRequests(t, wire.RequestFault{Action: wire.ActionDuplicate})
	repeated := s.connect(t)
	require.Equal(t, "200 5", repeated.post("/charge"))
	repeated.Close() // as the response asks
	c.heal(t, id)

	c.awaitHealthyRules(t)
	require.Equal(t, "200 6", survivor.post("/charge"), "the connection goes on without the proxy")
	for caller := range s.callers.Range {
		require.Equal(t, c.Nodes["a"].Addr(v6).String(), caller)
	}
	figure("request: lose the second response"+suffix(v6), "%d of %d requests hit", state.Hits.Count, state.Hits.Seen)
}

func TestAFaultOnRequestsEntersAndLeavesOpenConnections(t *testing.T) {
	for _, lacking := range []string{"", "bridge"} {
		for _, v6 := range []bool{false, true} {
			t.Run(fmt.Sprintf("without %q%s", lacking, suffix(v6)), func(t *testing.T) {
				t.Setenv(wire.RefuseVariable, lacking)
				newTown(t, "a", "b").measureProxy(t, v6, func(string, string, ...any) {})
			})
		}
	}
}

func TestInjectingAndHealingFailsNoRequest(t *testing.T) {
	c := newTown(t, "a", "b")
	s := c.openShop(t, false)
	var done atomic.Bool
	var load sync.WaitGroup
	failures := make(chan string, 8)
	for i := range cap(failures) {
		conn := s.connect(t)
		load.Go(func() {
			for ; !done.Load(); time.Sleep(time.Duration(i) * time.Millisecond) {
				if got := conn.post("/other"); got != "200 ok" {
					failures <- got
					return
				}
			}
		})
	}
	defer load.Wait()
	defer done.Store(true)
	for round := range 20 {
		id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "POST /charge"})
		require.Eventually(t, func() bool { return c.state(t, id).Hits.Seen > 10 }, time.Minute, time.Millisecond)
		conn := s.connect(t)
		require.Regexp(t, "^503 .*injected by ddsctl", conn.post("/charge"))
		conn.Close()
		require.Equal(t, 1, c.heal(t, id).Hits.Count)
		if round%10 == 9 {
			c.awaitHealthyRules(t) // although the connections are busy
		}
	}
	done.Store(true)
	load.Wait()
	require.Empty(t, len(failures), func() string { close(failures); return <-failures }())
	require.Zero(t, s.charges.Load())
}

func TestHealingReleasesAHeldRequest(t *testing.T) {
	c := newTown(t, "a", "b")
	s := c.openShop(t, false)
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionHoldRequest, Nth: 1})
	conn, got := s.connect(t), make(chan string, 1)
	go func() { got <- conn.post("/charge") }()
	c.awaitHeld(t, id)
	require.Equal(t, "200 1", s.connect(t).post("/charge"), "a later request overtakes it")
	c.heal(t, id)
	require.Equal(t, "200 2", <-got)
}

func TestAfterTheWireIsKilledTheLinkWorks(t *testing.T) {
	c := newTown(t, "a", "b")
	s := c.openShop(t, false)
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionHoldResponse})
	conn, got := s.connect(t), make(chan string, 1)
	go func() { got <- conn.post("/charge") }()
	c.awaitHeld(t, id)
	c.kill(t)
	require.Contains(t, <-got, "reset", "a connection in the proxy does not hang")
	require.Eventually(t, func() bool { return c.Rules(t) == "" }, time.Minute, 10*time.Millisecond)
	conn = s.connect(t)
	require.Equal(t, "200 2", conn.post("/charge"))

	c.process = start(t, c.Lab, c.folder) // it applies the faults in the journal again
	go func() { got <- conn.post("/charge") }()
	c.awaitHeld(t, id)
	c.end(t)
	require.Equal(t, "200 3", <-got, "a wire that is stopped releases what it holds")
	require.Equal(t, "200 4", conn.post("/charge"), "and hands the connection back")
}

func TestFaultsOnPacketsApplyOnceBesideAFaultOnRequests(t *testing.T) {
	c := newTown(t, "a", "b")
	s := c.openShop(t, false)
	conn := s.connect(t)
	c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "GET *"})
	require.Equal(t, "200 ok", conn.post("/other"))
	sent := func() wire.Flow {
		counters, err := c.Read(t.Context())
		require.NoError(t, err)
		require.Len(t, counters.Links, 1, "the proxy adds no link")
		return counters.Links[0].Forward
	}
	before := sent()
	delay := c.inject(t, wire.Delay, "a->b", func(f *wire.Fault) { f.Delay = 20 * time.Millisecond })
	const requests = 10
	for range requests {
		require.Equal(t, "200 ok", conn.post("/other"))
	}
	state := c.heal(t, delay.ID)
	require.Equal(t, wire.Yes, state.Verified)
	var delayed uint64
	_, err := fmt.Sscanf(state.Figure[strings.Index(state.Figure, "over"):], "over %d", &delayed)
	require.NoError(t, err)
	after := sent()
	require.LessOrEqual(t, delayed, after.Packets-before.Packets)
	const headers = 20 + 32 // of IP and TCP
	request := len("POST /other HTTP/1.1\r\nHost: b\r\nContent-Length: 2\r\n\r\n{}")
	require.EqualValues(t, requests*request, after.Bytes-before.Bytes-headers*(after.Packets-before.Packets))

	cut := c.inject(t, wire.Cut, "a->b")
	got := make(chan string, 1)
	go func() { got <- conn.post("/charge") }()
	require.Eventually(t, func() bool { return c.state(t, cut.ID).Verified == wire.Yes }, time.Minute, time.Millisecond)
	require.Zero(t, s.charges.Load())
	c.heal(t, cut.ID)
	require.Equal(t, "200 1", <-got)
}

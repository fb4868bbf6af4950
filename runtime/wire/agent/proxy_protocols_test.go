//go:build linux

package agent_test

import (
	"bufio"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/health"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// marked waits for n exchanges, and returns the status and the mark of each.
func (w *watcher) marked(t *testing.T, n int) (all []string) {
	t.Helper()
	require.Eventually(t, func() bool { return len(w.report().Exchanges) >= n }, time.Minute, 10*time.Millisecond)
	for _, e := range w.report().Exchanges {
		all = append(all, e.Status+" "+e.Fault)
	}
	return all
}

func TestTapSeesEachRequestOnceAndMarksTheOneThatWasHit(t *testing.T) {
	c := newTown(t, "a", "b")
	server := miniredis.NewMiniRedis()
	c.Nodes["b"].Do(t, func() error { return server.StartAddr(c.Nodes["b"].Address.String() + ":6379") })
	t.Cleanup(server.Close)
	conn, err := redis.Dial("tcp", server.Addr(), redis.DialContextFunc(c.dialer("a")))
	require.NoError(t, err)
	defer conn.Close()
	_, err = conn.Do("PING")
	require.NoError(t, err)

	w := c.watch(t)
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionDuplicate, Operation: "INCR", Nth: 2})
	for range 3 { // in one packet
		conn.Send("INCR", "n")
	}
	values, err := redis.Ints(conn.Do(""))
	require.NoError(t, err)
	require.Equal(t, []int{1, 3, 4}, values)
	require.Equal(t, []string{"ok ", "ok duplicate", "ok "}, w.marked(t, 3))

	c.heal(t, id)
	value, err := redis.Int(conn.Do("INCR", "n"))
	require.NoError(t, err)
	require.Equal(t, 5, value)
	conn.Close() // it was altered, so it stays in the proxy until it ends
	c.awaitHealthyRules(t)
}

func TestAPollThatHasWaitedSinceBeforeTheFaultLosesItsJob(t *testing.T) {
	c := newTown(t, "a", "b")
	server := miniredis.NewMiniRedis()
	c.Nodes["b"].Do(t, func() error { return server.StartAddr(c.Nodes["b"].Address.String() + ":6379") })
	t.Cleanup(server.Close)
	w := c.watch(t)
	conn, err := redis.Dial("tcp", server.Addr(), redis.DialContextFunc(c.dialer("a")))
	require.NoError(t, err)
	defer conn.Close()
	conn.Send("PING")
	conn.Send("BRPOP", "jobs", 0)
	require.NoError(t, conn.Flush())
	_, err = conn.Receive()
	require.NoError(t, err)
	w.marked(t, 1) // the wire has read the packet

	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionLoseResponse, Operation: "BRPOP", Nth: 1})
	server.Lpush("jobs", "a")
	_, err = conn.Receive()
	require.Error(t, err)
	require.False(t, server.Exists("jobs"))
	require.Equal(t, wire.Hits{Seen: 1, Count: 1, Caller: "a"}, c.heal(t, id).Hits)
	require.Equal(t, []string{"ok ", "unanswered lose-response"}, w.marked(t, 2))
}

// openChannel returns a function that makes a gRPC call from a to b, always over the same channel.
func (c *town) openChannel(t *testing.T) func() codes.Code {
	t.Helper()
	listener, server := c.listen(t, "b", false, 50051), grpc.NewServer()
	healthpb.RegisterHealthServer(server, health.NewServer())
	go server.Serve(listener)
	t.Cleanup(server.Stop)
	conn, err := grpc.NewClient(listener.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			return c.dialer("a")(ctx, "tcp", address)
		}))
	require.NoError(t, err)
	t.Cleanup(func() { conn.Close() })
	return func() codes.Code {
		_, err := healthpb.NewHealthClient(conn).Check(t.Context(), &healthpb.HealthCheckRequest{})
		return status.Code(err)
	}
}

func TestAChannelThatWasOpenBeforeGetsNamesByReconnecting(t *testing.T) {
	c := newTown(t, "a", "b")
	check := c.openChannel(t)
	require.Equal(t, codes.OK, check())
	w := c.watch(t)
	nextName := func() string {
		begin := time.Now()
		require.Equal(t, codes.OK, check())
		var last telemetry.Exchange
		require.Eventually(t, func() bool {
			if all := w.report().Exchanges; len(all) > 0 {
				last = all[len(all)-1]
			}
			return !last.Time.Before(begin) && !last.Failed
		}, time.Minute, 10*time.Millisecond)
		return last.Operation
	}
	require.True(t, reqkind.NeedsReconnect(nextName()))
	require.Eventually(t, c.isQuiet(t), time.Minute, 100*time.Millisecond)

	spec, err := fault.Parse(reqkind.ReconnectFault("a->b"))
	require.NoError(t, err)
	kind, err := fault.Lookup(spec.Kind)
	require.NoError(t, err)
	faults, err := kind.(fault.LinkKind).Faults(spec.Targets, spec.Params)
	require.NoError(t, err)
	id := c.onRequests(t, *faults[0].Request)
	require.Equal(t, codes.OK, check())
	require.Equal(t, wire.Hits{Seen: 1}, c.heal(t, id).Hits)
	require.Equal(t, "grpc.health.v1.Health/Check", nextName())
	c.awaitHealthyRules(t)
	require.Equal(t, "grpc.health.v1.Health/Check", nextName())
}

func TestAnOpenGRPCChannelComesUnderAFaultAndLeavesIt(t *testing.T) {
	c := newTown(t, "a", "b")
	check := c.openChannel(t)
	for range 2 {
		require.Equal(t, codes.OK, check())
		require.Eventually(t, c.isQuiet(t), time.Minute, 100*time.Millisecond)
		id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "*/Check", Nth: 2})
		require.Equal(t, []codes.Code{codes.OK, codes.Unavailable, codes.OK}, []codes.Code{check(), check(), check()})
		c.heal(t, id)
		c.awaitHealthyRules(t)
	}
	require.Equal(t, codes.OK, check())
}

// isQuiet returns a function that reports whether no packet has passed since its last call.
func (c *town) isQuiet(t *testing.T) func() bool {
	var last string
	return func() bool {
		counters, _ := c.Read(t.Context())
		before := last
		last = fmt.Sprint(counters.Links)
		return last == before
	}
}

func TestEncryptedAndUnknownLinksAreLeftAloneAndRefused(t *testing.T) {
	c := newTown(t, "a", "b")
	server := &httptest.Server{Listener: c.listen(t, "b", false, 443), Config: &http.Server{}}
	server.StartTLS()
	defer server.Close()
	client := &http.Client{Transport: &http.Transport{
		DialContext: c.dialer("a"), TLSClientConfig: &tls.Config{InsecureSkipVerify: true},
	}}
	defer client.CloseIdleConnections()
	for range 2 { // a new connection, and an open one
		id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError})
		response, err := client.Get(server.URL)
		require.NoError(t, err)
		io.Copy(io.Discard, response.Body)
		require.Equal(t, http.StatusNotFound, response.StatusCode)
		state := c.heal(t, id)
		require.Equal(t, wire.No, state.Verified)
		require.Contains(t, state.Hits.Refused, "TLS")
		require.Equal(t, c.healthy, c.Rules(t))
	}

	other := c.listen(t, "b", false, 4000)
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError})
	conn, err := c.dialer("a")(t.Context(), "tcp", other.Addr().String())
	require.NoError(t, err)
	fmt.Fprint(conn, "hello")
	conn.Close()
	accepted, err := other.Accept()
	require.NoError(t, err)
	defer accepted.Close()
	got, err := io.ReadAll(accepted)
	require.NoError(t, err)
	require.Equal(t, "hello", string(got))
	require.Contains(t, c.state(t, id).Hits.Refused, "an unknown protocol")
}

func TestAKernelThatCannotDivertConnectionsRefusesAFaultOnRequests(t *testing.T) {
	t.Setenv(wire.RefuseVariable, "dup")
	c := newTown(t, "a", "b")
	offers, err := c.Capabilities(t.Context())
	require.NoError(t, err)
	require.False(t, offers.Proxy.Available())
	_, err = c.Inject(t.Context(), wire.Fault{
		Kind: wire.Request, From: []string{"a"}, To: []string{"b"},
		Request: &wire.RequestFault{Action: wire.ActionError},
	})
	require.ErrorContains(t, err, "cannot apply faults on requests: nft dup")
	require.NotEmpty(t, hint.Of(err))
	require.Equal(t, c.healthy, c.Rules(t))
}

func TestTheProxyHasNoPortAndSeesNoOtherLink(t *testing.T) {
	c := newTown(t, "a", "b", "x")
	s := c.openShop(t, false)
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "POST /charge"})
	own := s.connect(t)
	require.Equal(t, "200 ok", own.post("/other"))
	require.Equal(t, "200 ok", own.post("/other"))
	for _, file := range []string{"tcp", "tcp6"} {
		sockets, err := os.ReadFile(fmt.Sprintf("/proc/%d/net/%s", c.command.Process.Pid, file))
		require.NoError(t, err)
		require.NotRegexp(t, `:0000 0A `, string(sockets), "no socket listens")
	}
	conn, err := c.dialer("x")(t.Context(), "tcp", s.address)
	require.NoError(t, err)
	defer conn.Close()
	require.Equal(t, "200 1", (&customer{conn, bufio.NewReader(conn)}).post("/charge"))
	require.Regexp(t, "^503 .*injected by ddsctl", own.post("/charge"))
	require.Equal(t, wire.Hits{Seen: 3, Count: 1, Caller: "a"}, c.state(t, id).Hits)
}

func TestAnUploadThatLooksLikeSelectedRequestsArrives(t *testing.T) {
	const entry = "POST /charge HTTP/1.1\r\nHost: b\r\nContent-Length: 0\r\n\r\n"
	c := newTown(t, "a", "b")
	s, w := c.openShop(t, false), c.watch(t)
	upload := s.connect(t)
	fmt.Fprintf(upload, "POST /logs HTTP/1.1\r\nHost: b\r\nContent-Length: %d\r\n\r\n", len(entry))
	require.Equal(t, "200 1", s.connect(t).post("/charge"))
	w.marked(t, 1) // the wire has read both

	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "POST /charge"})
	fmt.Fprint(upload, entry)
	response, err := http.ReadResponse(upload.in, nil)
	require.NoError(t, err)
	require.Equal(t, http.StatusOK, response.StatusCode)
	require.Contains(t, c.state(t, id).Hits.Refused, "an earlier request was still open")
	require.Equal(t, "503 injected by ddsctl", s.connect(t).post("/charge"), "plain text, like the healthy response")
}

func TestAnUploadThatLooksLikeHTTP2Arrives(t *testing.T) {
	const frame = "\x00\x00\x03\x01\x05\x00\x00\x00\x01\x82\x86\x84" // HEADERS with GET /
	charges := wire.RequestFault{Action: wire.ActionError, Operation: "POST /charge"}
	begin := func(t *testing.T, s *shop) *customer {
		upload := s.connect(t)
		fmt.Fprintf(upload, "POST /logs HTTP/1.1\r\nHost: b\r\nContent-Length: %d\r\n\r\n", len(frame))
		return upload
	}
	finish := func(t *testing.T, upload *customer) {
		fmt.Fprint(upload, frame)
		response, err := http.ReadResponse(upload.in, nil)
		require.NoError(t, err)
		require.Equal(t, http.StatusOK, response.StatusCode)
		_, err = io.Copy(io.Discard, response.Body)
		require.NoError(t, err)
		require.Equal(t, "200 ok", upload.post("/other"), "the server has got no other bytes")
	}
	t.Run("if it begins during the fault", func(t *testing.T) {
		c := newTown(t, "a", "b")
		s := c.openShop(t, false)
		c.onRequests(t, charges)
		finish(t, begin(t, s))
	})
	t.Run("if it was seen to begin before", func(t *testing.T) {
		c := newTown(t, "a", "b")
		s, w := c.openShop(t, false), c.watch(t)
		upload := begin(t, s)
		require.Equal(t, "200 1", s.connect(t).post("/charge"))
		w.marked(t, 1) // the wire has read both
		c.onRequests(t, charges)
		finish(t, upload)
	})
}

package traffic_test

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// oneWorker is an HTTP server that serves one connection at a time, as gunicorn does by default.
type oneWorker struct {
	url            string
	served, silent atomic.Int64 // connections with and without a request
}

// newOneWorker starts a server. After a response, it waits until the client closes the connection or, with keepAlive,
// sends another request.
func newOneWorker(t *testing.T, keepAlive bool) *oneWorker {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	s := &oneWorker{url: "http://" + listener.Addr().String()}
	response := "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
	if keepAlive {
		response = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
	}
	var serving sync.WaitGroup
	serving.Go(func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			count := &s.silent
			for in := bufio.NewReader(conn); ; count = &s.served {
				if _, err := http.ReadRequest(in); err != nil {
					break
				}
				_, _ = io.WriteString(conn, response)
			}
			count.Add(1)
			_ = conn.Close()
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		serving.Wait()
	})
	return s
}

func TestAServerWithOneWorkerAnswersEveryRequest(t *testing.T) {
	slow := workload.Arrival{Rate: 20}
	for name, spec := range map[string]workload.Spec{
		"on demand":           workload.Spec{Arrival: slow, Requests: 10}.FollowDemand(),
		"default of lab.yaml": {Arrival: slow, Requests: 10},
		"fixed pool":          {Arrival: slow, Requests: 10, Connections: 50, MaxConnections: 50},
		"closed loop":         {Loop: workload.LoopClosed, Requests: 100},
		"short closed loop":   {Loop: workload.LoopClosed, Requests: 3},
	} {
		t.Run(name, func(t *testing.T) {
			s := newOneWorker(t, false)
			spec.Target, spec.Timeout = target(s.url), lasting(10*time.Second)
			r := start(t, spec).Wait()
			balanced(t, r)
			require.EqualValues(t, spec.Requests, r.TotalSucceeded, "%+v", r.Errors)
			require.Eventually(t, func() bool { return s.served.Load() == int64(spec.Requests) },
				10*time.Second, time.Millisecond)
			require.Zero(t, s.silent.Load(), "connections without a request")
		})
	}
}

// oneByOne makes n requests due, each after the one before has ended, and returns the report.
func oneByOne(t *testing.T, run *traffic.Run, n int) traffic.Report {
	t.Helper()
	ended := func(r traffic.Report) uint64 { return r.TotalSucceeded + r.TotalFailed }
	for range n {
		before := ended(run.Report())
		due(t, run, 1)
		waitFor(t, run, func(r traffic.Report) bool { return ended(r) > before })
	}
	return run.Report()
}

// never is an arrival process that leaves a run waiting for changes.
var never = workload.Arrival{Process: workload.ProcessTrace, At: []workload.Duration{lasting(time.Hour)}}

// due makes n requests due at the same time.
func due(t *testing.T, run *traffic.Run, n int) {
	t.Helper()
	arrival := never
	arrival.At = append(make([]workload.Duration, n), never.At...)
	require.NoError(t, run.Change(workload.Change{Arrival: &arrival}))
}

func TestRequestsPreferTheConnectionThatIsOpen(t *testing.T) {
	s := newOneWorker(t, true)
	run := start(t, workload.Spec{Target: target(s.url), Arrival: never, Timeout: lasting(time.Second)}.FollowDemand())
	defer run.Stop()
	r := oneByOne(t, run, 5)
	require.Equal(t, uint64(5), r.TotalSucceeded, "%+v", r.Errors)
	require.Equal(t, 1, r.Connections)

	// A burst opens connections that this server never serves. They are not opened again after it.
	due(t, run, 8)
	waitFor(t, run, func(r traffic.Report) bool { return r.TotalSucceeded+r.TotalFailed == 13 })
	failed := run.Report().TotalFailed
	require.Equal(t, failed, oneByOne(t, run, 10).TotalFailed)
}

func TestAFixedPoolUsesAllItsConnectionsInTurn(t *testing.T) {
	s := newStore(t)
	var opened atomic.Int64
	run := start(t, workload.Spec{Target: target(s.url()), Arrival: never, Connections: 6, MaxConnections: 6},
		counting(s.address, &opened))
	defer run.Stop()
	oneByOne(t, run, 1) // a second request could reuse this connection if no other worker has started yet
	require.EqualValues(t, 1, opened.Load(), "no connection is opened in advance")
	oneByOne(t, run, 11)
	require.EqualValues(t, 6, opened.Load())
}

func TestALargePoolIsFilledOnceTheServerHasKeptAConnection(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(s.Close)
	var opened atomic.Int64
	run := start(t, workload.Spec{Target: target(s.URL), Arrival: never, Connections: 40, MaxConnections: 40},
		counting(s.Listener.Addr().String(), &opened))
	defer run.Stop()
	oneByOne(t, run, 1)
	require.Eventually(t, func() bool { return opened.Load() == 40 }, 20*time.Second, time.Millisecond)
	require.Equal(t, uint64(6), oneByOne(t, run, 5).TotalSucceeded)
	require.EqualValues(t, 40, opened.Load())
}

func TestARequestWhoseConnectionIsRefusedUsesAnOpenOne(t *testing.T) {
	s := newStore(t)
	var attempts atomic.Int64
	run := start(t, workload.Spec{Target: target(s.url()), Arrival: never, Connections: 4}, func(o *traffic.Options) {
		o.Dial = func(ctx context.Context, network, address string) (net.Conn, error) {
			if attempts.Add(1) > 1 {
				return nil, syscall.ECONNREFUSED
			}
			return new(net.Dialer).DialContext(ctx, network, address)
		}
	})
	defer run.Stop()
	r := oneByOne(t, run, 8)
	require.Equal(t, uint64(8), r.TotalSucceeded, "%+v", r.Errors)
	require.Greater(t, attempts.Load(), int64(3))
}

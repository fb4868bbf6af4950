package traffic_test

import (
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// crowd is a server that answers only when a number of requests have arrived at the same time. It therefore shows how
// many a client sends without waiting for responses.
func crowd(t *testing.T, size int) string {
	t.Helper()
	var mu sync.Mutex
	waiting, together := 0, make(chan struct{})
	s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		mu.Lock()
		mine := together
		waiting++
		if waiting == size {
			waiting, together = 0, make(chan struct{})
			close(mine)
		}
		mu.Unlock()
		select {
		case <-mine:
		case <-r.Context().Done():
		}
	}))
	t.Cleanup(s.Close)
	return s.URL
}

func TestConnectionsFollowTheDemandUpToTheLimit(t *testing.T) {
	spec := workload.Spec{Target: target(crowd(t, 40)), Arrival: workload.Arrival{Rate: 200}, Duration: lasting(time.Second), Timeout: lasting(30 * time.Second)}
	r := start(t, spec.FollowDemand()).Wait()
	balanced(t, r)
	require.Equal(t, uint64(200), r.TotalSucceeded, "%+v", r.Errors)
	require.GreaterOrEqual(t, r.Connections, 40)
	require.Equal(t, 1000, r.MaxConnections)

	spec.Target, spec.MaxConnections, spec.Connections, spec.Timeout = target(crowd(t, 1000)), 20, 2, lasting(500*time.Millisecond)
	r = start(t, spec).Wait()
	balanced(t, r)
	require.Zero(t, r.TotalSucceeded)
	require.Equal(t, 20, r.Connections)
}

func TestAServerThatRefusesMoreConnectionsIsNotAskedForAll(t *testing.T) {
	s := newStore(t)
	s.vanish()
	r := start(t, workload.Spec{Target: target(s.url()), Arrival: workload.Arrival{Rate: 1000}, Duration: lasting(500 * time.Millisecond)}.FollowDemand()).Wait()
	balanced(t, r)
	require.Zero(t, r.TotalSucceeded)
	require.Less(t, r.Connections, 100)
}

func TestTheStatusesOfSuccessesAreCountedToo(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/login":
			http.Redirect(w, r, "/", http.StatusFound)
		case "/order":
			w.WriteHeader(http.StatusInternalServerError)
		default:
			_, _ = w.Write([]byte(`{"error":"out of stock"}`))
		}
	}))
	t.Cleanup(s.Close)
	{
		r := start(t, workload.Spec{Target: target(s.URL), Arrival: workload.Arrival{Rate: 200}, Duration: lasting(500 * time.Millisecond), Mix: []workload.Operation{
			{Operation: workload.Request, Path: "/login", Weight: 2},
			{Operation: workload.Request, Path: "/order", Method: "POST", Body: "{}"},
			{Operation: workload.Request, Path: "/item"},
			{Operation: workload.Request, Path: "/item", ExpectBody: `"stock":`},
			{Operation: workload.Request, Path: "/item", ExpectStatus: []int{201}},
			{Operation: workload.Request, Path: "/order", ExpectStatus: []int{500}},
		}}).Wait()
		balanced(t, r)
		parts := map[string]traffic.Part{}
		var sum uint64
		for _, p := range r.Operations {
			parts[p.Name] = p
			sum += p.Count
		}
		require.Equal(t, r.TotalSucceeded+r.TotalFailed, sum)
		require.Len(t, parts, 6)
		require.Equal(t, parts["GET /login"].Count, r.Statuses["302"])
		require.Greater(t, parts["GET /login"].Count, parts["GET /item"].Count, "it has twice the weight")
		require.Equal(t, parts["POST /order"].Count+parts["GET /order"].Count, r.Statuses["500"])
		require.Zero(t, parts["GET /login"].Failed)
		require.Zero(t, parts["GET /item"].Failed)
		require.Zero(t, parts["GET /order"].Failed, "this status is expected")
		errors := map[string]uint64{}
		for _, e := range r.Errors {
			errors[e.Kind] = e.Count
		}
		require.Equal(t, map[string]uint64{"status_500": parts["POST /order"].Count, "body": parts["GET /item (2)"].Count, "status_200": parts["GET /item (3)"].Count}, errors)
	}
}

// A lab's workload names a few connections. A slow server must not make the users' requests wait or fail in the client.
func TestTheConnectionsOfAWorkloadGrowUnlessTheyAreAFixedPool(t *testing.T) {
	spec := workload.Spec{Target: target(crowd(t, 50)), Arrival: workload.Arrival{Rate: 200}, Connections: 32,
		Duration: lasting(time.Second), Timeout: lasting(30 * time.Second)}
	r := start(t, spec).Wait()
	balanced(t, r)
	require.Equal(t, uint64(200), r.TotalSucceeded, "%+v", r.Errors)
	require.False(t, r.Traffic().AtClientLimit())
	require.NotContains(t, reportText(t, r), "client at limit")

	spec.Target, spec.MaxConnections, spec.Timeout = target(crowd(t, 50)), 32, lasting(500*time.Millisecond)
	r = start(t, spec).Wait()
	balanced(t, r)
	require.Equal(t, 32, r.Connections)
	require.True(t, r.Traffic().AtClientLimit())
	require.Regexp(t, `client at limit: \d+ had to wait, because all 32 connections were in use`, reportText(t, r))
}

func reportText(t *testing.T, r traffic.Report) string {
	t.Helper()
	var text strings.Builder
	require.NoError(t, r.Write(&text, traffic.Style{}))
	return text.String()
}

func TestConnectionsThatAreNoLongerNeededAreClosed(t *testing.T) {
	var open, arrived atomic.Int64
	thawed := make(chan struct{})
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		if arrived.Add(1) == 60 {
			close(thawed)
		}
		<-thawed
	}))
	s.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		open.Add(map[http.ConnState]int64{http.StateNew: 1, http.StateClosed: -1}[state])
	}
	s.Start()
	t.Cleanup(s.Close)

	spec := workload.Spec{Target: target(s.URL), Arrival: workload.Arrival{Rate: 100}, Connections: 4}
	spec.Timeout = workload.Duration(5 * time.Second) // connections are closed after up to two timeouts
	run := start(t, spec)
	defer run.Stop()
	<-thawed
	require.Eventually(t, func() bool { return open.Load() < 20 }, time.Minute, 10*time.Millisecond)
	require.GreaterOrEqual(t, run.Report().Connections, 60)
}

package client_test

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// joined starts a role and a client that is connected to it through a pipe.
func joined(t *testing.T, specs ...workload.Spec) *client.Client {
	t.Helper()
	role, err := client.New(client.Options{Workloads: specs, Node: "client", Window: 40 * time.Millisecond})
	require.NoError(t, err)
	here, there := net.Pipe()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 2)
	go func() { ended <- role.Run(ctx) }()
	go func() { ended <- control.ServeStream(ctx, there, role.Handlers()) }()
	connection := control.Dial(ctx, here)
	t.Cleanup(func() {
		_ = connection.Close()
		cancel()
		require.NoError(t, <-ended)
		require.NoError(t, <-ended)
	})
	return client.Dial(connection)
}

func web(t *testing.T) string {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(s.Close)
	return s.URL
}

func asks(name, address string, rate float64) workload.Spec {
	return workload.Spec{Name: name, Target: workload.Targets{address}, Arrival: workload.Arrival{Rate: rate}, Connections: 2}
}

func states(all []client.Status) map[string]traffic.State {
	by := map[string]traffic.State{}
	for _, s := range all {
		by[s.Workload.Name] = s.State
	}
	return by
}

func show(t *testing.T, c *client.Client) []client.Status {
	t.Helper()
	all, err := c.Show(t.Context(), false)
	require.NoError(t, err)
	return all
}

func running(t *testing.T, c *client.Client, name string) {
	t.Helper()
	require.Eventually(t, func() bool {
		for _, s := range show(t, c) {
			if s.Workload.Name == name {
				return s.State == traffic.Running && s.Report.TotalSucceeded > 0
			}
		}
		return false
	}, 20*time.Second, 5*time.Millisecond)
}

func TestTheLabsWorkloadsStartByThemselvesExceptManualOnes(t *testing.T) {
	manual := asks("burst", web(t), 100)
	manual.Manual = true
	c := joined(t, asks("steady", web(t), 200), manual)
	running(t, c, "steady")
	require.Equal(t, map[string]traffic.State{"steady": traffic.Running, "burst": client.Idle}, states(show(t, c)))

	started, err := c.StartOwn(t.Context(), "burst")
	require.NoError(t, err)
	require.Len(t, started, 1)
	running(t, c, "burst")

	_, err = c.StartOwn(t.Context(), "brust")
	require.ErrorContains(t, err, "burst, steady")
	require.Equal(t, "did you mean burst?", hint.Of(err))
}

func TestTrafficIsWatchedWindowByWindowWithoutLoss(t *testing.T) {
	c := joined(t)
	spec := asks("counted", web(t), 500)
	spec.Duration = workload.Duration(300 * time.Millisecond)
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	var counted uint64
	begun := false
	for item, err := range c.Watch(ctx) {
		require.NoError(t, err)
		if !begun {
			begun = true
			_, err := c.Start(ctx, spec)
			require.NoError(t, err)
			continue
		}
		for _, w := range item {
			require.Equal(t, "counted", w.Workload)
			require.Equal(t, "client", w.Client)
			for _, b := range w.Histogram {
				counted += b.Count
			}
			if w.TotalSucceeded == 150 {
				cancel()
			}
		}
		if ctx.Err() != nil {
			break
		}
	}
	require.Equal(t, uint64(150), counted)
}

func TestWorkloadsAreReplacedChangedStoppedAndRestored(t *testing.T) {
	address := web(t)
	c := joined(t, asks("shop", address, 100))
	running(t, c, "shop")
	_, err := c.Start(t.Context(), asks("shop", address, 300), asks("extra", address, 50))
	require.NoError(t, err)
	running(t, c, "shop")
	running(t, c, "extra")
	require.Equal(t, 300.0, show(t, c)[1].Workload.Arrival.Rate)
	require.False(t, show(t, c)[0].Own)

	rate, pause := 40.0, true
	changed, err := c.Set(t.Context(), "", workload.Change{Rate: &rate})
	require.NoError(t, err)
	require.Len(t, changed, 2)
	_, err = c.Set(t.Context(), "extra", workload.Change{Pause: &pause})
	require.NoError(t, err)
	require.Equal(t, map[string]traffic.State{"shop": traffic.Running, "extra": traffic.Paused}, states(show(t, c)))
	_, err = c.Set(t.Context(), "extra", workload.Change{})
	require.ErrorContains(t, err, "does not contain a change")

	stopped, err := c.Stop(t.Context())
	require.NoError(t, err)
	require.Len(t, stopped, 2)
	for _, s := range stopped {
		require.Equal(t, traffic.Ended, s.State)
		require.NotZero(t, s.Report.TotalSucceeded)
		require.NotEmpty(t, s.Report.Series)
	}
	_, err = c.Set(t.Context(), "", workload.Change{Rate: &rate})
	require.ErrorContains(t, err, "no workload is running")

	require.NoError(t, c.Restore(t.Context()))
	running(t, c, "shop")
	require.Len(t, show(t, c), 1)
	require.Equal(t, 100.0, show(t, c)[0].Workload.Arrival.Rate)

	begun := show(t, c)[0].Report.Started
	require.NotZero(t, begun)
	require.NoError(t, c.Restore(t.Context()))
	require.Equal(t, begun, show(t, c)[0].Report.Started, "what is as it was goes on")
}

func TestASilencedWorkloadIsRestoredWhateverItsArrivalsAre(t *testing.T) {
	steps := []workload.Step{{Rate: 50, For: workload.Duration(time.Second)}}
	for name, arrival := range map[string]workload.Arrival{
		"the default rate": {Rate: 100},
		"steps":            {Process: workload.ProcessStep, Steps: steps, Repeat: true},
		"a ramp from 0":    {Process: workload.ProcessRamp, To: 100, Over: workload.Duration(time.Second)},
	} {
		t.Run(name, func(t *testing.T) {
			spec := asks("shop", web(t), 0)
			spec.Arrival = arrival
			c := joined(t, spec)
			running(t, c, "shop")
			before := show(t, c)[0]
			for _, change := range []workload.Change{{Rate: new(0.0)}, {Pause: new(false)}} {
				_, err := c.Set(t.Context(), "shop", change)
				require.NoError(t, err)
				require.Equal(t, workload.Arrival{Process: workload.ProcessConstant}, show(t, c)[0].Workload.Arrival)
			}
			require.NoError(t, c.Restore(t.Context()))
			running(t, c, "shop")
			require.Equal(t, before.Workload, show(t, c)[0].Workload)
			require.NotEqual(t, before.Report.Started, show(t, c)[0].Report.Started)
		})
	}
}

func TestAWorkloadThatCannotBeIsRefusedAndTheOthersGoOn(t *testing.T) {
	c := joined(t, asks("steady", web(t), 100))
	_, err := c.Start(t.Context(), workload.Spec{Name: "bad", Target: workload.Targets{"gopher://x"}})
	require.ErrorContains(t, err, "scheme")
	running(t, c, "steady")

	_, err = client.New(client.Options{Workloads: []workload.Spec{asks("a", "http://x", 1), asks("a", "http://x", 1)}})
	require.ErrorContains(t, err, "two workloads are called a")
	_, err = client.New(client.Options{Workloads: []workload.Spec{{Name: "a"}}})
	require.ErrorContains(t, err, "target")
}

func TestAReaderThatIsSlowHoldsNobodyUp(t *testing.T) {
	c := joined(t, asks("steady", web(t), 100))
	for range c.Watch(t.Context()) {
		running(t, c, "steady") // the stream is waiting at this time
		time.Sleep(200 * time.Millisecond)
		break
	}
	var last telemetry.Traffic
	for item, err := range c.Watch(t.Context()) {
		require.NoError(t, err)
		if len(item) > 0 {
			last = item[0]
			break
		}
	}
	require.NotZero(t, last.TotalSucceeded)
}

func TestAMeasurementLeavesOutEarlierRequests(t *testing.T) {
	var requests atomic.Int64
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1) <= 20 {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	t.Cleanup(s.Close)
	c := joined(t, asks("steady", s.URL, 200))
	running(t, c, "steady")
	require.Eventually(t, func() bool { return show(t, c)[0].Report.Statuses["503"] == 20 }, 20*time.Second, 5*time.Millisecond)

	measured, err := c.Measure(t.Context(), time.Second)
	require.NoError(t, err)
	part, whole := measured[0].Report, show(t, c)[0].Report
	require.Positive(t, part.TotalSucceeded)
	require.Zero(t, part.Statuses["503"])
	require.EqualValues(t, 20, whole.Statuses["503"], "the totals stay")
	require.LessOrEqual(t, part.Scheduled+20, whole.Scheduled)
	require.Less(t, part.Elapsed, whole.Elapsed)

	_, err = c.Measure(t.Context(), time.Second, "other")
	require.ErrorContains(t, err, "other")
}

func TestVariablesAndRowsReachTheClientAndComeBackOnlyAsInputs(t *testing.T) {
	seen := make(chan string, 1)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		select {
		case seen <- r.URL.Path + " " + r.Header.Get("X-A"):
		default:
		}
	}))
	t.Cleanup(server.Close)
	await := func(want string) {
		require.Eventually(t, func() bool { return len(seen) > 0 && <-seen == want }, time.Minute, time.Millisecond)
	}
	c, spec := joined(t), asks("web", server.URL, 100)
	spec.CSV, spec.Steps = "users.csv", []workload.Operation{{Path: "/{user}", Headers: map[string]string{"X-A": "${A}"}}}
	spec, err := spec.Bind(map[string]string{"A": "first-secret"}, func(string) ([]byte, error) { return []byte("user\nada"), nil })
	require.NoError(t, err)
	require.Eventually(t, func() bool { _, err := c.Start(t.Context(), spec); return err == nil }, time.Minute, time.Millisecond)
	await("/ada first-secret")
	all := show(t, c)
	require.Equal(t, spec.Inputs, all[0].Workload.Inputs)
	text, err := json.Marshal(all)
	require.NoError(t, err)
	require.NotContains(t, string(text), "first-secret")

	_, err = c.Set(t.Context(), "web", workload.Change{Mix: []workload.Operation{{Headers: map[string]string{"X-A": "${B}"}}}, Variables: map[string]string{"B": "second"}})
	require.NoError(t, err)
	await("/ second")
	spec.Inputs.Variables = nil
	_, err = c.Start(t.Context(), spec)
	require.ErrorContains(t, err, "variable A is not set")
	require.Equal(t, traffic.Running, states(show(t, c))["web"])
}

func TestRowsThatAreLargerThanAMessageReachTheClientAndComeBack(t *testing.T) {
	seen := make(chan string, 1)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		select {
		case seen <- r.URL.Path:
		default:
		}
	}))
	t.Cleanup(server.Close)
	rows := "user,note\n" + strings.Repeat("José,"+strings.Repeat("é", 500)+"\n", control.MaxMessage/1000)
	spec := asks("web", server.URL+"/{user}", 100)
	spec.CSV = "users.csv"
	spec, err := spec.Bind(nil, func(string) ([]byte, error) { return []byte(rows), nil })
	require.NoError(t, err)

	c := joined(t)
	require.Eventually(t, func() bool { return c.Restore(t.Context()) == nil }, time.Minute, time.Millisecond)
	_, err = c.Start(t.Context(), spec)
	require.NoError(t, err)
	require.Equal(t, "/José", <-seen)

	// This connection has not sent the file, so it has to fetch it.
	spec.Manual = true
	require.True(t, show(t, joined(t, spec))[0].Workload.Inputs.CSV == spec.Inputs.CSV)
}

func TestTheRevisionChangesOnlyWithTheTraffic(t *testing.T) {
	ctx, c := t.Context(), joined(t, asks("shop", web(t), 20))
	running(t, c, "shop")
	changes := func(do func() error) bool {
		before, err := c.Revision(ctx)
		require.NoError(t, err)
		require.NoError(t, do())
		after, err := c.Revision(ctx)
		require.NoError(t, err)
		return before != after
	}
	only := func(_ []client.Status, err error) error { return err }

	require.False(t, changes(func() error { return only(c.Show(ctx, false)) }))
	require.False(t, changes(func() error { return c.Restore(ctx) }), "there was nothing to restore")
	require.True(t, changes(func() error { return only(c.Set(ctx, "", workload.Change{Rate: new(5.0)})) }))
	require.True(t, changes(func() error { return c.Restore(ctx) }))
	require.True(t, changes(func() error { return only(c.Stop(ctx)) }))
	require.True(t, changes(func() error { return only(c.StartOwn(ctx)) }))
}

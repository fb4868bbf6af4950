package client_test

import (
	"context"
	"net"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// shared starts a role, and returns a function that connects one more process to it. kill closes that connection.
func shared(t *testing.T, specs ...workload.Spec) func() (c *client.Client, kill func()) {
	role, err := client.New(client.Options{Workloads: specs, Window: 40 * time.Millisecond})
	require.NoError(t, err)
	var work sync.WaitGroup
	t.Cleanup(work.Wait)
	work.Go(func() { _ = role.Run(t.Context()) })

	return func() (*client.Client, func()) {
		here, there := net.Pipe()
		work.Go(func() { _ = control.ServeStream(t.Context(), there, role.Handlers()) })
		connection := control.Dial(t.Context(), here)
		t.Cleanup(func() { _ = connection.Close() })
		return client.Dial(connection), func() { _ = connection.Close() }
	}
}

type stateAndRate struct {
	State traffic.State
	Rate  float64
}

func summary(t *testing.T, c *client.Client) map[string]stateAndRate {
	all := map[string]stateAndRate{}
	for _, s := range show(t, c) {
		all[s.Workload.Name] = stateAndRate{s.State, s.Workload.Arrival.Rate}
	}
	return all
}

func becomes(t *testing.T, c *client.Client, want map[string]stateAndRate) {
	t.Helper()
	for deadline := time.Now().Add(20 * time.Second); time.Now().Before(deadline); time.Sleep(5 * time.Millisecond) {
		if reflect.DeepEqual(want, summary(t, c)) {
			return
		}
	}
	require.Equal(t, want, summary(t, c))
}

func TestALeaseUndoesItsChangesUnlessTheyAreKept(t *testing.T) {
	asFound := map[string]stateAndRate{
		"faster": {traffic.Running, 30}, "paused": {traffic.Paused, 10}, "silent": {traffic.Running, 0},
		"stopped": {traffic.Ended, 10}, "users": {traffic.Running, 20},
	}
	asChanged := map[string]stateAndRate{
		"faster": {traffic.Running, 10}, "paused": {traffic.Running, 10}, "silent": {traffic.Running, 10},
		"stopped": {traffic.Running, 10}, "mine": {traffic.Running, 5},
	}

	for _, ending := range []string{"killed", "undone", "kept", "taken over"} {
		t.Run(ending, func(t *testing.T) {
			ctx, address := t.Context(), web(t)
			must := func(_ []client.Status, err error) { require.NoError(t, err) }
			connect := shared(t, asks("faster", address, 10), asks("paused", address, 10), asks("silent", address, 10),
				asks("stopped", address, 10))
			user, _ := connect()
			running(t, user, "stopped")
			must(user.Set(ctx, "faster", workload.Change{Rate: new(30.0)}))
			must(user.Set(ctx, "paused", workload.Change{Pause: new(true)}))
			must(user.Set(ctx, "silent", workload.Change{Rate: new(0.0)}))
			must(user.Stop(ctx, "stopped"))
			must(user.Start(ctx, asks("users", address, 20)))
			becomes(t, user, asFound)

			measurement, kill := connect()
			end, err := measurement.Lease(ctx)
			require.NoError(t, err)
			t.Cleanup(func() { _ = end(context.WithoutCancel(ctx), false) })
			require.NoError(t, measurement.Restore(ctx))
			must(measurement.Start(ctx, asks("mine", address, 5)))
			becomes(t, user, asChanged)

			want := asFound
			switch ending {
			case "killed":
				kill()
			case "undone":
				require.NoError(t, end(ctx, true))
			case "kept":
				require.NoError(t, end(ctx, false))
				kill()
				want = asChanged
				fallthrough // the next lease would undo what is still leased
			case "taken over":
				endNext, err := user.Lease(ctx)
				require.NoError(t, err)
				require.NoError(t, endNext(ctx, true))
			}
			becomes(t, user, want)
		})
	}
}

func TestALeaseRestartsNothingThatItHasLeftAlone(t *testing.T) {
	address := web(t)
	c, _ := shared(t, asks("steady", address, 100))()
	running(t, c, "steady")
	short := asks("short", address, 5)
	short.Requests = 3
	_, err := c.Set(t.Context(), "steady", workload.Change{Rate: new(0.0)})
	require.NoError(t, err)
	_, err = c.Start(t.Context(), short)
	require.NoError(t, err)

	end, err := c.Lease(t.Context())
	require.NoError(t, err)
	finished := map[string]stateAndRate{"steady": {traffic.Running, 0}, "short": {traffic.Ended, 5}}
	becomes(t, c, finished)
	before, err := c.Revision(t.Context())
	require.NoError(t, err)
	require.NoError(t, end(t.Context(), true))

	after, err := c.Revision(t.Context())
	require.NoError(t, err)
	require.Equal(t, before, after)
	require.Equal(t, finished, summary(t, c))
}

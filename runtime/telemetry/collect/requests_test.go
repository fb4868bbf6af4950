package collect_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// reporting returns a wire's handler that sends this many reports of 30 requests each, at its own pace.
func reporting(reports int, sampled float64) *control.Handler {
	const period = 300 * time.Millisecond
	return new(control.Stream(func(ctx context.Context, ask linkreport.Ask, emit func(any) error) error {
		sent := 0
		return repeat(ctx, period, emit, func() any {
			r := linkreport.Report{Time: time.Now(), Period: period}
			sent++
			if sent > reports {
				return r
			}
			r.Links = []linkreport.Link{{Link: wire.Link{From: "client", To: "redis", Port: 6379, Protocol: "tcp"}, Protocol: "redis", Sampled: sampled,
				Counts: telemetry.Counts{Sent: 30, Ended: 30, Histogram: []telemetry.Bucket{{UpTo: 0.001, Count: 30}}}}}
			if ask.Tap != nil {
				r.Exchanges, r.Omitted = []telemetry.Exchange{{Time: time.Now(), Operation: "GET"}}, 29
			}
			return r
		})
	}))
}

func TestEveryRequestIsInOneSnapshotEvenForASlowReader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		l.requests = reporting(20, 0)
		o := options()
		o.Tap = &telemetry.Tap{Limit: 3}
		ctx, cancel := context.WithCancel(t.Context())
		var sent, timed, exchanges, omitted uint64
		ticks := 0
		for s, err := range collect.Watch(ctx, l, o) {
			require.NoError(t, err)
			require.Equal(t, "ok", source(s, "requests").State)
			r := s.Links[0].Requests
			sent, exchanges, omitted = sent+r.Latest.Sent, exchanges+uint64(len(s.Exchanges)), omitted+s.ExchangesOmitted
			for _, b := range r.Latest.Histogram {
				timed += b.Count
			}
			require.Equal(t, sent, r.Total)
			ticks++
			if ticks == 3 {
				require.InDelta(t, 100, r.Rate, 1e-6)
				time.Sleep(2 * time.Second)
			} else if ticks == 20 {
				require.Zero(t, r.Rate)
				require.Equal(t, "redis", r.Protocol)
				break
			}
		}
		cancel()
		l.sessions.Wait()
		require.Equal(t, []uint64{600, 600, 20, 580}, []uint64{sent, timed, exchanges, omitted})
	})
}

func TestASourceSaysWhyRequestsAreMissingOrEstimated(t *testing.T) {
	failing := control.Stream(func(context.Context, linkreport.Ask, func(any) error) error { return errors.New("no packet sockets") })
	for _, c := range []struct {
		handler     *control.Handler
		state, text string
	}{
		{nil, "absent", "another version of ddsctl started this lab: run `ddsctl lab up` again"},
		{&failing, "absent", "no packet sockets"},
		{reporting(100, 0.25), "degraded", "25% of the connections"},
	} {
		story(t, func(l *lab) { l.requests = c.handler }, func(t *testing.T, l *lab, s telemetry.Snapshot) {
			require.Equal(t, c.state, source(s, "requests").State)
			require.Contains(t, source(s, "requests").Text, c.text)
			require.Equal(t, c.state == "absent", s.Links[0].Requests == nil)
			require.InDelta(t, rate, s.Links[0].Forward.BytesPerSecond, 1, "the other streams go on")
			told, _ := l.heard()
			require.Len(t, told, 1, "the connection was kept")
		})
	}
}

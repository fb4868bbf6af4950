//go:build linux

package capture

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/track"
)

// idleSession returns a session without a socket, whose tracker never has to step.
func idleSession(asks ...linkreport.Ask) *session {
	start := time.Unix(1e9, 0)
	s := &session{tracker: track.New(track.Options{}, start), counted: start}
	for _, ask := range asks {
		s.streams = append(s.streams, newStream(ask, start))
	}
	return s
}

// pass ends a period of a second, in which the given exchanges ended.
func (s *session) pass(t *testing.T, exchanges ...telemetry.Exchange) {
	t.Helper()
	for _, e := range exchanges {
		s.ended(e)
	}
	now := s.counted.Add(time.Second)
	s.step, s.due = now.Add(track.Step), now
	require.NoError(t, s.advance(now, Scope{}))
}

func TestOnlyAStreamThatAsksForTargetsGetsThem(t *testing.T) {
	s := idleSession(linkreport.Ask{Tap: &telemetry.Tap{Limit: 10, Targets: true}},
		linkreport.Ask{Tap: &telemetry.Tap{Limit: 10}})
	s.pass(t, telemetry.Exchange{Target: "/?key=secret"})
	require.Equal(t, "/?key=secret", s.streams[0].take().Exchanges[0].Target)
	require.Empty(t, s.streams[1].take().Exchanges[0].Target)
}

func TestTheLimitOfATapKeepsRareAndFailedRequests(t *testing.T) {
	s := idleSession(linkreport.Ask{Interval: time.Second, Tap: &telemetry.Tap{Limit: 10}})
	rare, failed := telemetry.Exchange{To: "rare"}, telemetry.Exchange{Failed: true}
	s.pass(t, append(make([]telemetry.Exchange, 98), rare, failed)...)
	report := s.streams[0].take()
	require.Equal(t, append(make([]telemetry.Exchange, 8), rare, failed), report.Exchanges)
	require.EqualValues(t, 90, report.Omitted)
}

func TestASlowStreamGetsALongerPeriodAndDelaysNoOther(t *testing.T) {
	ask := linkreport.Ask{Interval: time.Second, Tap: &telemetry.Tap{Limit: 10}}
	s := idleSession(ask, ask)
	fast, slow := s.streams[0], s.streams[1]
	for range 3 {
		s.pass(t, make([]telemetry.Exchange, 6)...)
		require.Len(t, fast.ready, 1)
		report := fast.take()
		require.Equal(t, time.Second, report.Period)
		require.Len(t, report.Exchanges, 6)
	}
	report := slow.take()
	require.Equal(t, 3*time.Second, report.Period)
	require.Len(t, report.Exchanges, 10)
	require.EqualValues(t, 8, report.Omitted)
	require.Empty(t, slow.ready)
}

func TestStreamsHaveTheirOwnIntervalsAndTaps(t *testing.T) {
	s := idleSession(
		linkreport.Ask{Interval: time.Second},
		linkreport.Ask{Interval: 2 * time.Second, Tap: &telemetry.Tap{Failed: true}},
	)
	plain, tapped, failed := s.streams[0], s.streams[1], telemetry.Exchange{Failed: true}
	s.pass(t, telemetry.Exchange{}, failed)
	require.Len(t, plain.ready, 1)
	require.Empty(t, tapped.ready)
	s.pass(t, failed)
	require.Len(t, tapped.ready, 1)
	require.Empty(t, plain.take().Exchanges)
	require.Equal(t, []telemetry.Exchange{failed, failed}, tapped.take().Exchanges)
}

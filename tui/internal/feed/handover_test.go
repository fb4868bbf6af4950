package feed

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

func TestANewSessionIsShownOnceItMeasuresTheTraffic(t *testing.T) {
	now, lab := start, synth.New(synth.ShardedRedis(), 1, start)
	old, next := &port.Session{Source: port.Silent{}}, &port.Session{Source: port.Silent{}}
	f := New(t.Context(), old, func() time.Time { return now }, nil)
	f.Start()
	defer f.Close()
	f.Take(lab.Next(), nil)
	f.HandOver(next)
	now = now.Add(minHandover)

	early := lab.Next()
	early.Traffic = nil
	news, _ := f.Accept(Message{early, f.handover.watch})
	require.Nil(t, news)
	require.Same(t, old, f.Session)

	news, _ = f.Accept(Message{lab.Next(), f.handover.watch})
	require.Equal(t, Replaced{old}, news)
	require.Same(t, next, f.Session)
	require.Len(t, f.All(), 1, "the past stays")
}

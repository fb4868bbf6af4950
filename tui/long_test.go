package tui

import (
	"bytes"
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/record"
)

func TestALongRecordingLooksLikeOneInMemoryAndKeepsOnlyMinutes(t *testing.T) {
	var file bytes.Buffer
	lab, out := synth.New(synth.ShardedRedis(), 1, start), record.NewSnapshots(&file)
	lab.Tap(&telemetry.Tap{Limit: 10})
	fault := ""
	for i := range 1500 {
		switch i {
		case 700:
			fault = lab.Kill("redis-2")
		case 1400:
			lab.Heal(fault)
		}
		require.NoError(t, out.Write(lab.Next()))
	}

	whole, err := record.Read(bytes.NewReader(file.Bytes()))
	require.NoError(t, err)
	long, err := record.Open(&file, func([]byte) bool { return false })
	require.NoError(t, err)
	defer long.Close()
	for range long.Tape.From(t.Context(), len(whole.Snapshots)) { // until it has been read
	}

	open := func(replay record.Replay) *Model {
		replay.Speed, replay.Wait = 1, func(ctx context.Context, _ time.Duration) error {
			<-ctx.Done() // so each start plays one Snapshot
			return ctx.Err()
		}
		o := replayed(whole.Snapshots, theme.Options{})
		o.Session.Source = Recording{Replay: replay}
		m := New(t.Context(), o)
		t.Cleanup(m.Close)
		m.screen.Width, m.screen.Height = 120, 36
		settle(m, m.lab.Feed.Next())
		return m
	}
	want, got := open(record.Replay{Recorded: whole.Snapshots}), open(record.Replay{Tape: long.Tape})

	for _, keys := range []string{"1", "}", "( (", "} )", "space", "b b", "{", "t", "{ 5", "1 space"} {
		press(want, keys)
		press(got, keys)
		require.Equal(t, want.plain(), got.plain(), keys)

		inMemory := 0
		for _, s := range got.lab.Feed.All() {
			inMemory += min(len(s.Nodes), 1)
		}
		require.LessOrEqual(t, inMemory, history.Keep, keys)
	}
	require.Greater(t, got.lab.Feed.Position(), history.Keep, "the keys have moved far")
}

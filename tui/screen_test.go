package tui

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

func TestMovingDotsNeedNoWholeFrame(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.screen.Still, m.redraw.dirty = false, true
	before, frames := m.View().Content, m.Frames()
	m.update(motionMsg{})
	moved := m.View().Content
	require.NotEqual(t, before, moved)
	require.Equal(t, frames, m.Frames())
	require.Equal(t, m.Frame().Encode(&m.screen.Look.Theme.Palette), moved)
}

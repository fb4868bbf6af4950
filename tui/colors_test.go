package tui

import (
	"image/color"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

func TestADeadShardIsRedInEveryTerminal(t *testing.T) {
	for _, c := range []struct {
		colors colorprofile.Profile
		paper  color.Color
		red    string
	}{
		{colorprofile.ANSI256, color.White, "38;5;160"}, {colorprofile.ANSI256, color.Black, "38;5;203"},
		{colorprofile.ANSI, color.White, "31"}, {colorprofile.ANSI, color.Black, "91"},
	} {
		r := newRunning(t, synth.ShardedRedis())
		r.screen.Look = screen.NewLook(theme.Options{}, true)
		r.update(tea.ColorProfileMsg{Profile: c.colors})
		r.update(tea.BackgroundColorMsg{Color: c.paper})
		r.lab.Kill("redis-2")
		r.pass(4)
		frame := r.View().Content
		require.Regexp(t, ";"+c.red+`(;[\d;]+)?mdown`, frame)
		require.NotContains(t, frame, "8;2;", "no colour is left to convert")
	}
}

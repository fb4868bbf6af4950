package tui

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

func TestSelectingAMarkedNodeShowsTheReason(t *testing.T) {
	snapshots := recordings["three-tier"]()
	for _, s := range snapshots { // a delay that is known to be on a link marks no node
		for i := range s.Links {
			s.Links[i].Faults = nil
		}
	}
	for _, size := range [][2]int{{80, 24}, {120, 40}, {200, 60}} {
		m := shown(t, replayed(snapshots, theme.Options{}), size[0], size[1], snapshots)
		require.NotContains(t, m.plain(), "as usual", size)
		m.lab.Graph.Select("web-1")
		require.Regexp(t, `(?s)SELECT requests from web-1.*take.*while.*serves.*usual\.`, m.plain(), size)
	}
}

package course

import (
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

func TestABriefIsOfferedWhenItsChaptersAreDone(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	p, err := loadPath(t.Context(), progress.New("", nil))
	require.NoError(t, err)
	m := &courseMap{path: p}
	finish := func(chapter int) string {
		for i, s := range p.all {
			if s.Chapter == chapter && s.ShortPath {
				p.all[i].done, p.all[i].steps = 1, 1
			}
		}
		m.briefs, err = loadBriefs(t.Context(), p)
		require.NoError(t, err)
		return m.markdown("")
	}
	require.NotContains(t, finish(5), "ready for the brief")
	require.NotContains(t, finish(6), "ready for the brief", "the shop is left to the end of the path")
	require.Contains(t, finish(7), "ready for the brief search")
	m.enter("d")
	require.Contains(t, m.markdown(""), "| 4 | shop | A shop that is mostly read | done | 0/4 |")
	chosen, _ := m.enter("4")
	require.Equal(t, selection{designSystem, "shop"}, chosen)
}

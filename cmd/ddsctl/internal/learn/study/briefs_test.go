package study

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
	require.Contains(t, finish(3), "ready for the brief shop", "sharded-redis teaches sharding")
	m.enter("d")
	require.Contains(t, m.markdown(""), "| 4 | shop | A shop that is mostly read | done | 0/4 |")
	chosen, _ := m.enter("4")
	require.Equal(t, selection{designSystem, "shop"}, chosen)
}

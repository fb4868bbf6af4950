package learn

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/lab"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

func TestAFrameDoesNotLayOutTheTopologyAgain(t *testing.T) {
	s := screen.New(screen.NewLook(theme.Options{}, false), time.Now)
	s.Width, s.Height = 80, 24
	services := lab.Services{Context: t.Context(), Screen: s, Queue: action.NewQueue(t.Context(), nil, time.Now),
		Lessons: lesson.NewPlayer(t.Context(), nil, nil, lesson.Host{})}
	services.Lessons.Put("", lesson.New())

	view := format.View{Widget: format.WidgetShares, Series: []format.Series{{Value: "cpu", Part: "{node}"}}}
	shown := lab.Open(services, &port.Session{Source: port.Silent{}, Views: []format.View{view}}, lab.Left{})
	defer shown.Close()
	shown.Process(synth.New(synth.ShardedRedis(), 1, time.Now()).Next())

	p, body := New(page.Env{Services: services, Lab: shown}).(*learn), s.Begin().Sub(0, 1, 80, 22)
	p.Draw(body)
	require.Positive(t, p.lessonLabRows(body))
	require.Zero(t, testing.AllocsPerRun(3, func() { p.labFits(body.W, p.lessonLabRows(body)) }))
}

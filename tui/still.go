package tui

import (
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/lab"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// Still draws one frame of a lab without a terminal. It waits for the given number of Snapshots first, or for fewer if
// the Source ends earlier.
func Still(ctx context.Context, o Options, width, height, snapshots int) (*cell.Canvas, *theme.Theme, error) {
	return still(ctx, o, width, height, snapshots, (*Model).Frame)
}

// StillLesson is like Still, but draws the page of a lesson, without its text. If a recorded lesson ends at the moment
// of a step, the page shows its result card.
func StillLesson(ctx context.Context, o Options, subject lessonport.Subject, width, height, snapshots int) (
	canvas *cell.Canvas, look *theme.Theme, err error,
) {
	return still(ctx, o, width, height, snapshots, func(m *Model) *cell.Canvas { return m.lessonFrame(subject) })
}

// StillLab is like StillLesson, but returns only the rows between the header and the text, without empty ones at the
// end.
func StillLab(ctx context.Context, o Options, subject lessonport.Subject, width, height, snapshots int) (
	*cell.Canvas, error,
) {
	canvas, _, err := still(ctx, o, width, height, snapshots, func(m *Model) *cell.Canvas {
		const header = 1
		frame := m.lessonFrame(subject)
		end := max(header, m.page().Status().TextRow)
		for end > header && isEmptyRow(frame, end-1) {
			end--
		}
		return frame.Rows(header, end)
	})
	return canvas, err
}

// StillCard is like Still, but returns only the result card of the recorded step that ends with the Snapshots. The
// picture is no higher than the card needs.
func StillCard(ctx context.Context, o Options, width, maxHeight, snapshots int) (*cell.Canvas, error) {
	canvas, _, err := still(ctx, o, width, maxHeight, snapshots, func(m *Model) *cell.Canvas {
		if result := m.lab.Recorded.Result; result != nil {
			return result.Canvas(width, maxHeight)
		}
		return nil
	})
	if err == nil && canvas == nil {
		return nil, errors.New("the recording does not end with the result of a step")
	}
	return canvas, err
}

func isEmptyRow(c *cell.Canvas, y int) bool {
	width, _ := c.Size()
	for x := range width {
		if c.At(x, y).Shown() != ' ' {
			return false
		}
	}
	return true
}

// lessonFrame draws the page of a lesson that has no text.
func (m *Model) lessonFrame(subject lessonport.Subject) *cell.Canvas {
	l := lesson.New()
	l.Subject, l.Prompt, l.Result = subject, "Enter: continue", m.lab.Recorded.Result
	if step := m.lab.Recorded.Current(); step != nil && step.Found != nil {
		l.Begun = step.Found.From
	}

	m.services.Lessons.Put(m.lab.Project(), l)
	m.lab.Recorded = lab.Recorded{}
	m.tabs.Open(page.Learn)
	return m.Frame()
}

// still waits for the Snapshots, and then calls draw once.
func still(ctx context.Context, o Options, width, height, snapshots int, draw func(*Model) *cell.Canvas) (
	*cell.Canvas, *theme.Theme, error,
) {
	o.Still = true
	var canvas *cell.Canvas
	var look *theme.Theme
	err := unseen(ctx, o, width, height, snapshots, func(m *Model, taken iter.Seq2[time.Time, error]) error {
		for _, err := range taken {
			if err != nil {
				return err
			}
		}
		canvas, look = draw(m), m.screen.Look.Theme
		return nil
	})
	return canvas, look, err
}

// Film draws a frame for each of the given number of Snapshots without a terminal, and passes it to show with the time
// of its Snapshot. The dots on links move between frames. The canvas is reused for the next frame.
// A first Snapshot that has no rates yet gets no frame, unless it is the only one.
func Film(ctx context.Context, o Options, width, height, snapshots int,
	show func(*cell.Canvas, *theme.Theme, time.Time) error,
) error {
	return unseen(ctx, o, width, height, snapshots, func(m *Model, taken iter.Seq2[time.Time, error]) error {
		for at, err := range filmed(m.lab.Feed, taken) {
			if err != nil {
				return err
			}
			m.screen.Phase++
			if err := show(m.Frame(), m.screen.Look.Theme, at); err != nil {
				return err
			}
		}
		return nil
	})
}

// unseen runs a dashboard without a terminal, and uses the time of the Snapshots as its clock. use iterates over up to
// the given number of Snapshots: the model has processed each one when its time is returned.
func unseen(ctx context.Context, o Options, width, height, snapshots int,
	use func(*Model, iter.Seq2[time.Time, error]) error,
) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	var now time.Time
	source, session := o.Session.Source, *o.Session
	session.Source, session.Close = port.Silent{}, nil
	o.Session, o.Now = &session, func() time.Time { return now }

	m := New(ctx, o)
	defer m.Close()
	defer cancel()
	m.screen.Width, m.screen.Height = width, height
	m.lab.Describe(source)

	return use(m, func(yield func(time.Time, error) bool) {
		n := 0
		for s, err := range source.Snapshots(ctx) {
			if err != nil {
				yield(now, err)
				return
			}
			now = s.Time
			if o.SelectedAt != nil {
				m.lab.Graph.Select(o.SelectedAt(now))
			}
			for news := range m.lab.Feed.Arrived() { // logs and exercises
				m.take(news)
			}
			m.take(s)
			n++
			if !yield(now, nil) || n >= snapshots {
				return
			}
		}
		if n == 0 {
			yield(now, errors.New("the lab sent no data"))
		}
	})
}

// filmed returns the moments that get a frame of an animation. A rate needs two readings, so the first Snapshot of a
// stream shows busy links as idle. It is left out then, unless it is the only one.
func filmed(f *feed.Feed, taken iter.Seq2[time.Time, error]) iter.Seq2[time.Time, error] {
	return func(yield func(time.Time, error) bool) {
		first := true
		var withheld *time.Time
		for at, err := range taken {
			withheld = nil
			if first && err == nil && !slices.ContainsFunc(f.All(), hasLinkRates) {
				withheld = &at
			} else if !yield(at, err) {
				return
			}
			first = false
		}
		if withheld != nil {
			yield(*withheld, nil)
		}
	}
}

func hasLinkRates(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Links, func(l telemetry.Link) bool { return l.Forward.BytesPerSecond > 0 })
}

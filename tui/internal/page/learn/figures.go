package learn

import (
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/mechanism"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// figures is what a lesson shows besides the topology: the view of its step, and the timeline. Either is nil if the lab
// has none, or if it would give an answer away.
type figures struct {
	view     *mechanism.Picture
	named    bool // the step has named the view, which is otherwise the lab's first one
	timeline *panel.Timeline
}

// outcomeRows is what a timeline needs besides the rows of a view.
const outcomeRows = 3

func (p *learn) figures(l *lesson.Lesson) (f figures) {
	begun := p.step().Begun
	if begun.After(p.Lab.Feed.Snapshot.Time) {
		begun = time.Time{}
	}
	if p.whyNoFigures() == "" {
		f.timeline = &panel.Timeline{Env: p.Env, Since: begun}
	}
	if l == nil {
		return f
	}

	i := p.Lab.Views.Index(l.Subject.View)
	for _, picture := range p.Lab.Pictures(max(i, 0), 1, begun) {
		f.view, f.named = &picture, i >= 0
		if view := p.Lab.Views.All[max(i, 0)]; f.timeline != nil && view.OverTime() {
			f.timeline.Views = []*mechanism.View{view}
		}
	}
	return f
}

// viewInTimeline reports whether the timeline has the rows of the view.
func (f figures) viewInTimeline() bool { return f.timeline != nil && len(f.timeline.Views) > 0 }

// rows returns the height that the view needs with its title or, without one, the timeline.
func (f figures) rows() int {
	switch {
	case f.view != nil:
		return f.view.Rows + 1
	case f.timeline != nil:
		least, _ := f.timeline.Rows()
		return least + 1
	}
	return 0
}

// draw draws the view and the timeline if there is room for both. Otherwise the view comes first, because the step's
// text refers to it.
func (f figures) draw(r cell.Region) {
	if f.timeline == nil {
		f.drawView(r)
		return
	}

	least, _ := f.timeline.Rows()
	switch left := r.W * 3 / 5; {
	case f.view == nil, f.viewInTimeline() && r.H >= f.rows()+outcomeRows:
		f.drawTimeline(r)
	case f.viewInTimeline():
		f.drawView(r)
	case r.H > f.rows()+least:
		f.drawView(r.Sub(0, 0, r.W, f.rows()))
		f.drawTimeline(r.Sub(0, f.rows(), r.W, r.H-f.rows()))
	case r.W >= minChartBeside && r.H > least:
		f.drawView(r.Sub(0, 0, left-1, r.H))
		f.drawTimeline(r.Sub(left, 0, r.W-left, r.H))
	default:
		f.drawView(r)
	}
}

func (f figures) drawView(r cell.Region) {
	if f.view != nil {
		styled.Rule(r, f.view.Title, f.view.Aside, cell.Dim)
		f.view.Draw(r.Sub(0, 1, r.W, r.H-1))
	}
}

func (f figures) drawTimeline(r cell.Region) {
	title, aside := f.timeline.Title()
	if f.viewInTimeline() {
		title, aside = f.view.Title, title
	}
	styled.Rule(r, title, aside, cell.Dim)
	f.timeline.Draw(r.Sub(0, 1, r.W, r.H-1))
}

package lab

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/mechanism"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Views are the pictures of the lab's mechanism.
type Views struct {
	All    []*mechanism.View
	Chosen int // on the first page; len(All) means none
	// States are the states that their lanes declare for the boxes of the topology.
	States *topology.States
}

func newViews(declared []format.View, requests *feed.Archive) (v Views) {
	for _, d := range declared {
		view := mechanism.New(d)
		view.Archive = requests
		v.All = append(v.All, view)
	}
	v.States = topology.StatesOf(declared)
	return v
}

// Next chooses the next view, and none after the last one.
func (v *Views) Next() { v.Chosen = (v.Chosen + 1) % (len(v.All) + 1) }

// Index returns the position of a view, or -1 if there is none with that name.
func (v *Views) Index(name string) int {
	return slices.IndexFunc(v.All, func(view *mechanism.View) bool { return view.Name == name })
}

// showViewOf chooses the view of an experiment whose trial has begun. In a recording, that can be one of its variant.
func (l *Lab) showViewOf(e format.Experiment) {
	if l.Trials.Recorded() {
		views := l.Design.Variants[l.Design.Shown().Variant].Views
		if views == nil {
			views = l.Feed.Session.Views
		}
		l.Views = newViews(views, l.Feed.Archive())
	}

	if i := l.Views.Index(e.View); i >= 0 {
		l.Views.Chosen = i
	}
}

// Pictures draws up to count views, starting with the first-th. They show nothing from before since.
func (l *Lab) Pictures(first, count int, since time.Time) (pictures []mechanism.Picture) {
	all := l.Views.All
	if first >= len(all) || l.ViewsWithheld() || len(l.Feed.Shown()) == 0 {
		return nil
	}

	for i := range min(len(all), count) {
		pictures = append(pictures, all[(first+i)%len(all)].Since(l.Feed.Shown(), since))
	}
	return pictures
}

// ViewRows returns the rows that the tallest view needs with its title, or 0 if the lab has no views.
func (l *Lab) ViewRows() (rows int) {
	for _, v := range l.Views.All {
		rows = max(rows, v.Needs(l.Feed.Shown())+1)
	}
	return rows
}

// Card completes a card without bars with the step's view at its moment. It returns nil if there is no such view.
func (l *Lab) Card(result *card.Card, found *moment.Found) *card.Card {
	if result == nil || result.HasBars() {
		return result
	}
	at := l.stepView()
	if at < 0 || found == nil {
		return nil
	}

	view := mechanism.New(l.Views.All[at].View) // the live one goes on changing
	view.Archive = l.Views.All[at].Archive
	held := view.Held(period.Until(l.Feed.All(), found.At), *found)

	completed := *result
	completed.Title, completed.View = held.Title, held.DrawTrimmed
	return &completed
}

// stepView returns the position of the view that the step of the recording or of the lesson names, or -1.
func (l *Lab) stepView() int {
	if step := l.Recorded.Current(); step != nil {
		return l.Views.Index(step.View)
	}
	if playing := l.Lesson(); playing != nil {
		return l.Views.Index(playing.Subject.View)
	}
	return -1
}

package panel

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/control"
	"github.com/ddsctl/ddsctl/tui/internal/mechanism"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/timeline"
)

// Timeline is the lab's outcome, its latency, and its lanes and histories on one time axis, with a band for each fault.
// While a design is on trial, it also has the curves of the experiment's control.
type Timeline struct {
	page.Env

	// Views are the views with a time axis whose rows it shows, the most important one first.
	Views []*mechanism.View
	// Since is the time before which it shows nothing, or zero.
	Since time.Time
}

// Rows returns the height below which the timeline is of no use, and the one at which it shows everything well. They do
// not change when a fault begins or ends.
func (t Timeline) Rows() (least, wanted int) { return t.outline(t.views()).Rows() }

// Title returns the texts for a frame: the time that it covers, and the legend of the control's curves or "".
func (t Timeline) Title() (title, aside string) {
	axis := t.axis()
	return "the last " + timeline.Seconds(axis.Span), t.controlCurves().Legend(axis)
}

// Draw draws the timeline without a frame.
func (t Timeline) Draw(r cell.Region) {
	r = r.Sub(1, 0, r.W-2, r.H)
	if r.W < 1 || r.H < 1 {
		return
	}

	setting := timeline.Setting{Control: t.controlCurves(), Calm: t.outcome().Calm}
	setting.NoColor = t.Screen.Look.Theme.NoColor
	sheet := timeline.Sheet{Setting: setting, Axis: t.axis(), Faults: t.Lab.Feed.History.Faults, Marks: t.marks()}
	sheet.Blocks = t.blocks(r.H)
	sheet.Draw(r)
}

// marks returns what was done to the lab besides its faults.
func (t Timeline) marks() []timeline.Mark {
	all := t.outcome().Marks()
	for _, d := range t.Lab.Feed.Deeds() {
		event := strings.TrimSuffix(d.Event, ".")
		names := []string{cmp.Or(d.Entry, event), cmp.Or(d.Entry, strings.TrimPrefix(event, "The "))}
		all = append(all, timeline.Mark{At: d.At, Names: append(names, "command")})
	}
	return all
}

// blocks returns what fits into a height. Only the views that get room read their past.
func (t Timeline) blocks(height int) []timeline.Block {
	views := t.views()
	plan := t.outline(views)
	planned := plan.Blocks(height)

	plan.Views = nil
	for i, b := range planned[len(planned)-len(views):] {
		if b.Lines > 0 {
			plan.Views = append(plan.Views, views[i].Block(t.Lab.Feed.Shown(), t.since()))
		} else {
			plan.Views = append(plan.Views, timeline.Block{})
		}
	}
	return plan.Blocks(height)
}

// views returns the views without the rows that the outcome has too.
func (t Timeline) views() (all []*mechanism.View) {
	if t.Lab.ViewsWithheld() {
		return nil
	}
	for _, v := range t.Views {
		rest := v.Without(t.Lab.Feed.Session.Outcome.Figures)
		if rest != nil {
			all = append(all, rest)
		}
	}
	return all
}

func (t Timeline) outcome() timeline.Outcome {
	f := t.Lab.Feed
	return timeline.Outcome{Snapshot: f.Snapshot, History: f.History, Tracker: f.Outcome}
}

// outline returns a plan whose views cannot be drawn. Like a view, a declared figure could give an answer away.
func (t Timeline) outline(views []*mechanism.View) (p timeline.Plan) {
	users := t.outcome()
	if !t.Lab.ViewsWithheld() {
		p.Outcome = users.Figures()
	}
	for _, v := range views {
		p.Views = append(p.Views, v.Outline(t.Lab.Feed.Shown()))
	}

	if t.hasTraffic() || len(p.Outcome)+len(p.Views) == 0 {
		p.Outcome = append(p.Outcome, users.Requests())
	}
	if t.hasTraffic() {
		p.Latency = users.Latency()
	}
	return p
}

// hasTraffic reports whether users have sent requests, or the lab's client has not reported yet.
func (t Timeline) hasTraffic() bool {
	f := t.Lab.Feed
	for name := range f.History.Workloads {
		if f.Outcome.Counts(name) {
			return true
		}
	}
	isClient := func(n telemetry.Node) bool { return n.Kind == "client" }
	return f.Outcome.Requests().Unknown && slices.ContainsFunc(f.Snapshot.Nodes, isClient)
}

// since returns the time before which the timeline shows nothing. Each trial starts a new one, because the
// restarts that prepare it would look like an effect of its design.
func (t Timeline) since() time.Time {
	_, trial, found := t.Lab.Trials.OnDisplay()
	start := trial.Began.Add(-control.TrialLeadIn)
	if found && start.After(t.Since) && start.Before(t.Lab.Feed.Snapshot.Time) {
		return start
	}
	return t.Since
}

func (t Timeline) axis() timeline.Axis {
	times, now := t.Lab.Feed.History.Times, t.Lab.Feed.Snapshot.Time
	first := now.Add(-timeline.LongestSpan)
	if since := t.since(); since.After(first) {
		first = since
	}

	at, _ := slices.BinarySearchFunc(times, first, time.Time.Compare)
	first = now
	if at < len(times) && times[at].Before(now) {
		first = times[at]
	}
	return timeline.NewAxis(first, now, timeline.LongestSpan)
}

func (t Timeline) controlCurves() timeline.Control {
	if t.Lab.ViewsWithheld() {
		return timeline.Control{}
	}
	c := t.Lab.Trials.ControlCurves()
	c.Coarse = !t.Screen.Look.Theme.Braille
	return c
}

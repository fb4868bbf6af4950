package control

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Design is the variant and the files that a lab runs, and the means to change them.
type Design struct {
	trylist.Setup

	ctx      context.Context
	actions  *Actions
	feed     *feed.Feed
	screen   *screen.Screen
	home     port.Home
	controls port.Controls    // nil for a replay and an attached project
	drafts   []*trylist.Draft // the files that the user has opened
	lastEdit lastEdit
	earlier  []pastDesign
	filmed   bool // its dashboard draws the past of another one

	unchecked bool // events have happened since the setup was last checked
	checking  bool
}

// pastDesign is a setup that has been replaced.
type pastDesign struct {
	setup trylist.Setup
	until time.Time
}

// NewDesign returns the design of a lab. It is empty until Use has found controls.
func NewDesign(ctx context.Context, a *Actions, f *feed.Feed, s *screen.Screen, home port.Home) *Design {
	d := &Design{ctx: ctx, actions: a, feed: f, screen: s, home: home}
	a.OnEnd(d.ended)
	return d
}

// Use takes the controls of a source, and reports whether it has any.
func (d *Design) Use(source port.Source) bool {
	d.findLastEdit(source)
	controls := source.Controls()
	if controls == nil {
		return false
	}

	d.controls, d.Setup = controls, controls.Setup()
	return true
}

// Replay takes the setups of a recording. Each is on display until its time, and the last one from then on.
func (d *Design) Replay(past []pastDesign) {
	d.Setup, d.earlier, d.filmed = past[len(past)-1].setup, past, true
}

// Bench returns the means to run trials, and false if the lab has none.
func (d *Design) Bench() (port.Bench, bool) { return d.controls, d.Changeable() }

// Changeable reports whether the lab has controls. The methods that change the design need them.
func (d *Design) Changeable() bool { return d.controls != nil }

// Wanted returns the variant that runs once all changes have finished.
func (d *Design) Wanted() string {
	for _, j := range slices.Backward(d.actions.Unfinished()) {
		if r, ok := j.Action.(*action.Redesign); ok {
			return r.Change.Variant
		}
	}
	return d.Variant
}

// SwitchCommand returns the command line that switches to a variant.
func (d *Design) SwitchCommand(variant string) string {
	return d.controls.Switch(d.Variant, variant).Command
}

// Switch starts a variant, or the lab without one for "".
func (d *Design) Switch(variant string) tea.Cmd {
	if _, known := d.Variants[variant]; variant != "" && !known {
		names := strings.Join(slices.Sorted(maps.Keys(d.Variants)), ", ")
		d.screen.Note = "unknown variant " + variant + "; this lab has " + cmp.Or(names, "none")
		return nil
	}

	from := d.Wanted()
	j := d.jobFor(d.controls.Switch(from, variant))
	isEntry := func(e format.Try) bool { return e.Variant != "" && e.Variant == cmp.Or(variant, from) }
	if i := slices.IndexFunc(d.Entries, isEntry); i >= 0 {
		j.Entry = d.Entries[i]
	}
	return d.actions.Submit(j)
}

func (d *Design) jobFor(c trylist.Change) *action.Job {
	return &action.Job{Action: &action.Redesign{Change: c, Home: d.home}, Output: action.Beside}
}

// ended continues with the session that a switch or an edit has opened.
func (d *Design) ended(j *action.Job) tea.Cmd {
	r, ok := j.Action.(*action.Redesign)
	if !ok {
		return nil
	}

	cmd := d.adopt(r.Reopened)
	for _, note := range r.Result.Notes {
		d.feed.Report("info", note)
	}
	if r.Result.NoEffect != "" {
		d.feed.Report("info", "your edit has no effect: "+r.Result.NoEffect)
	}
	return cmd
}

// adopt continues with a new session of the lab. s can be nil.
func (d *Design) adopt(s *port.Session) tea.Cmd {
	if s == nil {
		return nil
	}
	f, before := d.feed, d.Setup
	if f.Closed() || !d.Use(s.Source) { // the old controls can still repair unreadable files
		if s.Close != nil {
			_ = s.Close()
		}
		return nil
	}

	d.announce(before)
	return f.HandOver(s)
}

// announce adds events for what has changed since an earlier setup.
func (d *Design) announce(before trylist.Setup) {
	now, f := d.Setup, d.feed
	if f.Snapshot.Concealed {
		return
	}

	if before.Variant != now.Variant && before.Variant != "" {
		f.Report("info", "variant "+before.Variant+" ends")
	}
	if before.Variant != now.Variant && now.Variant != "" {
		f.Report("info", "variant "+now.Variant+" begins")
	}
	if before.Copy != now.Copy {
		f.Report("info", "the lab now runs "+cmp.Or(now.Copy, "its original files"))
	}
	if designName(now) != designName(before) {
		d.earlier = append(d.earlier, pastDesign{before, d.screen.Now()})
	}
}

// designName names the variant and the copy that run. It is "" for the original lab.
func designName(s trylist.Setup) string {
	if s.Copy == "" {
		return s.Variant
	}
	return strings.TrimPrefix(s.Variant+", copy", ", ")
}

// Name returns the variant and the copy of the moment on display. It is "" for the original lab, and in an incident.
func (d *Design) Name() string {
	if f := d.feed; f.Snapshot.Concealed || f.Seen().IsZero() {
		return ""
	}
	return designName(d.Shown())
}

// Shown returns the setup of the moment on display.
func (d *Design) Shown() trylist.Setup {
	f := d.feed
	for _, past := range d.earlier {
		if (f.Paused() || d.filmed) && f.Snapshot.Time.Before(past.until) {
			return past.setup
		}
	}
	return d.Setup
}

// Switched returns when the design on display has replaced another one, or the zero time.
func (d *Design) Switched() (at time.Time) {
	shown := d.feed.Snapshot.Time
	for _, past := range d.earlier {
		switch {
		case !past.until.After(shown):
			at = past.until
		case !d.feed.Paused() && !d.filmed: // the new design is on display before its first Snapshot
			at = shown
		}
	}
	return at
}

// Duplicate returns a function that gives this design and its past to the lab of an animation.
func (d *Design) Duplicate() func(*Design) {
	setup, controls, earlier := d.Setup, d.controls, slices.Clone(d.earlier)
	return func(other *Design) {
		other.Setup, other.controls, other.earlier, other.filmed = setup, controls, earlier, true
	}
}

// Follow notices when another command has changed the lab's variant or folder. It looks after events, because each
// such change replaces containers.
func (d *Design) Follow(s telemetry.Snapshot) tea.Cmd {
	d.unchecked = d.unchecked || len(s.Events) > 0
	if !d.unchecked || d.checking || d.controls == nil || d.home == nil || d.actions.Redesigning() {
		return nil
	}
	d.unchecked, d.checking = false, true

	controls, project := d.controls, d.feed.Session.Project
	reopen := func() (*port.Session, error) {
		if !controls.Outdated(d.ctx) {
			return nil, nil
		}
		return d.home.Open(d.ctx, project)
	}
	// after an error, the next event tries again
	return screen.RunAsync(reopen, func(s *port.Session, _ error) tea.Cmd {
		d.checking = false
		return d.adopt(s)
	})
}

package tui

import (
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/mechanism"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Seen returns the Snapshots that the dashboard has of the lab on display, oldest first, without single requests.
func (p *lessonPage) Seen() []telemetry.Snapshot {
	return p.snapshots(func(t *timeline) []telemetry.Snapshot { return t.all })
}

// Scene returns a moment with its Snapshots, including their single requests.
func (p *lessonPage) Scene(found moment.Found) *moment.Scene {
	return found.In(p.snapshots(func(t *timeline) []telemetry.Snapshot {
		return t.archive.Whole(found.In(t.all).Seen...)
	}))
}

// snapshots reads the timeline in the dashboard's goroutine.
func (p *lessonPage) snapshots(read func(*timeline) []telemetry.Snapshot) []telemetry.Snapshot {
	seen := make(chan []telemetry.Snapshot, 1)
	p.send(func(m *Model) tea.Cmd {
		seen <- read(&m.timeline)
		return nil
	})
	select {
	case all := <-seen:
		return all
	case <-p.ctx.Done():
		return nil
	}
}

// Hold shows the lab at the moment of the current step, until the learner goes on. nil means that it has none any more.
func (p *lessonPage) Hold(found *moment.Found) {
	p.send(func(m *Model) tea.Cmd {
		p.moment, p.reading = found, false
		if m.prompting() == p.lesson { // another page may show something that the learner is following
			m.hold(found)
		}
		return nil
	})
}

// hold pauses the display at a moment, if there is one and the timeline still has it.
func (m *Model) hold(found *moment.Found) {
	if at := m.timeline.indexOf(found); at >= 0 {
		m.seek(at)
	}
}

// indexOf returns the index in all of a moment, or -1.
func (t *timeline) indexOf(found *moment.Found) int {
	if found == nil {
		return -1
	}
	return slices.IndexFunc(t.all, func(s telemetry.Snapshot) bool { return s.Time.Equal(found.At) })
}

// held returns the moment that is on display, or nil.
func (m *Model) held() *moment.Found {
	var found *moment.Found
	if l := m.lesson(); l != nil && !l.over {
		found = l.moment
	}
	if step := m.recorded.current(); step != nil {
		found = step.Found
	}
	if found == nil || !found.At.Equal(m.last.Time) {
		return nil
	}
	return found
}

// pictureOf returns a view at the time on display.
func (m *Model) pictureOf(v *mechanism.View) mechanism.Picture {
	found := m.held()
	if found == nil {
		return v.Since(m.timeline.shown, m.stepBegun())
	}
	if !m.isStepView(v) {
		unmarked := *found
		unmarked.Mark, found = "", &unmarked
	}
	return v.Held(m.timeline.shown, *found)
}

// stepBegun returns when the step on the lesson's page began, or zero if there is none at the time on display.
func (m *Model) stepBegun() time.Time {
	if l := m.lesson(); l != nil && !l.over && m.page == pageLearn && !l.begun.After(m.last.Time) {
		return l.begun
	}
	return time.Time{}
}

// displayed returns the last of the shown Snapshots. At a moment, its figures cover the same period as the view.
func (m *Model) displayed(s telemetry.Snapshot) telemetry.Snapshot {
	var moments []*moment.Found
	if l := m.lesson(); l != nil && !l.over {
		moments = append(moments, l.moment)
	}
	for _, step := range m.recorded.steps {
		moments = append(moments, step.Found)
	}
	for _, found := range moments {
		if found != nil && found.At.Equal(s.Time) {
			return found.In(m.timeline.shown).Averaged()
		}
	}
	return s
}

// isStepView reports whether the step of the lesson or of the recording names a view.
func (m *Model) isStepView(v *mechanism.View) bool {
	if step := m.recorded.current(); step != nil {
		return step.View == v.Name
	}
	l := m.lesson()
	return l != nil && l.subject.View == v.Name
}

// switchHold goes from the moment of a lesson's step to the live lab, or back. It first uncovers a lab that the text
// has replaced.
func (m *Model) switchHold(l *lesson) {
	if l.reading {
		l.reading = false
		return
	}
	if m.timeline.paused {
		m.present()
		return
	}
	m.hold(l.moment)
}

// holdHint returns what the space bar does at the empty prompt of a lesson, or "" if it types a space.
func (m *Model) holdHint(l *lesson) string {
	switch {
	case l.input.Value() == "" && l.reading:
		return "space: the lab"
	case l.input.Value() != "" || m.timeline.indexOf(l.moment) < 0:
		return ""
	case m.timeline.paused:
		return "space: live"
	}
	return "space: the moment"
}

// drawSentence draws the sentence of the moment on display at the top of a region, and returns the rest.
func (m *Model) drawSentence(r cell.Region) cell.Region {
	found := m.held()
	if found == nil || found.Text == "" {
		return r
	}
	lines := pane.Wrap([]string{cell.Sanitize(found.Text)}, r.W-2)
	lines = lines[:min(len(lines), r.H)]
	r.Fill(0, 0, r.W, len(lines), cell.Chosen)
	r.Set(0, 0, mechanism.Pointer, cell.In(cell.Accent).With(cell.Bold).On(cell.Chosen))
	for y, line := range lines {
		r.Text(2, y, line, cell.In(cell.Title).With(cell.Bold).On(cell.Chosen), r.W-2)
	}
	return r.Sub(0, len(lines), r.W, r.H-len(lines))
}

// drawFaults draws the line of faults. If a moment is held and no fault is active, the line first names the step's
// faults, because the picture still shows their effect.
func (m *Model) drawFaults(r cell.Region, d pane.Data) {
	if past := m.stepFaults(); len(past) > 0 && len(d.Snapshot.Faults) == 0 {
		used := r.Text(1, 0, cell.Sanitize(pastFaultsText(past)), cell.In(cell.Warn), r.W*3/4) + 2
		r = r.Sub(used, 0, r.W-used, 1)
	}
	pane.Faults(r, d)
}

// stepFaults returns the faults that the step injected before the held moment. It returns nil if no moment is held.
func (m *Model) stepFaults() []telemetry.Fault {
	found := m.held()
	if found == nil {
		return nil
	}
	return found.In(m.timeline.shown).Faults()
}

// pastFaultsText names the kind and the target of faults that have ended.
func pastFaultsText(faults []telemetry.Fault) string {
	var names []string
	for _, f := range faults {
		if name := f.Kind + " " + f.Target; !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if slices.ContainsFunc(faults, mechanism.NeedsHealing) {
		return "injected and healed: " + strings.Join(names, ", ")
	}
	return "injected: " + strings.Join(names, ", ")
}

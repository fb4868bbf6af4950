package tui

import (
	"context"
	"errors"
	"io"
	"iter"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/picture"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/control"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// shoot saves the screen in the current folder, as a PNG or SVG file.
func (m *Model) shoot(suffix string) tea.Cmd {
	canvas, look, project := m.Frame(), m.screen.Look.Theme, m.lab.Project()
	m.screen.Release() // the next frame must not change the picture

	return screen.SaveFiles(m.screen, project, screen.SavedFile{Suffix: suffix, Write: func(w io.Writer) error {
		if suffix == ".svg" {
			return picture.SVG(w, canvas, look, "ddsctl dash "+project)
		}
		return picture.PNG(w, canvas, look)
	}})
}

// filmLength is the number of Snapshots in an animation: 30 seconds at two per second.
const filmLength = 60

// film saves an animation of the last Snapshots, drawn on the current page.
func (m *Model) film() tea.Cmd {
	past := m.lab.Feed.Unbroken(filmLength)
	if len(past) == 0 {
		m.screen.Note = "there is nothing to save yet"
		return nil
	}
	m.screen.Note = "saving an animation of the last " + numfmt.Duration(past[len(past)-1].Time.Sub(past[0].Time))

	live := m.lab.Feed.Session
	o := Options{Theme: m.screen.Look.Options(), Commander: m.services.Queue.Commander}
	o.Session = &Session{Project: live.Project, Lab: live.Lab, Guide: live.Guide,
		Source: pastSource{all: past}, Replay: live.Replay}
	o.Session.Outcome.Ignore = live.Outcome.Ignore
	if !m.lab.ViewsWithheld() {
		o.Session.Views, o.Session.Outcome = live.Views, live.Outcome
	}

	ctx, width, height, arrange := m.services.Context, m.screen.Width, m.screen.Height, m.duplicate()
	return screen.SaveFiles(m.screen, live.Project, screen.SavedFile{Suffix: ".gif", Write: func(w io.Writer) error {
		var film picture.Film
		err := unseen(ctx, o, width, height, len(past), func(other *Model, taken iter.Seq2[time.Time, error]) error {
			for at, err := range filmed(other.lab.Feed, taken) {
				if err != nil {
					return err
				}
				arrange(other)
				other.screen.Phase++
				if err := film.Add(other.Frame(), other.screen.Look.Theme, at.Sub(past[0].Time)); err != nil {
					return err
				}
			}
			return nil
		})
		return errors.Join(err, film.Write(w))
	}})
}

// duplicate returns a function that makes another dashboard show the same page, with the same choices.
func (m *Model) duplicate() func(*Model) {
	open, view, selected, workload := m.tabs.Name(), m.lab.Views.Chosen, m.lab.Graph.Selected(), m.lab.Workload
	design, choices := m.lab.Design.Duplicate(), func(page.Page) {}
	if m.lab.ViewsWithheld() { // and so is the try list
		design = func(*control.Design) {}
	}
	if p, ok := m.page().(page.Duplicator); ok {
		choices = p.Duplicate()
	}

	return func(other *Model) {
		if other.tabs.Name() != open {
			other.tabs.Open(open)
		}
		choices(other.page())
		design(other.lab.Design)
		other.lab.Views.Chosen, other.lab.Workload = view, workload
		other.lab.Graph.Select(selected)
	}
}

// pastSource returns Snapshots that the dashboard has received before.
type pastSource struct {
	OnlySnapshots
	all []telemetry.Snapshot
}

// Snapshots returns all of them without pauses.
func (p pastSource) Snapshots(context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for _, s := range p.all {
			if !yield(s, nil) {
				return
			}
		}
	}
}

package tui

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/draw/picture"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// shotMsg reports that a picture of the screen was saved.
type shotMsg struct {
	path string
	err  error
}

// shoot saves the screen in the current folder, as a PNG or SVG file.
func (m *Model) shoot(kind string) tea.Cmd {
	drawn := m.canvas
	m.canvas = cell.New(0, 0) // the next frame must not change the picture
	canvas, look, title := m.Frame(), m.theme, "ddsctl dash "+m.project()
	m.canvas = drawn
	return m.save(kind, func(w io.Writer) error {
		if kind == ".svg" {
			return picture.SVG(w, canvas, look, title)
		}
		return picture.PNG(w, canvas, look)
	})
}

// save writes a new file in the background.
func (m *Model) save(kind string, write func(io.Writer) error) tea.Cmd {
	path := fmt.Sprintf("ddsctl-%s-%s%s", fileName(m.project()), m.options.Now().Format("20060102-150405"), kind)
	return func() tea.Msg {
		file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
		if err != nil {
			return shotMsg{path, err}
		}
		return shotMsg{path, errors.Join(write(file), file.Close())}
	}
}

// filmLength is the number of Snapshots in an animation: 30 seconds at two per second.
const filmLength = 60

// film saves an animation of the last Snapshots, drawn on the current page.
func (m *Model) film() tea.Cmd {
	past := m.timeline.archive.Whole(tail(m.timeline.shown, filmLength)...)
	for _, gap := range m.timeline.gaps {
		if i := slices.IndexFunc(past, func(s telemetry.Snapshot) bool { return s.Time.Equal(gap) }); i+1 < len(past) {
			past = past[i+1:]
		}
	}
	if len(past) == 0 {
		m.acts.note = "there is nothing to save yet"
		return nil
	}
	o := Options{Theme: m.options.Theme, Session: &Session{Project: m.project(), Lab: m.watch.session.Lab,
		Guide: m.watch.session.Guide, Source: pastSource(past), Replay: true}}
	if !m.viewsWithheld() {
		o.Session.Views = m.watch.session.Views
	}
	chosen := m.views.chosen
	page, table, detail, selected, workload := m.page, m.table, m.detail, m.view.Selected(), m.workload
	ctx, width, height, requests := m.ctx, m.width, m.height, m.requests.selection
	m.acts.note = "saving an animation of the last " + figure.Duration(past[len(past)-1].Time.Sub(past[0].Time))
	return m.save(".gif", func(w io.Writer) error {
		var film picture.Film
		err := unseen(ctx, o, width, height, len(past), func(shown *Model, taken iter.Seq2[time.Time, error]) error {
			for at, err := range shown.filmed(taken) {
				if err != nil {
					return err
				}
				shown.views.chosen = chosen
				shown.page, shown.table, shown.detail, shown.workload = page, table, detail, workload
				shown.requests.selection = requests
				shown.view.Select(selected)
				shown.phase++
				if err := film.Add(shown.Frame(), shown.theme, at.Sub(past[0].Time)); err != nil {
					return err
				}
			}
			return nil
		})
		return errors.Join(err, film.Write(w))
	})
}

// filmed returns the moments that get a frame of an animation. A rate needs two readings, so the first Snapshot of a
// stream shows busy links as idle. It is left out then, unless it is the only one.
func (m *Model) filmed(taken iter.Seq2[time.Time, error]) iter.Seq2[time.Time, error] {
	return func(yield func(time.Time, error) bool) {
		first := true
		var withheld *time.Time
		for at, err := range taken {
			withheld = nil
			if first && err == nil && !slices.ContainsFunc(m.timeline.all, hasLinkRates) {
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

// pastSource returns Snapshots that the dashboard has received before.
type pastSource []telemetry.Snapshot

// Snapshots returns all of them without pauses.
func (p pastSource) Snapshots(context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for _, s := range p {
			if !yield(s, nil) {
				return
			}
		}
	}
}

// fileName replaces characters that do not belong in a file's name.
func fileName(project string) string {
	return strings.Map(func(c rune) rune {
		if c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_' {
			return c
		}
		return '-'
	}, project)
}

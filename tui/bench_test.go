package tui

import (
	"fmt"
	"testing"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

// BenchmarkFrame measures a whole frame of 200 by 60 cells, including escape sequences. The lab has a hundred nodes and
// four hundred links.
func BenchmarkFrame(b *testing.B) {
	for _, nodes := range []int{10, 100, 500} {
		b.Run(fmt.Sprintf("nodes=%d", nodes), func(b *testing.B) {
			lab := synth.New(synth.Tiers(nodes), 1, start)
			m := shown(b, Options{Now: time.Now, Session: &Session{Project: "tiers", Source: port.Silent{}}}, 200, 60,
				[]telemetry.Snapshot{lab.Next(), lab.Next(), lab.Next()})
			for b.Loop() {
				m.screen.Phase++
				m.redraw.dirty = true
				m.View()
			}
		})
	}
}

// BenchmarkSnapshot measures processing a Snapshot of that lab and computing the frame.
func BenchmarkSnapshot(b *testing.B) {
	lab := synth.New(synth.Hundred(), 1, start)
	o := Options{Now: time.Now, Session: &Session{Project: "hundred"}}
	m := shown(b, o, 200, 60, []telemetry.Snapshot{lab.Next(), lab.Next(), lab.Next()})
	next := lab.Next()
	for b.Loop() {
		m.take(next)
		m.View()
	}
}

// BenchmarkFirstFrame measures a new layout of that lab and the frame.
func BenchmarkFirstFrame(b *testing.B) {
	lab := synth.New(synth.Hundred(), 1, start)
	next := lab.Next()
	for b.Loop() {
		o := Options{Now: time.Now, Session: &Session{Project: "hundred"}}
		m := shown(b, o, 200, 60, []telemetry.Snapshot{next})
		m.View()
		m.Close()
	}
}

// BenchmarkTimeline measures the timeline of that lab with a lane for each node, after one minute and after five.
func BenchmarkTimeline(b *testing.B) {
	for _, length := range []int{120, 600} {
		b.Run(fmt.Sprintf("snapshots=%d", length), func(b *testing.B) {
			lab := synth.New(synth.Hundred(), 1, start)
			o := Options{Now: time.Now, Session: &Session{Project: "hundred", Views: shardViews}}
			m := shown(b, o, 200, 60, nil)
			for range length {
				m.take(lab.Next())
			}

			canvas := cell.New(200, 20)
			timelineOf(m).Draw(canvas.All())
			for b.Loop() {
				timelineOf(m).Draw(canvas.All())
			}
		})
	}
}

// Package watch follows a lab's Snapshots and prints them as text.
package watch

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

const (
	// onceAtMost limits the wait for sources that never deliver.
	onceAtMost = 20 * time.Second
	// tickJitter is how much earlier than planned a Snapshot may follow another.
	tickJitter = 100 * time.Millisecond
)

// firstWindow finds the first Snapshot whose rates cover a whole window, and that has the CPU usage of all nodes.
type firstWindow struct {
	first, previous time.Time // of the Snapshots so far
	start           time.Time // of the interval in which all sources were read; zero before that
	// reported is the last Snapshot after the window whose links have requests since the Snapshot before it. A prompt
	// one, such as that with the engine's first CPU figures, usually falls between two reports of the wire.
	reported *telemetry.Snapshot
}

// over takes the next Snapshot, and returns the one to show, if there is one by now.
func (w *firstWindow) over(s telemetry.Snapshot) (shown telemetry.Snapshot, ok bool) {
	w.first = cmp.Or(w.first, s.Time)
	if responded(s) {
		w.start = cmp.Or(w.start, w.previous, s.Time) // a rate is known after its first interval
	}
	w.previous = s.Time
	whole := !w.start.IsZero() && s.Time.Sub(w.start) >= s.Window-tickJitter
	if whole && hasReport(s) {
		w.reported = &s
	}
	if w.reported != nil && known(s) {
		s.Links = w.reported.Links
		return s, true
	}
	return s, s.Time.Sub(w.first) >= onceAtMost
}

// hasReport reports whether the wire has reported on requests since the previous Snapshot, or reads none.
func hasReport(s telemetry.Snapshot) bool {
	isRead := func(l telemetry.Link) bool { return l.Requests != nil }
	isReported := func(l telemetry.Link) bool { return isRead(l) && l.Requests.Latest.Period > 0 }
	return !slices.ContainsFunc(s.Links, isRead) || slices.ContainsFunc(s.Links, isReported)
}

// known reports whether the snapshot has the statistics that every running node provides.
func known(s telemetry.Snapshot) bool {
	for _, n := range s.Nodes {
		if n.Phase == engine.PhaseRunning && n.CPU == nil {
			return false
		}
	}
	return true
}

// responded reports whether each source of the snapshot has responded or failed.
func responded(s telemetry.Snapshot) bool {
	seen := map[string]bool{}
	for _, source := range s.Sources {
		if source.State == telemetry.SourceAbsent && source.Text == "" {
			return false // it was not read yet
		}
		seen[source.Name] = true
	}
	return seen["wire"] && seen["traffic"]
}

// Follow passes on Snapshots until the lab is gone, or until the user stops it, which is not an error. With once,
// it passes on only the first one that has all rates.
func Follow(ctx context.Context, con *console.Console, lab *live.Lab, once bool, show func(telemetry.Snapshot) error) error {
	snapshots, seen := lab.Snapshots, false
	if once {
		snapshots = lab.PromptSnapshots
	}
	var window firstWindow
	measured := con.Waiting("the first measurements of " + lab.Project)
	defer measured()
	for s, err := range snapshots(ctx) {
		if err != nil {
			return err
		}
		if once {
			var over bool
			if s, over = window.over(s); !over {
				continue
			}
		}
		measured()
		if err := show(s); err != nil {
			return err
		}
		if len(s.Nodes) == 0 && seen {
			con.Say("%s was removed", lab.Project)
			return nil
		}
		seen = seen || len(s.Nodes) > 0
		if once {
			return nil
		}
	}
	return nil
}

// Package watch follows a lab's Snapshots and prints them as text.
package watch

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// Rates are known once all sources are connected and their first window is over. This takes longer if ddsctl has to use
// the engine's statistics. The command only waits for a limited time.
const (
	onceAfter  = 3500 * time.Millisecond
	onceWindow = 2500 * time.Millisecond
	onceAtMost = 20 * time.Second
)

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
	begin, seen := time.Now(), false
	var since time.Time // when all sources were connected
	measured := con.Waiting("the first measurements of " + lab.Project)
	defer measured()
	for s, err := range lab.Snapshots(ctx) {
		if err != nil {
			return err
		}
		if since.IsZero() && responded(s) {
			since = time.Now()
		}
		complete := known(s) && !since.IsZero() && time.Since(since) >= onceWindow
		if passed := time.Since(begin); once && (passed < onceAfter || passed < onceAtMost && !complete) {
			continue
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

package trialtest

import (
	"context"
	"fmt"
	"iter"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Fake is an Inner for a runner whose own fake lab keeps no faults. It has one node. The zero value is ready.
type Fake struct {
	mu       sync.Mutex
	active   []telemetry.Fault
	injected int
}

// Inject adds a fault that has an effect.
func (f *Fake) Inject(_ context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	f.mu.Lock()
	defer f.mu.Unlock()

	f.injected++
	added := telemetry.Fault{ID: fmt.Sprint("f", f.injected), Kind: spec.Kind, Verified: string(wire.Yes)}
	added.Target, added.Nodes = strings.Join(spec.Targets, ","), spec.Targets
	f.active = append(f.active, added)
	return []telemetry.Fault{added}, nil
}

// Heal removes faults.
func (f *Fake) Heal(_ context.Context, ids ...string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.active = slices.DeleteFunc(f.active, func(a telemetry.Fault) bool { return slices.Contains(ids, a.ID) })
	return nil
}

// Faults returns the active faults.
func (f *Fake) Faults(context.Context) ([]telemetry.Fault, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.active), nil
}

// Snapshots yields two Snapshots per second.
func (f *Fake) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for stoppable.Sleep(ctx, time.Second/2) == nil {
			faults, err := f.Faults(ctx)
			nodes := []telemetry.Node{{Name: "db", Service: "db", ID: "1"}}
			if !yield(telemetry.Snapshot{Time: time.Now(), Nodes: nodes, Faults: faults}, err) {
				return
			}
		}
	}
}

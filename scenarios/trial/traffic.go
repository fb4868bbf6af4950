package trial

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// readTimeout limits the wait for a traffic client that may be paused.
const readTimeout = time.Minute

// SetTraffic changes a workload as a part of the trial.
func (t *Trial) SetTraffic(ctx context.Context, name string, change workload.Change) error {
	return t.changeTraffic(ctx, func() error { return t.Lab.SetTraffic(ctx, name, change) })
}

// RestoreTraffic restores the lab's own traffic as a part of the trial.
func (t *Trial) RestoreTraffic(ctx context.Context) error {
	return t.changeTraffic(ctx, func() error { return t.Lab.RestoreTraffic(ctx) })
}

func (t *Trial) changeTraffic(ctx context.Context, change func() error) error {
	t.traffic.Lock()
	defer t.traffic.Unlock()

	t.compareTraffic(ctx)
	err := change()
	_ = t.readTraffic(ctx) // without a revision, the next reading is the baseline
	return err
}

// compareTraffic spoils the window if the traffic has changed since its last reading.
func (t *Trial) compareTraffic(ctx context.Context) {
	before := t.revision
	err := t.readTraffic(ctx)

	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case before == nil:
	case err != nil:
		t.window.spoil(Unseen, t.window.opened, "the lab's traffic could not be read: %v", err)
	case *t.revision != *before:
		t.window.spoil(Traffic, t.window.opened, "the traffic was changed during the measurement")
	}
}

func (t *Trial) readTraffic(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()

	revision, err := t.TrafficRevision(ctx)
	t.revision = nil
	if err == nil {
		t.revision = &revision
	}
	return err
}

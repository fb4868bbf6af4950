//go:build unix

package acceptance

import (
	"context"
	"errors"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// TestHealthyLabsShowNoMarks watches each lab for a minute from its start. `make marks-test` runs it.
func TestHealthyLabsShowNoMarks(t *testing.T) {
	if os.Getenv("DDSCTL_MARKS_TEST") == "" {
		t.Skip("takes long: make marks-test")
	}
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	wanted := wantedLabs(t)
	for _, e := range slices.DeleteFunc(slices.Clone(catalogue), func(e labs.Entry) bool { return !wanted(e) }) {
		t.Run(e.Slug, func(t *testing.T) {
			t.Parallel()
			slots := atOnce(t)
			t.Cleanup(turn(t, turnsOf(t, e.Slug, slots), slots))
			u := newUser(t, e.Slug)
			t.Cleanup(func() { _ = u.command(context.Background(), "lab", "down", u.name).Run() })
			u.up(e.Slug)
			marks := replay.MarksIn(u.watchFor(time.Minute))
			assert.Empty(t, replay.Untaught(e.Slug, marks), "marks without a fault")
			for _, pattern := range replay.TaughtMarks[e.Slug] {
				shown := slices.ContainsFunc(marks, func(m replay.Mark) bool { return m.Is(pattern) })
				assert.True(t, shown, "the mark %q is missing", pattern)
			}
		})
	}
}

// watch runs `lab watch` until done reports true for the Snapshots so far, and returns them.
func (u *user) watch(done func([]telemetry.Snapshot) bool) ([]telemetry.Snapshot, error) {
	ctx, stop := context.WithCancel(u.t.Context())
	defer stop()
	cmd := u.command(ctx, "lab", "watch", u.name, "-o", "json")
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return nil, err
	}
	defer func() {
		stop()
		_ = cmd.Wait()
	}()
	var all []telemetry.Snapshot
	for s, err := range telemetry.Read(out) {
		if all = append(all, s); err != nil || done(all) {
			return all, err
		}
	}
	return nil, errors.New("lab watch ended early")
}

// watchFor returns the Snapshots of a period.
func (u *user) watchFor(length time.Duration) []telemetry.Snapshot {
	u.t.Helper()
	all, err := u.watch(func(all []telemetry.Snapshot) bool { return all[len(all)-1].Time.Sub(all[0].Time) >= length })
	require.NoError(u.t, err)
	return all
}

// watchMeanwhile collects Snapshots in the background, until the returned function is called.
func (u *user) watchMeanwhile() (stop func() []telemetry.Snapshot) {
	var stopped atomic.Bool
	var watcher sync.WaitGroup
	var all []telemetry.Snapshot
	var err error
	watcher.Go(func() { all, err = u.watch(func([]telemetry.Snapshot) bool { return stopped.Load() }) })
	u.t.Cleanup(watcher.Wait)
	return func() []telemetry.Snapshot {
		stopped.Store(true)
		watcher.Wait()
		require.NoError(u.t, err)
		return all
	}
}

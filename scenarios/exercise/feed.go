package exercise

import (
	"context"
	"iter"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

const (
	// retryPause is the time before a check is repeated, or a stream that has ended is opened again.
	retryPause = 300 * time.Millisecond
	// loadTimeout is how long after its start a stream may take to report the load of a very busy machine.
	loadTimeout = 15 * time.Second
	// minLoadReadings is the number of readings from which a phase counts by itself. A single one may be a spike.
	minLoadReadings = 4
)

// feed is the one stream of Snapshots that all steps and windows of an attempt read. A new stream would take a second
// to start, and even longer to deliver the metrics of components.
type feed struct {
	lab   Lab
	stop  func() // nil until it is opened
	since time.Time

	mu      sync.Mutex
	seen    []telemetry.Snapshot
	err     error         // why the stream has ended, until the next Snapshot arrives
	changed chan struct{} // closed and replaced after each change
}

// open starts the stream, unless it is running.
func (f *feed) open(ctx context.Context) {
	if f.stop != nil {
		return
	}
	ctx, cancel := context.WithCancel(ctx)
	var reading sync.WaitGroup
	f.since, f.changed, f.stop = time.Now(), make(chan struct{}), func() { cancel(); reading.Wait() }
	reading.Go(func() {
		for ctx.Err() == nil {
			for s, err := range f.lab.Snapshots(ctx) {
				if ctx.Err() != nil {
					return
				}
				f.add(s, err)
			}
			_ = wait(ctx, retryPause)
		}
	})
}

func (f *feed) close() {
	if f.stop != nil {
		f.stop()
	}
}

func (f *feed) add(s telemetry.Snapshot, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.err = err; err == nil {
		f.seen = append(f.seen, s)
	}
	close(f.changed)
	f.changed = make(chan struct{})
}

// after yields the Snapshots that are later than from, and the errors of the stream, until ctx ends.
func (f *feed) after(ctx context.Context, from time.Time) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for next := 0; ; {
			f.mu.Lock()
			fresh, err, changed := f.seen[next:], f.err, f.changed
			f.mu.Unlock()
			next += len(fresh)
			for _, s := range fresh {
				if s.Time.After(from) && !yield(s, nil) {
					return
				}
			}
			if err != nil && !yield(telemetry.Snapshot{}, err) {
				return
			}
			select {
			case <-changed:
			case <-ctx.Done():
				return
			}
		}
	}
}

// sofar returns the Snapshots that have arrived and are later than from.
func (f *feed) sofar(from time.Time) []telemetry.Snapshot {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(f.seen), func(s telemetry.Snapshot) bool { return !s.Time.After(from) })
}

// awaitLoad waits for the first reading of the machine's load, and returns its time, or zero if there is none. It comes
// from the lab's wire, as do the first figures of the nodes. A quick check may end before it.
func (f *feed) awaitLoad(ctx context.Context) time.Time {
	ctx, cancel := context.WithDeadline(ctx, f.since.Add(loadTimeout))
	defer cancel()
	noWire := func(s telemetry.Source) bool { return s.Name == "wire" && s.State == telemetry.SourceAbsent }
	for s, err := range f.after(ctx, time.Time{}) {
		if s.Busy != nil {
			return s.Time
		}
		if err != nil || slices.ContainsFunc(s.Sources, noWire) {
			break
		}
	}
	return time.Time{}
}

// load returns the mean load of the machine since begin, or that of the part before or after split if it is higher.
// If there is no reading since begin, it returns the latest one. It returns nil if there is none.
func (f *feed) load(begin, split time.Time) *float64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	var latest *float64
	var before, after []float64
	for _, s := range f.seen {
		switch {
		case s.Busy == nil:
			continue
		case s.Time.After(begin) && s.Time.After(split):
			after = append(after, *s.Busy)
		case s.Time.After(begin):
			before = append(before, *s.Busy)
		}
		latest = s.Busy
	}
	if len(before)+len(after) == 0 {
		return latest
	}
	highest := mean(slices.Concat(before, after))
	for _, phase := range [][]float64{before, after} {
		if len(phase) >= minLoadReadings {
			highest = max(highest, mean(phase))
		}
	}
	return &highest
}

func mean(values []float64) float64 {
	sum := 0.0
	for _, v := range values {
		sum += v
	}
	return sum / float64(len(values))
}

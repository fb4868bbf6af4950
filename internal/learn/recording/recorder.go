package recording

import (
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// Recorder collects a Recording. It is safe for concurrent use. A nil Recorder discards everything.
type Recorder struct {
	mu       sync.Mutex
	step     string
	recorded Recording
}

// Add appends Snapshots.
func (r *Recorder) Add(snapshots ...telemetry.Snapshot) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.recorded.Snapshots = append(r.recorded.Snapshots, snapshots...)
}

// Omit leaves a text out wherever the written recording would contain it, such as the suffix of a temporary name.
func (r *Recorder) Omit(text string) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.recorded.omitted = text
}

// KeepLast forgets all but the newest n Snapshots.
func (r *Recorder) KeepLast(n int) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.recorded.Snapshots = slices.Delete(r.recorded.Snapshots, 0, max(0, len(r.recorded.Snapshots)-n))
}

// Describe sets the lab's views and outcome, and the steps of its lesson.
func (r *Recorder) Describe(lab *format.Lab, steps []moment.Step) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.recorded.Views, r.recorded.Outcome, r.recorded.Steps = lab.Views, lab.Outcome, steps
}

// Begin notes the beginning of a step. The following notes belong to it.
func (r *Recorder) Begin(step string) {
	if r == nil {
		return
	}
	r.mu.Lock()
	r.step = step
	r.mu.Unlock()
	r.Note(Note{})
}

// Note appends a note, with the current time and step.
func (r *Recorder) Note(n Note) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	n.Time, n.Step = time.Now(), r.step
	r.recorded.Notes = append(r.recorded.Notes, n)
}

// Recording returns what has been collected so far.
func (r *Recorder) Recording() Recording {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := r.recorded
	all.Snapshots, all.Notes = slices.Clone(all.Snapshots), slices.Clone(all.Notes)
	return all
}

package feed

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Deed is something that was done to the lab, and that no Snapshot shows.
type Deed struct {
	At time.Time
	// Entry is the label of the try list's entry that has run.
	Entry string
	// Event is the sentence of a recorded lesson's step, if there is no Entry. It is only known to hold until Until.
	Event string
	Until time.Time
}

// Ran records that an entry of the try list has run.
func (f *Feed) Ran(entry string, at time.Time) {
	const most = 100
	f.timeline.deeds = screen.KeepLast(append(f.timeline.deeds, Deed{At: at, Entry: entry}), most)
}

// Replays takes the events from the steps of a recorded lesson.
func (f *Feed) Replays(steps []moment.Played) {
	f.timeline.deeds = nil
	for _, step := range steps {
		if !step.EventAt.IsZero() {
			until := slices.MaxFunc([]time.Time{step.To, step.Concluded}, time.Time.Compare)
			f.timeline.deeds = append(f.timeline.deeds, Deed{At: step.EventAt, Event: step.Event, Until: until})
		}
	}
}

// Deeds returns those up to the moment on display, oldest first. An incident has none.
func (f *Feed) Deeds() []Deed {
	all := slices.Clone(f.timeline.deeds)
	return slices.DeleteFunc(all, func(d Deed) bool { return f.Snapshot.Concealed || d.At.After(f.Snapshot.Time) })
}

package bar

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
)

// deed returns the latest command that is worth the top line, unless a change has followed it. The event of a recorded
// step is that while the step lasts. Many entries of the try list only read, so one must have run shortly before the
// trouble began.
func (b Bars) deed() sentence {
	const shortly, sideEffects = 10 * time.Second, 2 * time.Second
	f := b.Lab.Feed
	now, trouble, change := f.Snapshot.Time, f.Outcome.TroubledSince(), f.Outcome.Change()
	for _, d := range slices.Backward(f.Deeds()) {
		switch {
		case change.At.Sub(d.At) > sideEffects || b.Lab.Design.Switched().After(d.At):
			return sentence{}
		case d.Event != "" && !now.After(d.Until):
			return plain(cell.Title, strings.TrimSuffix(d.Event, "."))
		case d.Entry != "" && b.troubled() && !trouble.Before(d.At) && trouble.Sub(d.At) < shortly:
			fact := "You ran " + strconv.Quote(d.Entry)
			return sentence{cell.Title, [...]string{fact + ago(now, d.At), fact + ago(now, d.At), fact}}
		}
	}
	return sentence{}
}

// withRecentEnd adds to the longest words for active faults that another one has just ended. The figures beside them
// still include its effect.
func (b Bars) withRecentEnd(active sentence) sentence {
	const just = 10 * time.Second
	now, change := b.Lab.Feed.Snapshot.Time, b.Lab.Feed.Outcome.Change()
	if change.Kind == outcome.FaultEnded && now.Sub(change.At) < just {
		active.forms[long] += ". " + describeEnd(change.Fault, change.At, now).forms[usual]
	}
	return active
}

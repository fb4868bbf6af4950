package feed

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// The shortest and the longest time for which the old session of a lab stays on display.
const (
	minHandover = 2 * time.Second
	maxHandover = 30 * time.Second
)

// handover is a new session of the lab on display. Its first Snapshots lack rates and faults, so the old session goes
// on until it has them.
type handover struct {
	watch *watch
	since time.Time
	lines []pane.LogLine
}

func (h *handover) cancel() {
	if h.watch != nil {
		h.watch.close()
	}
	*h = handover{}
}

// HandOver continues with a new session of the same lab. The charts and the events stay.
func (f *Feed) HandOver(s *port.Session) tea.Cmd {
	f.handover.cancel()
	f.handover = handover{watch: startWatch(f.ctx, s, s.Source), since: f.now()}
	return f.handover.watch.next()
}

// Closed reports whether the feed does not follow its lab.
func (f *Feed) Closed() bool { return f.watch == nil }

// warmUp processes news from the new session. It returns Replaced once that is on display, and nil before.
func (f *Feed) warmUp(news any) any {
	h := &f.handover
	switch news := news.(type) {
	case []pane.LogLine:
		h.lines = append(h.lines, news...)
	case telemetry.Snapshot:
		waited, all := f.now().Sub(h.since), f.timeline.all
		isComplete := len(all) == 0 || measuresAsMuch(news, all[len(all)-1])
		if waited >= maxHandover || (waited >= minHandover && isComplete) {
			return f.finishHandover()
		}
	}
	return nil
}

func measuresAsMuch(s, old telemetry.Snapshot) bool {
	hasTraffic := len(s.Traffic) > 0 || len(old.Traffic) == 0
	hasLinks := !series.LinksUnmeasured(s) || series.LinksUnmeasured(old)
	return hasTraffic && hasLinks && len(s.Faults) >= len(old.Faults)
}

func (f *Feed) finishHandover() Replaced {
	old, h := f.watch, f.handover
	f.watch, f.Session, f.handover = h.watch, h.watch.session, handover{}
	f.closing.Go(old.close)
	f.Outcome.Declare(f.Session.Outcome)

	f.timeline.lines = nil // the new session has read the latest ones again
	f.Log(h.lines)
	return Replaced{old.session}
}

package traffic

import (
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// stallAfter is how long the preparations must fail without a success before they are shown. Shorter failures are
// normal while a lab starts.
const stallAfter = time.Second

// stall counts the failed requests of the preparations since their last success, so that a workload that cannot start
// is shown as failing, and not as absent. They are not part of the run's report.
type stall struct {
	mu       sync.Mutex
	began    time.Time // of the first failure; zero after a success
	since    time.Time // start of the window
	failures map[string]uint64
	steadier telemetry.Steadier
}

// add counts the result of a request.
func (s *stall) add(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.began = time.Time{}
		return
	}
	if s.began.IsZero() {
		s.began = time.Now()
		s.since, s.failures, s.steadier = s.began, map[string]uint64{}, telemetry.Steadier{}
	}
	s.failures[protocol.KindOf(err)]++
}

// gather ends a window and adds its failures to t. It returns false if the preparations are not stalled.
func (s *stall) gather(t telemetry.Traffic) (telemetry.Traffic, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	took := now.Sub(s.since)
	if s.began.IsZero() || now.Sub(s.began) < stallAfter || took <= 0 {
		return t, false
	}
	t.Since, t.Errors = s.since, map[string]float64{}
	t.Due = &due.Report{Start: s.began, From: s.since.Sub(s.began).Milliseconds(), To: now.Sub(s.began).Milliseconds()}
	for kind, n := range s.failures {
		t.Due.Ended = append(t.Due.Ended, due.Group{First: t.Due.From, Last: t.Due.To, Count: n,
			Error: kind})
		t.Errors[kind] = float64(n) / took.Seconds()
		t.Failed += n
	}
	t.Completed, t.Achieved = t.Failed, float64(t.Failed)/took.Seconds()
	t.Steady = s.steadier.Add(t, took, nil)
	s.since = now
	clear(s.failures)
	return t, true
}

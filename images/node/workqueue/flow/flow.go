// Package flow measures a queue over a recent period: how fast items arrive, how long they stay, how many there are,
// and how busy the workers are. These are the quantities of queueing theory. Little's law (J. D. C. Little, 1961) says
// that the mean number of items in a system is their arrival rate times the mean time that they stay: L = λ·W. The
// utilisation of c servers is λ·S/c, where S is the mean service time.
package flow

import (
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/mean"
)

// Stats are means over the window. They are 0 if there is no data.
type Stats struct {
	// ArrivalRate is λ, per second. Interarrival is the mean time between two arrivals, in seconds.
	ArrivalRate  float64 `json:"arrivals_per_second"`
	Interarrival float64 `json:"interarrival_seconds"`
	// LeaveRate is the number of items that left, per second.
	LeaveRate float64 `json:"departures_per_second"`
	// Processing is S, the duration of an attempt in seconds.
	Processing float64 `json:"processing_seconds"`
	// TimeInSystem is W, the time from an item's arrival until it is finished or set aside, in seconds.
	TimeInSystem float64 `json:"time_in_system_seconds"`
	// InSystem is L, the number of items that are neither finished nor set aside.
	InSystem float64 `json:"in_system"`
	// ByLittle is λ·W, which InSystem should equal.
	ByLittle float64 `json:"in_system_by_little"`
	// LittleRatio is InSystem / ByLittle: 1 in a stable system.
	LittleRatio float64 `json:"little_ratio"`
	// Busy is the number of busy slots, Slots the number of all slots, and Utilisation is Busy / Slots.
	Busy        float64 `json:"busy"`
	Slots       float64 `json:"slots"`
	Utilisation float64 `json:"utilisation"`
	// FailedShare is the fraction of attempts that failed.
	FailedShare float64 `json:"failed_share"`
}

// Flow measures a queue. It is safe for concurrent use. The times that are passed to its methods must not decrease.
type Flow struct {
	window time.Duration

	mu       sync.Mutex
	began    time.Time
	arrivals []time.Time
	left     []span
	attempts []span
	system   level
	busy     level
	slots    level
}

// span is the duration of something, with the time when it ended.
type span struct {
	end    time.Time
	took   time.Duration
	failed bool
}

// level is a number that changes over time.
type level []step

type step struct {
	at    time.Time
	value float64
}

// New returns a Flow with the given window. The measurement starts now.
func New(window time.Duration, now time.Time) *Flow { return &Flow{window: window, began: now} }

// Arrived records the arrival of an item.
func (f *Flow) Arrived(now time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.arrivals = append(f.arrivals, now)
	f.forget(now)
}

// Left records that an item was finished or set aside, and how long it had been in the system.
func (f *Flow) Left(now time.Time, after time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.left = append(f.left, span{end: now, took: after})
	f.forget(now)
}

// Attempted records the end of an attempt, and its duration.
func (f *Flow) Attempted(now time.Time, took time.Duration, failed bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.attempts = append(f.attempts, span{now, took, failed})
	f.forget(now)
}

// Is records the current number of items in the system, and how many of them are in progress.
func (f *Flow) Is(now time.Time, system, busy int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.system.set(now, float64(system))
	f.busy.set(now, float64(busy))
	f.forget(now)
}

// Can records the current number of slots.
func (f *Flow) Can(now time.Time, slots int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.slots.set(now, float64(slots))
	f.forget(now)
}

// Stats returns the means over the window that ends now.
func (f *Flow) Stats(now time.Time) Stats {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.forget(now)
	from := f.from(now)
	long := now.Sub(from).Seconds()
	if long <= 0 {
		return Stats{}
	}
	s := Stats{ArrivalRate: float64(len(f.arrivals)) / long, LeaveRate: float64(len(f.left)) / long,
		Processing: meanSeconds(f.attempts), TimeInSystem: meanSeconds(f.left),
		InSystem: f.system.mean(from, now), Busy: f.busy.mean(from, now), Slots: f.slots.mean(from, now)}
	if s.ArrivalRate > 0 {
		s.Interarrival = 1 / s.ArrivalRate
	}
	if s.ByLittle = s.ArrivalRate * s.TimeInSystem; s.ByLittle > 0 {
		s.LittleRatio = s.InSystem / s.ByLittle
	}
	if s.Slots > 0 {
		s.Utilisation = s.Busy / s.Slots
	}
	for _, a := range f.attempts {
		if a.failed {
			s.FailedShare += 1 / float64(len(f.attempts))
		}
	}
	return s
}

// from returns the start of the window that ends now.
func (f *Flow) from(now time.Time) time.Time {
	if from := now.Add(-f.window); from.After(f.began) {
		return from
	}
	return f.began
}

// forget removes data that is older than the window.
func (f *Flow) forget(now time.Time) {
	from := f.from(now)
	old := func(s span) bool { return !s.end.Before(from) }
	cut := func(list []span) []span {
		if i := slices.IndexFunc(list, old); i >= 0 {
			return list[i:]
		}
		return nil
	}
	f.left, f.attempts = cut(f.left), cut(f.attempts)
	if i := slices.IndexFunc(f.arrivals, func(t time.Time) bool { return !t.Before(from) }); i >= 0 {
		f.arrivals = f.arrivals[i:]
	} else {
		f.arrivals = nil
	}
	f.system.forget(from)
	f.busy.forget(from)
	f.slots.forget(from)
}

// meanSeconds is 0 without spans.
func meanSeconds(list []span) float64 {
	if len(list) == 0 {
		return 0
	}
	return mean.By(list, func(s span) float64 { return s.took.Seconds() })
}

func (l *level) set(now time.Time, value float64) {
	if n := len(*l); n > 0 && (*l)[n-1].value == value {
		return
	}
	*l = append(*l, step{now, value})
}

// forget keeps the last step before the given time, because it determines the level at that time.
func (l *level) forget(from time.Time) {
	for len(*l) > 1 && !(*l)[1].at.After(from) {
		*l = (*l)[1:]
	}
}

// mean returns the average over time; before the first step the level is 0.
func (l level) mean(from, to time.Time) float64 {
	var area float64
	for i, s := range l {
		begin, end := s.at, to
		if begin.Before(from) {
			begin = from
		}
		if i+1 < len(l) {
			end = l[i+1].at
		}
		if end.After(begin) {
			area += s.value * end.Sub(begin).Seconds()
		}
	}
	return area / to.Sub(from).Seconds()
}

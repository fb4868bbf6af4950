package feed

import (
	"slices"
	"time"
	"unique"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// This file keeps the single requests of Snapshots in little memory. Most requests differ only in their times, so it
// stores everything else once.

// Archive has the requests that it took from Snapshots. The zero Archive is empty and ready for use.
type Archive struct {
	batches map[int64]batch // by the time of their Snapshot
}

type batch struct {
	start    time.Time
	requests []request
	traces   []string // of each request, or nil if none has one
}

type request struct {
	sent, took time.Duration // sent counts from the start of the batch
	rest       unique.Handle[telemetry.Exchange]
}

// Take stores the requests of a Snapshot, and returns the Snapshot without them.
func (a *Archive) Take(s telemetry.Snapshot) telemetry.Snapshot {
	if _, taken := a.batches[s.Time.UnixNano()]; taken || len(s.Exchanges) == 0 {
		return s
	}
	b := batch{start: s.Exchanges[0].Time, requests: make([]request, len(s.Exchanges))}
	if slices.ContainsFunc(s.Exchanges, func(e telemetry.Exchange) bool { return e.Trace != "" }) {
		b.traces = make([]string, len(s.Exchanges))
	}
	for i, e := range s.Exchanges {
		if b.traces != nil {
			b.traces[i] = e.Trace
		}
		rest := e
		rest.Time, rest.Duration, rest.Trace = time.Time{}, 0, ""
		b.requests[i] = request{e.Time.Sub(b.start), e.Duration, unique.Make(rest)}
	}
	if a.batches == nil {
		a.batches = map[int64]batch{}
	}
	a.batches[s.Time.UnixNano()] = b
	s.Exchanges = nil
	return s
}

// Requests returns the requests of a Snapshot, whether it still has them or they were taken. The Archive may be nil.
func (a *Archive) Requests(s telemetry.Snapshot) []telemetry.Exchange {
	if a == nil || len(s.Exchanges) > 0 {
		return s.Exchanges
	}
	b := a.batches[s.Time.UnixNano()]
	return slices.AppendSeq(slices.Grow(s.Exchanges, len(b.requests)), b.each)
}

// Select returns some requests of a Snapshot. It needs no memory for the others.
func (a *Archive) Select(s telemetry.Snapshot, selects func(telemetry.Exchange) bool) (found []telemetry.Exchange) {
	all := slices.Values(s.Exchanges)
	if len(s.Exchanges) == 0 {
		all = a.batches[s.Time.UnixNano()].each
	}
	for e := range all {
		if selects(e) {
			found = append(found, e)
		}
	}
	return found
}

func (b batch) each(yield func(telemetry.Exchange) bool) {
	for i, r := range b.requests {
		e := r.rest.Value()
		e.Time, e.Duration = b.start.Add(r.sent), r.took
		if b.traces != nil {
			e.Trace = b.traces[i]
		}
		if !yield(e) {
			return
		}
	}
}

// Whole returns copies of Snapshots with their requests.
func (a *Archive) Whole(snapshots ...telemetry.Snapshot) []telemetry.Snapshot {
	snapshots = slices.Clone(snapshots)
	for i, s := range snapshots {
		snapshots[i].Exchanges = a.Requests(s)
	}
	return snapshots
}

// Keep drops the requests of all Snapshots that are in none of the lists.
func (a *Archive) Keep(lists ...[]telemetry.Snapshot) {
	kept := map[int64]batch{}
	for _, list := range lists {
		for _, s := range list {
			if b, ok := a.batches[s.Time.UnixNano()]; ok {
				kept[s.Time.UnixNano()] = b
			}
		}
	}
	a.batches = kept
}

// drop forgets the requests of a Snapshot.
func (a *Archive) drop(s telemetry.Snapshot) { delete(a.batches, s.Time.UnixNano()) }

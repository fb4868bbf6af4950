//go:build linux

package agent

import (
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// sets are the names of the kernel's sets of one kind, for IPv4 and IPv6.
func sets(name func(v6 bool) string) []string { return []string{name(false), name(true)} }

// count adds the kernel's current counters to the totals.
func (a *Agent) count() error {
	for _, kind := range []func(bool) string{nft.LinksSet, nft.DroppedSet, nft.PassedSet, nft.TwiceSet} {
		for _, set := range sets(kind) {
			now, err := a.table.Read(set)
			if err != nil {
				return err
			}
			if a.tallies[set] == nil {
				a.tallies[set] = &tally{}
			}
			a.tallies[set].add(now, a.directory, a.clock.Now())
		}
	}
	return nil
}

// forgetLinks resets the totals of all links. The totals by address stay, because they verify the active faults.
func (a *Agent) forgetLinks() {
	for _, t := range a.tallies {
		t.named = nil
	}
	clear(a.listeners)
	a.since = a.clock.Now()
}

func (a *Agent) tallied(kind func(bool) string) []*tally {
	var all []*tally
	for _, set := range sets(kind) {
		if t := a.tallies[set]; t != nil {
			all = append(all, t)
		}
	}
	return all
}

// read takes a measurement of every pair.
func (a *Agent) read() (reading, error) {
	if err := a.count(); err != nil {
		return nil, err
	}
	now := reading{}
	for _, source := range []struct {
		kind  func(bool) string
		where func(*measured) *uint64
	}{
		{nft.LinksSet, func(m *measured) *uint64 { return &m.seen }},
		{nft.DroppedSet, func(m *measured) *uint64 { return &m.dropped }},
		{nft.PassedSet, func(m *measured) *uint64 { return &m.passed }},
		{nft.TwiceSet, func(m *measured) *uint64 { return &m.twice }},
	} {
		for _, t := range a.tallied(source.kind) {
			now.add(t, a.directory, source.where)
		}
	}
	if a.holder != nil {
		stats, err := a.holder.stats()
		if err != nil {
			return nil, err
		}
		for pair, stat := range stats {
			m := now[pair]
			m.waited = stat
			now[pair] = m
		}
	}
	return now, nil
}

// Read returns the current counters.
func (a *Agent) Read(context.Context, struct{}) (wire.Counters, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.table == nil || a.closed {
		return wire.Counters{Time: a.clock.Now(), Since: a.clock.Now()}, nil
	}
	if err := a.count(); err != nil {
		return wire.Counters{}, err
	}
	if a.findListeners() {
		a.reader.SetScope(a.scope())
	}
	counters := wire.Counters{Time: a.clock.Now(), Since: a.since,
		Links: a.served(linksOf(a.tallied(nft.LinksSet), a.tallied(nft.DroppedSet), a.listeners))}
	for _, t := range a.tallied(nft.LinksSet) {
		counters.Full = counters.Full || t.full
	}
	return counters, nil
}

// The limits of the interval between streamed counters.
const (
	usualInterval = time.Second
	minInterval   = 50 * time.Millisecond
)

// Counters sends the counters immediately and then at every interval, until ctx ends.
func (a *Agent) Counters(ctx context.Context, ask wire.CountersAsk, emit func(any) error) error {
	if ask.Interval < 0 {
		return errors.New("counters: a negative interval")
	}
	interval := usualInterval
	if ask.Interval > 0 {
		interval = max(ask.Interval, minInterval)
	}
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for {
		counters, err := a.Read(ctx, struct{}{})
		if err != nil {
			return err
		}
		if err := emit(counters); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-tick.C:
		}
	}
}

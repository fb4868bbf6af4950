//go:build linux

package agent

import (
	"fmt"
	"math"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/nfqueue"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// reading contains everything that was measured on each pair up to one moment.
type reading map[wire.Pair]measured

// measured contains the measurements of one pair.
type measured struct {
	seen    uint64 // packets that were sent, before faults dropped any
	dropped uint64 // dropped by rules
	passed  uint64 // counted after rules and queues, only between addresses of the lab
	twice   uint64 // packets that were duplicated
	waited  nfqueue.Stat
}

func (r reading) add(from *tally, d directory, where func(*measured) *uint64) {
	from.all(func(key nft.Key, c nft.Count) {
		pair := d.pair(key.Pair)
		m := r[pair]
		*where(&m) += c.Packets
		r[pair] = m
	})
}

// since contains the measurements of one pair between two readings, and the pair's active effect.
type since struct {
	measured
	pair   wire.Pair
	effect wire.Effect
}

// minus returns the difference to an earlier reading. Sets that are created with a fault and deleted with it start at
// zero.
func (m measured) minus(before measured) measured {
	less := func(now, then uint64) uint64 {
		if now < then {
			return now
		}
		return now - then
	}
	waited := m.waited
	if waited.Packets >= before.waited.Packets {
		waited = waited.Minus(before.waited)
	}
	return measured{
		seen: less(m.seen, before.seen), dropped: less(m.dropped, before.dropped),
		passed: less(m.passed, before.passed), twice: less(m.twice, before.twice), waited: waited,
	}
}

// judge reports whether the measurements prove that a fault works, and the figure that proves it.
func judge(f wire.Fault, pairs []since) (wire.Verdict, string) {
	var all measured
	for _, p := range pairs {
		all.seen, all.dropped, all.passed, all.twice = all.seen+p.seen, all.dropped+p.dropped, all.passed+p.passed, all.twice+p.twice
		all.waited = all.waited.Plus(p.waited)
	}
	if all.seen == 0 && all.waited.Packets+all.waited.Reset == 0 {
		return wire.Unknown, "no traffic since"
	}
	switch f.Kind {
	case wire.Cut:
		return judgeCut(all)
	case wire.Loss:
		return judgeLoss(pairs)
	case wire.Delay:
		return judgeDelay(pairs)
	case wire.Rate:
		return judgeRate(pairs)
	case wire.Reorder:
		return judgeReorder(all.waited)
	case wire.Reset:
		return judgeReset(all.waited)
	default:
		return judgeDuplicate(pairs)
	}
}

func judgeCut(all measured) (wire.Verdict, string) {
	switch {
	case all.passed > 0:
		return wire.No, fmt.Sprintf("%d of %d packets passed", all.passed, all.seen)
	case all.dropped == 0:
		return wire.Unknown, fmt.Sprintf("none of %d packets dropped yet", all.seen)
	default:
		return wire.Yes, fmt.Sprintf("%d packets dropped, none passed", all.dropped)
	}
}

// deviations is the accepted difference between an expected and a measured fraction, in standard deviations. By chance,
// one measurement in two million differs more.
const deviations = 5

func judgeLoss(pairs []since) (wire.Verdict, string) {
	var seen, dropped uint64
	var expected, variance float64
	for _, p := range pairs {
		if p.effect.Cut {
			continue // the cut drops all packets
		}
		seen, dropped = seen+p.seen, dropped+p.dropped
		expected += float64(p.seen) * p.effect.Loss
		variance += float64(p.seen) * p.effect.Loss * (1 - p.effect.Loss)
	}
	figure := share(dropped, seen) + " dropped"
	switch {
	case seen == 0:
		return wire.Unknown, "no traffic but what a cut drops"
	case math.Abs(float64(dropped)-expected) > deviations*math.Sqrt(variance)+2: // up to two may be between the two counters
		return wire.No, figure
	case dropped == 0:
		return wire.Unknown, figure
	default:
		return wire.Yes, figure
	}
}

func share(some, all uint64) string {
	if all == 0 {
		return "none"
	}
	return fmt.Sprintf("%.3g %% of %d packets", 100*float64(some)/float64(all), all)
}

func judgeDelay(pairs []since) (wire.Verdict, string) {
	var waited nfqueue.Stat
	var expected, jitters float64 // in nanoseconds, the sum of all packets
	for _, p := range pairs {
		waited = waited.Plus(p.waited)
		for _, hold := range p.effect.Delays {
			expected += float64(p.waited.Packets) * float64(hold.Delay)
			jitters += float64(p.waited.Packets) * float64(hold.Jitter)
		}
	}
	if waited.Packets == 0 {
		return wire.Unknown, "no packet has come through since"
	}
	n := float64(waited.Packets)
	mean := float64(waited.Waited) / n
	figure := fmt.Sprintf("%s over %d packets", milliseconds(mean), waited.Packets)
	// Consecutive packets share one random delay, so even the mean of many can be a whole jitter too low.
	if mean < 0.95*expected/n-jitters/n*max(1, 3/math.Sqrt(n)) {
		return wire.No, figure
	}
	return wire.Yes, figure
}

func milliseconds(ns float64) string {
	return fmt.Sprintf("%.4g ms", ns/float64(time.Millisecond))
}

// minBusy is how long a link must have had a queue before its measured rate is reported.
const minBusy = 20 * time.Millisecond

func judgeRate(pairs []since) (wire.Verdict, string) {
	var fastest since
	var most float64
	for _, p := range pairs {
		if p.waited.Busy < minBusy || p.waited.BusyBytes == 0 {
			continue
		}
		if rate := float64(p.waited.BusyBytes) * 8 / p.waited.Busy.Seconds(); rate > most {
			most, fastest = rate, p
		}
	}
	if most == 0 {
		return wire.Unknown, "never more traffic than the rate since"
	}
	figure := fmt.Sprintf("%s over %.3g s", wire.FormatRate(int64(most)), fastest.waited.Busy.Seconds())
	if most > 1.1*float64(fastest.effect.Rate) {
		return wire.No, figure
	}
	return wire.Yes, figure
}

func judgeReorder(waited nfqueue.Stat) (wire.Verdict, string) {
	figure := share(waited.Overtaken, waited.Packets) + " overtaken"
	if waited.Overtaken == 0 {
		return wire.Unknown, figure // packets with long gaps between them do not overtake each other
	}
	return wire.Yes, figure
}

func judgeReset(waited nfqueue.Stat) (wire.Verdict, string) {
	if waited.Reset == 0 {
		return wire.Unknown, "no connection has been answered since"
	}
	return wire.Yes, fmt.Sprintf("%d answers became resets", waited.Reset)
}

func judgeDuplicate(pairs []since) (wire.Verdict, string) {
	var seen, twice, extra uint64
	for _, p := range pairs {
		if !p.pair.To.IsValid() {
			continue // the kernel does not support it
		}
		seen, twice = seen+p.seen, twice+p.twice
		if p.passed+p.dropped > p.seen {
			extra += p.passed + p.dropped - p.seen
		}
	}
	figure := share(twice, seen) + " sent twice"
	switch {
	case twice == 0:
		return wire.Unknown, figure
	case extra == 0 && twice > 10: // a few packets may still be in transit
		return wire.No, figure + ", none arrived twice"
	default:
		return wire.Yes, figure
	}
}

// judgeSelective judges a fault for which the queue examines each packet.
func judgeSelective(f wire.Fault, s nfqueue.Selected) (wire.Verdict, string) {
	if s.Packets == 0 {
		return wire.Unknown, "no packet for it since"
	}
	count := func(done uint64, what string) (wire.Verdict, string) {
		if done == 0 {
			return wire.Unknown, fmt.Sprintf("none of %d packets %s yet", s.Packets, what)
		}
		return wire.Yes, share(done, s.Packets) + " " + what
	}
	switch f.Kind {
	case wire.Cut, wire.Loss:
		return count(s.Dropped, "dropped")
	case wire.Corrupt:
		return count(s.Corrupted, "corrupted")
	case wire.Reset:
		return count(s.Reset, "became resets")
	case wire.Reorder:
		return judgeReorder(s.Waited)
	}
	pair := []since{{waited: s.Waited, effect: wire.Effect{Rate: f.Rate,
		Delays: []wire.Hold{{Delay: f.Delay, Jitter: f.Jitter}}}}}
	if f.Kind == wire.Rate {
		return judgeRate(pair)
	}
	return judgeDelay(pair)
}

package feed

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// This file gives the figures of a frame one period.
//
// In a Snapshot, each workload and each link has its own period, which begins at its last change. The period of a frame
// begins at the latest of these changes, and the other figures are calculated again from the Snapshots since then.
// Snapshots have no counts for the rates of topics and connections, for the shares of operations, and for the latencies
// of single targets. These keep their values, in which no change was found.

const (
	// maxPeriod is the length to which a period grows.
	maxPeriod = 30 * time.Second
	// minPeriod is the shortest period that is printed.
	minPeriod = time.Second
	// busyRequests is the number of requests in maxPeriod from which a change on a link begins a new period.
	busyRequests = 15
)

// AlignSnapshot returns a copy of s in which all workloads and links have the same period, and that period. It is 0 if
// none has one. seen are the Snapshots up to and including s, oldest first.
func AlignSnapshot(s telemetry.Snapshot, seen []telemetry.Snapshot) (telemetry.Snapshot, time.Duration) {
	seen = last(seen, maxPeriod)
	length := sinceChange(s, seen)
	if length == 0 || len(seen) == 0 {
		return s, length
	}
	if !allCover(s, length) {
		length = min(length, watched(s, seen))
	}

	length = max(length, minPeriod)
	traffic := trafficOver(s.Traffic, seen, length)
	for length < maxPeriod && stalled(traffic) > stalled(s.Traffic) { // its requests only take longer than the period
		length += time.Second
		traffic = trafficOver(s.Traffic, seen, length)
	}

	s.Traffic, s.Links = traffic, linksOver(s.Links, seen, length)
	return s, length
}

// last returns the Snapshots whose measurements lie in the last part of a time.
func last(seen []telemetry.Snapshot, length time.Duration) []telemetry.Snapshot {
	const jitter = 200 * time.Millisecond
	if len(seen) == 0 {
		return nil
	}
	return seen[len(period.Until(seen, seen[len(seen)-1].Time.Add(jitter-length))):]
}

// sinceChange returns the shortest period of the workloads and the busy links. Without them, it returns the longest
// period of any link.
func sinceChange(s telemetry.Snapshot, seen []telemetry.Snapshot) time.Duration {
	var periods []time.Duration
	for _, t := range s.Traffic {
		if hasPeriod(t) {
			periods = append(periods, t.Steady.Period)
		}
	}

	var shortest, longest time.Duration
	if len(periods) > 0 {
		shortest = slices.Min(periods)
	}
	for i, l := range s.Links {
		if l.Requests == nil || l.Requests.Period == 0 {
			continue
		}
		longest = max(longest, l.Requests.Period)
		isShorter := shortest == 0 || l.Requests.Period < shortest
		if isShorter && l.From != "host" && isBusy(idOf(l), i, seen) {
			shortest = l.Requests.Period
		}
	}
	return cmp.Or(shortest, longest)
}

// isBusy reports whether at least busyRequests requests of a link have ended in the Snapshots.
func isBusy(id linkID, usualIndex int, seen []telemetry.Snapshot) bool {
	var ended uint64
	for i := 0; i < len(seen) && ended < busyRequests; i++ {
		if r := id.requestsIn(seen[i].Links, usualIndex); r != nil {
			ended += r.Latest.Ended
		}
	}
	return ended >= busyRequests
}

// hasPeriod reports whether a workload says which time its figures cover. Those of older recordings do not.
func hasPeriod(t telemetry.Traffic) bool { return t.Steady != nil && t.Steady.Period > 0 }

// covers reports whether a period is close enough to another one to stand for it. Their sources report at different
// times, and leave out incomplete batches.
func covers(own, length time.Duration) bool {
	const reportDelay = 750 * time.Millisecond
	return (max(own, minPeriod) - max(length, minPeriod)).Abs() <= max(reportDelay, length/10)
}

func allCover(s telemetry.Snapshot, length time.Duration) bool {
	otherTraffic := func(t telemetry.Traffic) bool { return hasPeriod(t) && !covers(t.Steady.Period, length) }
	otherLink := func(l telemetry.Link) bool { return l.Requests != nil && !covers(l.Requests.Period, length) }
	return !slices.ContainsFunc(s.Traffic, otherTraffic) && !slices.ContainsFunc(s.Links, otherLink)
}

// watched returns for how long the Snapshots have had what s measures.
func watched(s telemetry.Snapshot, seen []telemetry.Snapshot) time.Duration {
	readsLinks := func(s telemetry.Snapshot) bool {
		return slices.ContainsFunc(s.Links, func(l telemetry.Link) bool { return l.Requests != nil })
	}

	first, needsLinks := len(seen)-1, readsLinks(s)
	for first > 0 && (!needsLinks || readsLinks(seen[first-1])) {
		first--
	}

	span := seen[len(seen)-1].Time.Sub(seen[first].Time)
	return span + span/time.Duration(max(len(seen)-1-first, 1)) // the first one also covers an interval
}

func stalled(all []telemetry.Traffic) (count int) {
	for _, t := range all {
		if diagram.Stalled(t) {
			count++
		}
	}
	return count
}

// latencyOf returns the percentiles of a histogram. highest is the longest latency, or 0 if that is unknown. It sorts
// the buckets.
func latencyOf(buckets []telemetry.Bucket, highest float64) telemetry.Latency {
	slices.SortFunc(buckets, func(a, b telemetry.Bucket) int { return cmp.Compare(a.UpTo, b.UpTo) })
	at := func(q float64) float64 {
		limit, _ := period.Percentile(buckets, q)
		return min(limit, cmp.Or(highest, limit))
	}

	l := telemetry.Latency{P50: at(0.5), P90: at(0.9), P95: at(0.95), P99: at(0.99), P999: at(0.999), Max: at(1)}
	for _, b := range buckets {
		l.Count += b.Count
	}
	return l
}

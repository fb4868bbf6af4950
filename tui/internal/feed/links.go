package feed

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

type linkID struct {
	from, to string
	port     uint16
}

func idOf(l telemetry.Link) linkID { return linkID{l.From, l.To, l.Port} }

// countsOf adds up the requests of each link, without their histograms.
func countsOf(seen []telemetry.Snapshot) map[linkID]telemetry.Counts {
	all := map[linkID]telemetry.Counts{}
	for i := range seen {
		for _, l := range seen[i].Links {
			if l.Requests == nil {
				continue
			}
			sum, latest := all[idOf(l)], l.Requests.Latest
			sum.Period += latest.Period
			sum.Sent += latest.Sent
			sum.Ended += latest.Ended
			sum.Failed += latest.Failed
			sum.Unanswered += latest.Unanswered
			all[idOf(l)] = sum
		}
	}
	return all
}

// requestsIn returns the requests of a link, or nil. A link rarely changes its index, so that is tried first.
func (id linkID) requestsIn(links []telemetry.Link, usualIndex int) *telemetry.Requests {
	is := func(i int) bool { return links[i].From == id.from && links[i].To == id.to && links[i].Port == id.port }
	if usualIndex < len(links) && is(usualIndex) && links[usualIndex].Requests != nil {
		return links[usualIndex].Requests
	}

	first := sort.Search(len(links), func(i int) bool {
		l := &links[i]
		return cmp.Or(cmp.Compare(l.From, id.from), cmp.Compare(l.To, id.to), cmp.Compare(l.Port, id.port)) >= 0
	})
	for i := first; i < len(links) && is(i); i++ { // one for each protocol
		if links[i].Requests != nil {
			return links[i].Requests
		}
	}
	return nil
}

// histogramOf returns the buckets of a link in all Snapshots.
func histogramOf(id linkID, usualIndex int, seen []telemetry.Snapshot) (buckets []telemetry.Bucket) {
	for i := range seen {
		if r := id.requestsIn(seen[i].Links, usualIndex); r != nil {
			buckets = append(buckets, r.Latest.Histogram...)
		}
	}
	return buckets
}

// linksOver returns the links with the requests of the last part of a time.
func linksOver(links []telemetry.Link, seen []telemetry.Snapshot, length time.Duration) []telemetry.Link {
	seen = last(seen, length)
	needsCounts := func(l telemetry.Link) bool { return l.Requests != nil && !covers(l.Requests.Period, length) }
	var counts map[linkID]telemetry.Counts
	if slices.ContainsFunc(links, needsCounts) {
		counts = countsOf(seen)
	}
	var measured time.Duration // a link that is younger had no requests before
	for _, c := range counts {
		measured = max(measured, c.Period)
	}

	links = slices.Clone(links)
	for i, l := range links {
		if l.Requests == nil {
			continue
		}
		r := *l.Requests
		if needsCounts(l) && measured > 0 {
			sum := counts[idOf(l)]
			sum.Period, sum.Histogram = measured, histogramOf(idOf(l), i, seen)
			r = recounted(r, sum)
		}
		r.Period = length
		links[i].Requests = &r
	}
	return links
}

// recounted returns the requests of a link with the figures of other counts.
func recounted(own telemetry.Requests, c telemetry.Counts) telemetry.Requests {
	r := own
	r.Rate = float64(c.Sent) / c.Period.Seconds()
	r.Unanswered = float64(c.Unanswered) / c.Period.Seconds()

	r.ErrorRate = nil
	if c.Failed > 0 || (c.Ended > 0 && !reqkind.IsOpaque(r.Protocol)) { // a reply that cannot be read may be an error
		r.ErrorRate = new(float64(c.Failed) / float64(max(c.Ended, c.Failed)))
	}

	switch {
	case len(c.Histogram) > 0:
		r.Latency = latencyOf(c.Histogram, 0)
	case c.Ended == c.Unanswered: // otherwise, it is the recording of a lesson, which has no histograms of links
		r.Latency = telemetry.Latency{}
	}

	r.Operations = slices.Clone(own.Operations)
	for i := range r.Operations {
		if own.Rate > 0 {
			r.Operations[i].Rate *= r.Rate / own.Rate
		}
		if c.Failed == 0 {
			r.Operations[i].ErrorRate = 0
		}
	}
	return r
}

package incident

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/judge/sample"
)

const (
	// sampleSize is how many responses of each workload are read at a time. If a quarter of the responses is invented,
	// one sample in 800 misses that.
	sampleSize  = 32
	samplePause = 100 * time.Millisecond
	// minInvented is how many responses of a sample must be invented. One may be a rare page of the healthy lab.
	minInvented = 2
	// cleanSamples is how many samples in a row must be in order after one that was not. A lab that invents only some
	// of its responses would otherwise just wait for a lucky one.
	cleanSamples = 3
)

// sampler reads responses as additional users.
type sampler interface {
	// Sample returns some successful responses of each workload that only reads over HTTP, by its name.
	Sample(ctx context.Context) map[string][]response.Reply
}

// responses compares what users get with what they got from the healthy lab. The zero value accepts everything.
type responses struct {
	healthy map[string][]response.Reply
	// complaint is that about the last sample with invented responses. It counts until owed more are in order.
	complaint string
	owed      int
}

// disproof takes a sample, and returns why the users do not get real responses, or "".
func (r *responses) disproof(ctx context.Context, from sampler) string {
	if len(r.healthy) == 0 {
		return ""
	}
	owed := max(r.owed-1, 0)
	samples := from.Sample(ctx)
	for _, name := range slices.Sorted(maps.Keys(r.healthy)) {
		got := samples[name]
		if len(got) == 0 && len(r.healthy[name]) >= sample.MinHealthy {
			return "no response for " + name + " could be read"
		}
		// A remedy may do without an optional service, so a page may lack a part.
		if _, found := sample.Compare(r.healthy[name], got); len(found) >= minInvented {
			r.owed, owed = cleanSamples, cleanSamples
			r.complaint = fmt.Sprintf("%d of %d responses for %s were unlike any before the incident (%s)",
				len(found), len(got), name, found[0].Words())
		}
	}
	r.owed = owed
	if r.owed > 0 {
		return r.complaint
	}
	return ""
}

// Sample implements sampler.
func (l *runningLab) Sample(ctx context.Context) map[string][]response.Reply {
	plan := sample.Plan{Size: sampleSize, Time: 5 * time.Second, Timeout: 30 * time.Second, Pause: samplePause}
	return plan.Take(ctx, l)
}

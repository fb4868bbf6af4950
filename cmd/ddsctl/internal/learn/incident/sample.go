package incident

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/system/stoppable"
	"github.com/ddsctl/ddsctl/internal/judge/reply"
	"github.com/ddsctl/ddsctl/labs/workload"
)

const (
	// sampleSize is how many responses of each workload are read at a time, unless that takes longer than sampleTime.
	// If a quarter of the responses is invented, one sample in 800 misses that.
	sampleSize  = 32
	sampleTime  = 5 * time.Second
	samplePause = 100 * time.Millisecond // so that the sample adds little load
	// sampleTimeout is how long a slow lab has for the minHealthy responses without which nothing can be compared.
	sampleTimeout = 30 * time.Second
	// minHealthy is how many healthy responses show what is usual.
	minHealthy = 6
	// minInvented is how many responses of a sample must be invented. One may be a rare page of the healthy lab.
	minInvented = 2
	// minKnown is the share of its phrases that a real response has in common with the healthy ones.
	minKnown = 0.25
	// cleanSamples is how many samples in a row must be in order after one that was not. A lab that invents only some
	// of its responses would otherwise just wait for a lucky one.
	cleanSamples = 3
)

// sampler reads responses as additional users.
type sampler interface {
	// Sample returns some successful responses of each workload that only reads over HTTP, by its name.
	Sample(ctx context.Context) map[string][]reply.Reply
}

// responses compares what users get with what they got from the healthy lab. The zero value accepts everything.
type responses struct {
	healthy map[string][]reply.Reply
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
		sample := samples[name]
		if len(sample) == 0 && len(r.healthy[name]) >= minHealthy {
			return "no response for " + name + " could be read"
		}
		if found := invented(r.healthy[name], sample); len(found) >= minInvented {
			r.owed, owed = cleanSamples, cleanSamples
			r.complaint = fmt.Sprintf("%d of %d responses for %s were unlike any before the incident (%s)",
				len(found), len(sample), name, found[0].Words())
		}
	}
	r.owed = owed
	if r.owed > 0 {
		return r.complaint
	}
	return ""
}

// invented describes the responses of a sample that have hardly anything in common with the healthy ones. A page that
// lacks only a part is not among them, because a remedy may do without an optional service.
func invented(healthy, sample []reply.Reply) (found []reply.Difference) {
	if len(healthy) < minHealthy {
		return nil
	}
	usual := reply.Usual{}.With(healthy...)
	for _, r := range sample {
		if d := usual.Compare(r); d.Degraded() && (knownShare(healthy, r) < minKnown || isEmpty(healthy, r)) {
			found = append(found, d)
		}
	}
	return found
}

// isEmpty reports whether a response is less than half as long as any healthy one, and lacks most of the phrases that
// they all have. The few words of an empty list are familiar, so knownShare does not find it.
func isEmpty(healthy []reply.Reply, r reply.Reply) bool {
	common := slices.Clone(healthy[0].Phrases)
	for _, h := range healthy {
		if 2*r.Size >= h.Size {
			return false
		}
		common = slices.DeleteFunc(common, func(phrase uint32) bool { return !slices.Contains(h.Phrases, phrase) })
	}
	return len(common) > 0 && knownShare([]reply.Reply{r}, reply.Reply{Phrases: common}) < 0.5
}

// knownShare returns the share of the phrases of a response that a healthy one has, too.
func knownShare(healthy []reply.Reply, r reply.Reply) float64 {
	known := 0
	for _, phrase := range r.Phrases {
		if slices.ContainsFunc(healthy, func(h reply.Reply) bool { return slices.Contains(h.Phrases, phrase) }) {
			known++
		}
	}
	return float64(known) / float64(max(len(r.Phrases), 1))
}

// Sample implements sampler. It ignores errors: the users' figures show them.
func (l *runningLab) Sample(ctx context.Context) map[string][]reply.Reply {
	client, err := l.Traffic(ctx)
	if err != nil {
		return nil
	}
	running, _ := client.Show(ctx, false)
	ctx, cancel := context.WithTimeout(ctx, sampleTimeout)
	defer cancel()
	samples := make([][]reply.Reply, len(running))
	var readers sync.WaitGroup
	for i, status := range running {
		if status.Now != nil && onlyReads(status.Workload) {
			readers.Go(func() { samples[i] = readSample(ctx, l, status.Workload.Name) })
		}
	}
	readers.Wait()
	byName := map[string][]reply.Reply{}
	for i, sample := range samples {
		if len(sample) > 0 {
			byName[running[i].Workload.Name] = sample
		}
	}
	return byName
}

// sender acts as one more user of a workload.
type sender interface {
	SendNext(ctx context.Context, name string, operation int) (failure string, err error)
}

// readSample sends the first operation of a workload again and again, until the sample is complete or ctx ends.
func readSample(ctx context.Context, l sender, name string) (sample []reply.Reply) {
	began := time.Now()
	for range sampleSize {
		if len(sample) >= minHealthy && time.Since(began) >= sampleTime {
			break
		}
		next, probe := time.Now().Add(samplePause), &reply.Probe{}
		failure, err := l.SendNext(reply.WithProbe(ctx, probe), name, 1)
		if err == nil && failure == "" && probe.Reply != nil {
			sample = append(sample, *probe.Reply)
		}
		if err != nil || stoppable.Sleep(ctx, time.Until(next)) != nil {
			break
		}
	}
	return sample
}

// onlyReads reports whether the first operation of a workload is a GET request. Others would add work to the lab.
func onlyReads(w workload.Spec) bool {
	if len(w.Target) == 0 || !strings.HasPrefix(w.Target[0], "http") || len(w.Steps) > 0 {
		return false
	}
	if len(w.Mix) == 0 {
		return true
	}
	first := w.Mix[0]
	return first.Body == "" && (first.Method == "" || first.Method == http.MethodGet)
}

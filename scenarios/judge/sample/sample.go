// Package sample reads responses of a lab as additional users, and finds those that are no real ones. The figures of a
// workload cannot: they count an apology with the status 200 as a success.
package sample

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// MinHealthy is how many healthy responses show what is usual.
const MinHealthy = 6

// Lab has workloads whose users can be imitated.
type Lab interface {
	sender
	RunningWorkloads(ctx context.Context) ([]workload.Spec, error)
}

// sender acts as one more user of a workload.
type sender interface {
	SendNext(ctx context.Context, name string, operation int) (failure string, err error)
}

// Plan says how a sample is taken.
type Plan struct {
	// Size is how many responses of each workload are read, unless that takes longer than Time.
	Size int
	Time time.Duration
	// Timeout is how long a slow lab has for MinHealthy responses.
	Timeout time.Duration
	// Pause is the least time from one request to the next, so that the sample adds little load.
	Pause time.Duration
}

// Take returns some successful responses of each workload that only reads over HTTP, by its name. It ignores errors:
// the users' figures show them.
func (p Plan) Take(ctx context.Context, lab Lab) map[string][]response.Reply {
	running, err := lab.RunningWorkloads(ctx)
	if err != nil {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, p.Timeout)
	defer cancel()
	samples := make([][]response.Reply, len(running))
	var readers sync.WaitGroup
	for i, spec := range running {
		if onlyReads(spec) {
			readers.Go(func() { samples[i] = p.read(ctx, lab, spec.Name) })
		}
	}
	readers.Wait()

	byName := map[string][]response.Reply{}
	for i, sample := range samples {
		if len(sample) > 0 {
			byName[running[i].Name] = sample
		}
	}
	return byName
}

// read sends the first operation of a workload again and again, until the sample is complete or ctx ends.
func (p Plan) read(ctx context.Context, lab sender, name string) (sample []response.Reply) {
	began := time.Now()
	for range p.Size {
		if len(sample) >= MinHealthy && time.Since(began) >= p.Time {
			break
		}

		next, probe := time.Now().Add(p.Pause), &response.Probe{}
		failure, err := lab.SendNext(response.WithProbe(ctx, probe), name, 1)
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

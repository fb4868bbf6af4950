package explore

import (
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Figures are what the users of one workload notice in a period. Latencies are in seconds.
type Figures struct {
	Workload  string  `json:"workload"`
	Requests  float64 `json:"requests"`  // answered or failed, per second
	Succeeded float64 `json:"succeeded"` // per second
	Failed    float64 `json:"failed"`    // the share of requests that failed, 0 to 1
	P50       float64 `json:"p50"`
	P99       float64 `json:"p99"`
}

func figuresOf(f impact.Figures) Figures {
	return Figures{
		Workload: f.Workload, Requests: f.Rate(), Succeeded: f.SuccessRate(), Failed: f.FailedShare(),
		P50: f.P50, P99: f.P99,
	}
}

// Look waits until the lab's nodes are ready and its traffic is answered, and returns a Snapshot for Plan. After the
// timeout it returns the last one in any case, or an error if none arrives.
func Look(ctx context.Context, lab Lab, timeout time.Duration) (telemetry.Snapshot, error) {
	const steady = 3 // Snapshots in a row, so that the links with little traffic are seen, too
	seen := observe.Watch(ctx, lab, observe.Options{})
	defer seen.Close()
	begin, good := seen.Now(), 0
	err := seen.Await(ctx, begin, begin.Add(timeout+time.Minute), func(s telemetry.Snapshot) bool {
		good++
		if !answered(s) {
			good = 0
		}
		return good >= steady || s.Time.Sub(begin) > timeout
	})
	if errors.Is(err, observe.ErrTimeout) {
		err = observe.ErrSilent
	}
	return seen.Last(), err
}

func answered(s telemetry.Snapshot) bool {
	for _, t := range s.Traffic {
		if t.Succeeded == 0 {
			return false
		}
	}
	for _, n := range s.Nodes {
		if n.Health == telemetry.HealthStarting {
			return false
		}
	}
	return len(s.Traffic) > 0
}

package explore

import (
	"context"
	"errors"
	"iter"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// service is how a simulated service responds.
type service struct {
	failing float64 // the probability that a request fails
	delay   float64 // seconds, in addition to a latency with a long tail around 10 ms
}

// random is a simulated lab with Poisson arrivals.
type random struct {
	programless

	rate            float64
	healthy, faulty service
	numbers         *rand.Rand
	now             time.Time
	injected        bool
}

func (r *random) Now() time.Time { return r.now }

func (r *random) Snapshots(context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for yield(r.next(), nil) {
		}
	}
}

func (r *random) next() telemetry.Snapshot {
	const seconds = 0.5
	t := telemetry.Traffic{Since: r.now, Workload: "users", Loop: "open"}
	s := r.healthy
	if r.injected {
		s = r.faulty
	}
	for at := r.numbers.ExpFloat64() / r.rate; at < seconds; at += r.numbers.ExpFloat64() / r.rate {
		t.Completed++
		if r.numbers.Float64() < s.failing {
			t.Failed++
		}
		latency := s.delay + 0.01*math.Exp(r.numbers.NormFloat64())
		t.Histogram = append(t.Histogram, telemetry.Bucket{UpTo: latency, Count: 1})
	}
	t.Achieved = float64(t.Completed) / seconds
	t.Asked, t.Succeeded = t.Achieved, float64(t.Completed-t.Failed)/seconds
	r.now = r.now.Add(seconds * 1000 * time.Millisecond)
	return telemetry.Snapshot{Time: r.now, Traffic: []telemetry.Traffic{t}}
}

func (r *random) Inject(ctx context.Context, _ fault.Spec) ([]telemetry.Fault, error) {
	r.injected = true
	return r.Faults(ctx)
}

func (r *random) Faults(context.Context) ([]telemetry.Fault, error) {
	if !r.injected {
		return nil, nil
	}
	return []telemetry.Fault{{ID: "1", Verified: "yes"}}, nil
}

func (r *random) Heal(context.Context, ...string) error {
	r.injected = false
	return nil
}

// shareOfLevels explores a fault with many seeds. It returns the fraction of explorations for each level, and the
// fraction with a finding.
func shareOfLevels(t *testing.T, lab random, seeds uint64) (levels map[Level]float64, found float64) {
	t.Helper()
	levels = map[Level]float64{}
	for seed := range seeds {
		lab.numbers, lab.now = rand.New(rand.NewPCG(seed, 0)), time.Unix(1_000_000, 0)
		kill := Trial{Kind: "kill", Target: "db", Fault: []string{"kill", "db"}}
		r, err := Run(t.Context(), &lab, []Trial{kill}, Options{})
		if errors.Is(err, ErrUnfit) { // too many of the few requests at rest have failed
			continue
		}
		require.NoError(t, err)
		levels[r.Outcomes[0].Worst()] += 1 / float64(seeds)
		found += float64(len(r.Findings)) / float64(seeds)
	}
	t.Logf("%g/s, %+v to %+v: %.3v, found in %.4f", lab.rate, lab.healthy, lab.faulty, levels, found)
	return levels, found
}

func TestAFaultThatDoesNothingIsNoWeakPoint(t *testing.T) {
	for _, usual := range []service{{}, {failing: 0.05}} {
		_, found := shareOfLevels(t, random{rate: 1, healthy: usual, faulty: usual}, 400)
		require.LessOrEqual(t, found, 1.0/200, "%+v", usual)
	}
	levels, _ := shareOfLevels(t, random{rate: 100}, 10)
	require.InDelta(t, 1, levels[None], 1e-9)
}

func TestHarmIsFoundAtLowAndHighRates(t *testing.T) {
	for _, c := range []struct {
		lab  random
		want Level
	}{
		{random{rate: 1, faulty: service{failing: 1}}, Outage},
		{random{rate: 1, faulty: service{delay: 0.3}}, Slow},
		{random{rate: 5, faulty: service{failing: 0.33}}, Errors},
		{random{rate: 100, faulty: service{failing: 0.04}}, Errors},
		{random{rate: 100, faulty: service{delay: 0.05}}, Slow},
		{random{rate: 100, healthy: service{failing: 0.1}, faulty: service{failing: 0.2}}, Errors},
	} {
		levels, _ := shareOfLevels(t, c.lab, 20)
		require.Greater(t, levels[c.want], 0.89, "%+v", c.lab)
	}
}

func TestAFewFailedRequestsAreNotCalledHarmless(t *testing.T) {
	levels, _ := shareOfLevels(t, random{rate: 1, faulty: service{failing: 0.33}}, 100)
	require.Greater(t, levels[Errors], 0.25)
	require.Less(t, levels[None], 0.2, "only if no request has failed: e^(-7/3) is 10 %")
}

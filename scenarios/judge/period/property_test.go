package period_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// claim is an expectation whose truth is known.
type claim struct {
	text     string
	isTrue   bool
	requests int // that it is about
}

// around returns true and false claims about a figure that is above low and below high.
func around(figure, unit string, low, high float64, requests int) (all []claim) {
	for bound, isAbove := range map[float64]bool{low: false, high: true} {
		if bound > 0 && (unit != "%" || bound < 100) {
			all = append(all,
				claim{fmt.Sprintf("%s < %f%s", figure, bound, unit), isAbove, requests},
				claim{fmt.Sprintf("%s > %f%s", figure, bound, unit), !isAbove, requests})
		}
	}
	return all
}

// claims returns claims close to the truth. Reports group requests, so a few may count on the wrong side of a period's
// end, and latencies are rounded up. The bounds leave one standard error of the sample for the first, and 7 % for the
// second. Whether any request failed must be exact.
func (t truth) claims() []claim {
	margin := func(requests int) float64 { return 0.5 / math.Sqrt(float64(requests)) }
	if t.requests == 0 {
		return nil
	}
	errors := float64(t.failed) / float64(t.requests)
	all := around("errors", "%", 100*(errors-margin(t.requests)), 100*(errors+margin(t.requests)), t.requests)
	all = append(all, claim{"errors == 0", t.failed == 0, t.requests}, claim{"failed > 0", t.failed > 0, t.requests})
	if t.failed == 0 || errors > 0.02 {
		all = append(all, claim{"errors < 1%", t.failed == 0, t.requests})
	}
	n := len(t.latencies)
	if n == 0 {
		return all
	}
	percentile := func(q float64) float64 {
		return t.latencies[min(max(int(math.Ceil(q*float64(n))), 1), n)-1].Seconds() * 1000
	}
	for figure, q := range map[string]float64{"p50": 0.5, "p99": 0.99} {
		all = append(all, around(figure, "ms", 0.99*percentile(q-margin(n)), 1.07*percentile(q+margin(n)), n)...)
	}
	return append(all, around("max_latency", "ms", 0.99*percentile(1), 1.07*percentile(1), n)...)
}

func judge(t *testing.T, text string, run expect.Run) expect.Result {
	t.Helper()
	e, err := expect.Compile(text)
	require.NoError(t, err)
	return e.Judge(run)
}

// phase returns the run with a phase "p" that covers it.
func phase(run expect.Run) expect.Run {
	run.Phases = map[string]expect.Span{"p": {Start: run.Start, End: run.End}}
	return run
}

func TestAVerdictIsTrueOrUnknown(t *testing.T) {
	const systems = 150
	var decidable, unknown, decidedEarly, decidedWithLoss int
	for seed := range uint64(systems) {
		r := rand.New(rand.NewPCG(seed, 0))
		l := start(anySystem(r), r)
		from := milliseconds(r, 500, 6000)
		to := from + milliseconds(r, 1000, 10000)
		require.NoError(t, l.seen.SleepUntil(t.Context(), origin.Add(to)))
		early := l.seen.Period(origin.Add(from), origin.Add(to))
		settled, err := l.seen.Settled(t.Context(), early.Start, early.End)
		if err != nil {
			require.ErrorIs(t, err, observe.ErrSilent)
		}
		for _, c := range l.truth(from, to).claims() {
			decided := func(run expect.Run) bool {
				result := judge(t, c.text+" during p", phase(run))
				if result.Verdict != expect.Unknown && (result.Verdict == expect.Holds) != c.isTrue {
					t.Errorf("seed %d: %s %s (measured %s) for %d requests from %v to %v of %+v",
						seed, c.text, result.Verdict, result.Measured, c.requests, from, to, l.system)
				}
				return result.Verdict != expect.Unknown
			}
			if decided(early) { // without waiting for open requests
				decidedEarly++
			}
			switch known := decided(settled); {
			case l.missing > 0 && known:
				decidedWithLoss++
			case l.missing == 0 && c.requests >= 100:
				decidable++
				if !known {
					unknown++
				}
			}
		}
	}
	t.Logf("%d of %d claims about 100 requests or more are unknown; %d were decided early, %d with missing Snapshots",
		unknown, decidable, decidedEarly, decidedWithLoss)
	assert.LessOrEqual(t, unknown, decidable/100)
	assert.Greater(t, min(decidable, decidedEarly, decidedWithLoss), systems, "each case is covered")
}

// A pass must also say something about the system, and not only about the few requests that were seen.
func TestFewRequestsDoNotLetAMuchWorseSystemPass(t *testing.T) {
	for _, rate := range []float64{1, 3, 10, 15} {
		const tries = 100
		passes := 0
		for seed := range uint64(tries) {
			s := healthy(rate)
			s.refused = 0.2
			l := start(s, rand.New(rand.NewPCG(seed, 0)))
			run, err := l.seen.Settled(t.Context(), origin, origin.Add(2*time.Second))
			require.NoError(t, err)
			if judge(t, "errors < 1%", run).Verdict == expect.Holds {
				passes++
			}
		}
		assert.LessOrEqual(t, passes, tries/100, "at %v requests per second", rate)
	}
}

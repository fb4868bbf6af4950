package rounds

import (
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
)

// figures are those of a round with 200 requests, in seconds. A recovery of never has not happened.
type figures struct{ failed, slowest, recovery float64 }

const never = 20

var well = figures{0, 0.002, 0}

func plan(workloads ...workload.Spec) Plan {
	return Plan{Workloads: workloads, Experiment: format.Experiment{
		Figure: "failed requests", Value: "failed", Steps: []format.Step{{Inject: []string{"pause", "db"}}},
	}}
}

// harmless returns a plan for a change that only has to do no harm.
func harmless(p Plan) Plan {
	p.Should = NotHarm
	return p
}

// roundOf returns a round of a side that is well without the fault.
func roundOf(f figures) Round {
	r, healthy := measured(f), measured(well)
	r.Healthy = &healthy
	return r
}

func measured(f figures) Round {
	users := experiment.Users{Workload: "users", Paced: true, Requests: 200, Unserved: uint64(f.failed)}
	users.P50, users.P75, users.P90, users.P99 = min(f.slowest, 0.002), f.slowest, f.slowest, f.slowest

	r := Round{Slowest: f.slowest, Recovery: recovery.Result{Seconds: f.recovery}}
	r.Trial = experiment.Trial{Ended: time.Unix(1, 0),
		Value: f.failed, Requests: 200, Failed: uint64(f.failed),
		Service: &experiment.Service{Users: []experiment.Users{users}}}
	if f.recovery >= never {
		r.Recovery.Broken = "100 % of the requests fail"
	}
	return r
}

// sideOf returns a side that is well without the fault. It repeats its figures until it has Min rounds.
func sideOf(label string, rounds ...figures) Side {
	s := Side{Label: label}
	for i := range max(Min, len(rounds)) {
		s.Rounds = append(s.Rounds, roundOf(rounds[i%len(rounds)]))
	}
	return s
}

// play adds rounds until the verdict is final. Each side is a function of the round's index.
func play(p Plan, before, after func(n int) Round) (v Verdict) {
	control, own := Side{Label: "main"}, Side{Label: "tree"}
	for n := 0; !v.IsFinal; n++ {
		control.Rounds, own.Rounds = append(control.Rounds, before(n)), append(own.Rounds, after(n))
		if len(own.Rounds) >= Min || p.Invariants != nil {
			v = p.Judge(control, own)
		}
	}
	return v
}

// cycle returns a side that repeats some figures.
func cycle(rounds ...figures) func(int) Round {
	return func(n int) Round { return roundOf(rounds[n%len(rounds)]) }
}

func wordsOf(v Verdict) string {
	words, detail := v.Words()
	if detail == "" {
		return words
	}
	return words + ": " + detail
}

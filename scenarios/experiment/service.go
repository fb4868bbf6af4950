package experiment

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/judge/queues"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

// Service is what users have got from a lab in a period, and the work behind it. Guardrails compare it with the
// control's.
type Service struct {
	Users []Users     `json:"users,omitempty"`
	Work  []work.Done `json:"work,omitempty"`
	// Backlog is the number of items that the lab's queues have not finished at the end.
	Backlog float64 `json:"backlog,omitempty"`
	// Delay is how many seconds a busy machine can have added to a response.
	Delay float64 `json:"delay,omitempty"`
}

// Users describes the requests of one workload that were due in a period, whenever they ended.
type Users struct {
	Workload string `json:"workload"`
	// Paced is true for an open loop, whose number of requests does not depend on the design.
	Paced    bool   `json:"paced,omitempty"`
	Requests uint64 `json:"requests"`
	// Unserved are the requests that have failed, or had not ended when the trial did.
	Unserved uint64 `json:"unserved,omitempty"`
	// Misses is the share of the answered reads that have found nothing.
	Misses float64 `json:"misses,omitempty"`
	// The percentiles of the latency are in seconds.
	P50 float64 `json:"p50,omitempty"`
	P75 float64 `json:"p75,omitempty"`
	P90 float64 `json:"p90,omitempty"`
	P99 float64 `json:"p99,omitempty"`
	// Waiting is the number of open requests when the period began, when it ended, and when its own requests had ended.
	Waiting [3]int `json:"waiting,omitzero"`
}

func (u Users) served() uint64 { return u.Requests - u.Unserved }

func (u Users) failed() impact.Part {
	return impact.Part{Count: float64(u.Unserved), Of: float64(u.Requests)}
}

// missed returns the reads among some requests that find nothing.
func (u Users) missed(of uint64) impact.Part {
	return impact.Part{Count: math.Round(u.Misses * float64(of)), Of: float64(of)}
}

// latencies says how many requests are certainly slow. They are a part of all requests, because failing is no better.
func (u Users) latencies() impact.Latencies {
	requests := float64(u.Requests)
	return impact.Latencies{Requests: requests, Slower: func(seconds float64) (count float64) {
		for q, percentile := range map[float64]float64{0.5: u.P50, 0.75: u.P75, 0.9: u.P90} {
			if percentile > seconds {
				count = max(count, requests-math.Ceil(q*requests)+1)
			}
		}
		return count
	}}
}

// yardstick returns the latencies that others are compared with. The typical one is above the median, which jumps by
// chance if half of the requests are slow.
func (u Users) yardstick() impact.Latencies {
	none := func(float64) float64 { return 0 }
	return impact.Latencies{Requests: float64(u.served()), Typical: u.P75, Tail: u.P99, Slower: none}
}

// pilesUp reports whether ever more requests are open, also after the window. Later ones will fail, even if all of the
// window's own have succeeded.
func (u Users) pilesUp() bool {
	first, then, last := float64(u.Waiting[0]), float64(u.Waiting[1]), float64(u.Waiting[2])
	keepsGrowing := first < then && then < last
	return keepsGrowing && impact.CountsDiffer(last, then, 1) && clearlyMore(last, first)
}

// beside yields the users of each workload that the control has too, the control's first. Either can be nil.
func (s *Service) beside(control *Service) iter.Seq2[Users, Users] {
	return func(yield func(usual, own Users) bool) {
		if s == nil || control == nil {
			return
		}

		for _, u := range s.Users {
			at := slices.IndexFunc(control.Users, func(usual Users) bool { return usual.Workload == u.Workload })
			if at >= 0 && !yield(control.Users[at], u) {
				return
			}
		}
	}
}

// service returns what users have got in the window. Trials of earlier versions only know the failures of the
// users whom their figure is about.
func (t Trial) service(e format.Experiment) *Service {
	users := Users{Workload: subjectOf(e).Workload, Requests: t.Requests, Unserved: t.Failed}
	return cmp.Or(t.Service, &Service{Users: []Users{users}})
}

// secondPhase returns what users have got in the price's own window, or nil.
func (t Trial) secondPhase() *Service {
	if t.Price == nil {
		return nil
	}
	return t.Price.Service
}

// secondYardstick returns what the second phases of other trials are compared with, or nil. If that phase has stopped
// the users, its work is only left over from the window. A design that has finished that work sooner lacks nothing.
func (t Trial) secondYardstick() *Service {
	second := t.secondPhase()
	if second == nil || !t.Service.hasTraffic() || second.hasTraffic() {
		return second
	}

	idle := *second
	idle.Work = nil
	return &idle
}

// hasTraffic reports whether users have sent enough requests for a measurement. s can be nil.
func (s *Service) hasTraffic() bool {
	return s != nil && slices.ContainsFunc(s.Users, func(u Users) bool { return u.Requests >= minMeasured })
}

// serviceIn measures a period. The Snapshots after its end show how its requests have ended.
func serviceIn(run expect.Run) *Service {
	during := period.Until(run.Snapshots, run.End)
	if len(during) == 0 {
		return nil
	}
	last := during[len(during)-1]

	s := &Service{Work: work.Summarize(during), Delay: hostload.Of(during).Delay(hostload.TailLatency)}
	for _, n := range last.Nodes {
		s.Backlog += queues.Backlog(n)
	}

	for _, t := range last.Traffic {
		u := usersIn(run, t.Workload)
		u.Paced = t.Loop != "closed"
		for i, at := range []telemetry.Snapshot{during[0], last, run.Snapshots[len(run.Snapshots)-1]} {
			u.Waiting[i] = waiting(at, t.Workload)
		}
		if u.Requests > 0 {
			s.Users = append(s.Users, u)
		}
	}
	return s
}

func usersIn(run expect.Run, workload string) Users {
	n := run.Requests(workload)
	u := Users{Workload: workload, Requests: n.Due, Unserved: n.Failed + n.Due - n.Ended}
	if misses, err := expect.CompileValue("misses{workload=" + workload + "}"); err == nil {
		u.Misses, _ = misses.Measure(run)
	}

	for _, t := range timedIn(run, workload) {
		u.P50, u.P90, u.P99 = t.Latency.P50, t.Latency.P90, t.Latency.P99
		u.P75, _ = period.Percentile(t.Histogram, 0.75)
	}
	return u
}

// timedIn returns the latencies of a workload in a period. The name "" selects all workloads.
func timedIn(run expect.Run, workload string) []telemetry.Traffic {
	span := period.Span{From: run.Start, To: run.End, Loose: true}
	p, ok := period.Of(run.Snapshots, period.Workloads(workload), span)
	if !ok {
		return nil
	}
	return p.Snapshots(p.To.Sub(p.From), &period.Guess{})[0].Traffic
}

func waiting(s telemetry.Snapshot, workload string) int {
	for _, t := range s.Traffic {
		if t.Workload == workload {
			return t.InFlight
		}
	}
	return 0
}

// between returns a period of a trial, with all later Snapshots.
func (t Trial) between(from, to time.Time) expect.Run {
	return expect.Run{Start: from, End: to, Snapshots: t.Seen[len(period.Until(t.Seen, from)):]}
}

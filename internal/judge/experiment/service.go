package experiment

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/judge/load"
	"github.com/ddsctl/ddsctl/internal/judge/outcome"
	"github.com/ddsctl/ddsctl/internal/judge/period"
	"github.com/ddsctl/ddsctl/internal/judge/work"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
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

func (u Users) failures() float64 { return float64(u.Unserved) / float64(max(u.Requests, 1)) }

// usersOf returns the users of a workload, and false if it has sent nothing.
func (s *Service) usersOf(workload string) (Users, bool) {
	at := slices.IndexFunc(s.Users, func(u Users) bool { return u.Workload == workload })
	if at < 0 {
		return Users{}, false
	}
	return s.Users[at], true
}

// serviceIn measures a period. The Snapshots after its end show how its requests have ended.
func serviceIn(run expect.Run) *Service {
	during := period.Until(run.Snapshots, run.End)
	if len(during) == 0 {
		return nil
	}
	last := during[len(during)-1]

	s := &Service{Work: work.Summarize(during), Delay: load.Of(during).Delay(load.TailLatency)}
	for _, n := range last.Nodes {
		s.Backlog += outcome.Backlog(n)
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

	span := period.Span{From: run.Start, To: run.End, Loose: true}
	p, ok := period.Of(run.Snapshots, period.Workloads(workload), span)
	if !ok {
		return u
	}
	for _, t := range p.Snapshots(p.To.Sub(p.From), &period.Guess{})[0].Traffic {
		u.P50, u.P90, u.P99 = t.Latency.P50, t.Latency.P90, t.Latency.P99
		u.P75, _ = period.Percentile(t.Histogram, 0.75)
	}
	return u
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

package experiment

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// timeBudget is the time from the first measurement in which further rounds must end. It leaves a minute of eight for
// starting and removing the copies. The first rounds.Min rounds are played in any case.
const timeBudget = 7 * time.Minute

const busyProblem = "Could not tell: " + hostload.Mark + ", so the figures would not be those of the project. " +
	"Stop other work, or use a larger machine."

// contender is the running copy of one side.
type contender interface {
	name() string
	start(ctx context.Context) error
	measureHealthy(ctx context.Context, tell func(string)) (rounds.Round, error)
	playRound(ctx context.Context, side rounds.Side, isNew bool, tell func(string)) (rounds.Round, error)
	explain(ctx context.Context, healthy rounds.Round) string
}

// series plays rounds until there is a verdict. Both sides play each round at the same time, so that whatever else the
// machine does affects them alike. The control comes first in each pair.
type series struct {
	rounds.Plan

	progress func() *output.Progress
	copies   [2]contender

	sides     [2]rounds.Side
	broken    [2]bool // the side has not recovered from the last round
	disturbed int     // the number of rounds that did not count
	verdict   rounds.Verdict
}

func newSeries(plan rounds.Plan, progress func() *output.Progress, control, own contender) *series {
	return &series{
		Plan: plan, progress: progress, copies: [2]contender{control, own},
		sides: [2]rounds.Side{{Label: control.name()}, {Label: own.name()}},
	}
}

// play returns why there is no verdict, or "".
func (s *series) play(ctx context.Context) (problem string, err error) {
	for _, c := range s.copies {
		if err := c.start(ctx); err != nil {
			return "", err
		}
	}

	deadline := time.Now().Add(timeBudget)
	if problem, err := s.measureHealthy(ctx); err != nil || problem != "" {
		return problem, err
	}

	var longest time.Duration
	hasTime := func() bool { return s.verdict.Rounds < rounds.Min || time.Until(deadline) > longest }
	for !s.verdict.IsFinal && hasTime() {
		began := time.Now()
		if problem, err := s.playRound(ctx); err != nil || problem != "" {
			return problem, err
		}
		longest = max(longest, time.Since(began))
	}
	return "", nil
}

// measureHealthy measures both sides without the fault. It does so again if the machine was busy, or if the change
// seems to do harm, because one stall must not decide the verdict.
func (s *series) measureHealthy(ctx context.Context) (problem string, err error) {
	for try := range hostload.Tries {
		title := "no fault"
		if try > 0 {
			title = fmt.Sprintf("no fault, try %d", try+1)
		}
		both, err := s.onBoth(ctx, title, func(ctx context.Context, i int, tell func(string)) (rounds.Round, error) {
			return s.copies[i].measureHealthy(ctx, tell)
		})
		if err != nil {
			return "", err
		}

		problem = ""
		for i, r := range both {
			s.sides[i].Healthy = r
			switch why := r.Problem(); {
			case why == hostload.Mark, why == "" && rounds.Overloaded(both[0], both[1]):
				problem = busyProblem
			case why != "":
				return s.copies[i].explain(ctx, r), nil
			}
		}
		if problem == "" && !s.HarmsHealthy(both[0], both[1]) {
			break
		}
	}
	return problem, nil
}

// playRound adds a round to both sides, unless something has disturbed one of them.
func (s *series) playRound(ctx context.Context) (problem string, err error) {
	for i, c := range s.copies {
		if !s.broken[i] {
			continue
		}
		if err := c.start(ctx); err != nil {
			return "", err
		}
	}

	title := fmt.Sprintf("round %d", s.verdict.Rounds+1)
	both, err := s.onBoth(ctx, title, func(ctx context.Context, i int, tell func(string)) (rounds.Round, error) {
		return s.copies[i].playRound(ctx, s.sides[i], s.broken[i], tell)
	})
	if err != nil {
		return "", err
	}

	for i, r := range both {
		s.broken[i] = r.Recovery.Broken != ""
		switch why := r.Problem(); {
		case why == hostload.Mark:
			problem = cmp.Or(problem, busyProblem)
		case why != "":
			problem = fmt.Sprintf("Could not tell: under the fault, %s has no result: %s.", s.sides[i].Label, why)
		}
	}
	if problem != "" {
		s.disturbed++
		if s.disturbed < hostload.Tries {
			return "", nil
		}
		return problem, nil
	}

	for i, r := range both {
		r.Healthy = &s.sides[i].Healthy
		r.Trial.Seen = nil // nothing reads them again, and they are large
		s.sides[i].Rounds = append(s.sides[i].Rounds, r)
	}
	s.verdict = s.Judge(s.sides[0], s.sides[1])
	return "", nil
}

// onBoth measures both sides at once, and shows a line for each. An error of one side ends the other one, too.
func (s *series) onBoth(ctx context.Context, title string,
	measure func(ctx context.Context, side int, tell func(string)) (rounds.Round, error),
) (both [2]rounds.Round, err error) {
	progress := s.progress()
	defer progress.Close()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	show := func(side int, state output.State, text string) {
		progress.Update(s.sides[side].Label, title+", "+s.sides[side].Label, state, text)
	}
	var measuring sync.WaitGroup
	for i := range both {
		show(i, output.Working, "connecting")
		measuring.Go(func() {
			r, err := measure(ctx, i, func(text string) { show(i, output.Working, text) })
			if err != nil {
				cancel(err)
			}
			both[i] = r
			show(i, output.Working, "waiting for the other side")
		})
	}
	measuring.Wait()

	for i, r := range both {
		switch why := r.Problem(); {
		case ctx.Err() != nil:
			progress.Drop(s.sides[i].Label)
		case why != "":
			show(i, output.Failed, "no result: "+why)
		default:
			show(i, output.Done, s.Summary(r))
		}
	}
	return both, context.Cause(ctx)
}

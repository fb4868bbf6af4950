package experiment

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/run/trials"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// sideCopy is the private copy of the revision or of the working tree. Its sandbox removes it.
type sideCopy struct {
	change

	ws         *workspace.Workspace
	ref, label string
	up         *workspace.Ensured // nil until it has started

	isUp         bool
	refusedSoFar egress.Refusals // of the copies that it has replaced
}

func (s *sideCopy) name() string { return s.label }

// start starts the copy with empty volumes, also if it is running.
func (s *sideCopy) start(ctx context.Context) (err error) {
	request := s.request(s.ref)
	request.WorkloadInputs = s.after
	request.Adjust = func(lab *labs.Lab) {
		lab.Format = cmp.Or(lab.Format, &format.Lab{})
		lab.Format.Workloads = s.Workloads
	}

	if s.up == nil {
		s.ws.Say("starting a copy of %s", s.label)
	} else {
		s.ws.Say("starting %s again, because it has not recovered", s.label)
		s.refusedSoFar, s.isUp = s.refused(ctx), false
		if err := s.up.Cleanup(ctx); err != nil {
			return err
		}
		request.Quiet = true
	}

	if s.up, err = s.ws.Ensure(ctx, request); err != nil {
		return notStarted(ctx, s.ws, s.up, s.label, err)
	}
	s.isUp = true
	return nil
}

// refused returns the side's refused connections. Those of a start that has failed are in its error instead.
func (s *sideCopy) refused(ctx context.Context) egress.Refusals {
	if !s.isUp {
		return s.refusedSoFar
	}
	return egress.Sum(s.refusedSoFar, s.ws.Refused(ctx, s.up.Lab.Name))
}

func (s *sideCopy) measureHealthy(ctx context.Context, tell func(string)) (rounds.Round, error) {
	return s.withPlayer(ctx, tell, func(p rounds.Player) (rounds.Round, error) { return p.Healthy(ctx, s.label) })
}

func (s *sideCopy) playRound(ctx context.Context, side rounds.Side, isNew bool, tell func(string)) (
	rounds.Round, error,
) {
	return s.withPlayer(ctx, tell, func(p rounds.Player) (rounds.Round, error) { return p.Play(ctx, side, isNew) })
}

func (s *sideCopy) withPlayer(ctx context.Context, tell func(string), play func(rounds.Player) (rounds.Round, error)) (
	r rounds.Round, err error,
) {
	bench := trials.On(trials.Connect(s.ws), s.up.Lab.Name, nil)
	err = bench(ctx, func(subject trials.Subject) (err error) {
		seen := observe.Watch(ctx, subject.Source, observe.Options{})
		defer seen.Close()
		r, err = play(rounds.Player{Plan: s.Plan, Lab: subject.Lab, Seen: seen, Tell: tell})
		return err
	})
	return r, err
}

// explain describes why the copy has not been measured without the fault.
func (s *sideCopy) explain(ctx context.Context, healthy rounds.Round) string {
	t := healthy.Trial
	problem := fmt.Sprintf("Without the fault, %s has no result: %s.", s.label, healthy.Problem())
	if !t.Began.IsZero() {
		return problem
	}

	if kinds := errorKinds(t.Seen); len(kinds) > 0 {
		problem = fmt.Sprintf("Even without the fault, %s fails its requests (%s). Check the target's port and path, "+
			"and that the project works with empty volumes.", s.label, strings.Join(kinds, ", "))
	}
	return problem + logSentence(ctx, s.ws, s.up, s.label)
}

// errorKinds returns how requests have failed in the last Snapshot.
func errorKinds(seen []telemetry.Snapshot) (kinds []string) {
	if len(seen) == 0 {
		return nil
	}

	for _, t := range seen[len(seen)-1].Traffic {
		kinds = slices.AppendSeq(kinds, maps.Keys(t.Errors))
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

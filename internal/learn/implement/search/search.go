// Package search looks for faults under which a program breaks its contract, while users act.
//
// A round starts the program, applies faults, and ends with a calm period. Sweep takes its faults from the calls
// that the program makes, and Schedule from a seed. The faults of a round that fails are shrunk to a few, or to none.
// A solo round has no users: its requests are sent one at a time, so that their outcomes are known.
package search

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

const (
	leadIn     = 2 * time.Second // without faults, at the beginning of a round
	judgePause = time.Second
)

// Lab is a program among its neighbours and users. Its methods return a Violation if it has broken a rule.
type Lab interface {
	// Begin restores the lab, and starts the program. Unless the round is solo, it also starts the users.
	Begin(ctx context.Context, solo bool) error
	// Sequences sends short sequences of requests.
	Sequences(ctx context.Context) error
	// Repeat sends the Requests of a violation again.
	Repeat(ctx context.Context, requests []string) error
	// Rehearse brings an outcome about without a fault, and returns the program's calls for its request.
	Rehearse(ctx context.Context, outcome string) ([]Call, error)
	// Calls returns what the program has asked of its neighbours since then.
	Calls() []Call
	// Apply injects a fault and heals it. It returns an Untried if the fault could not happen.
	Apply(ctx context.Context, f Fault) error
	// Judge checks the rules over everything since Begin. It runs beside Apply, unless the round is solo.
	Judge(ctx context.Context) error
	// Calm checks that the program works as it did at the start.
	Calm(ctx context.Context) error
	// End follows each Begin. If something has disturbed the round, it returns a Violation without a verdict.
	End(ctx context.Context) error
}

// Violation is a broken rule.
type Violation interface {
	error
	Rule() int
	// Outcome returns what it says about the program, and Failure what has gone wrong.
	Outcome() hostload.Outcome
	Failure() hostload.Failure
	// Suspects reports whether the evidence points to a fault.
	Suspects(f Fault) bool
	// Requests returns the requests that show it, or nil if the lab cannot repeat them.
	Requests() []string
}

// Untried is the reason why a fault could not happen.
type Untried string

func (u Untried) Error() string { return string(u) }

// Fault is something that goes wrong once in a round.
type Fault struct {
	Text  string
	Steps []step.Step
	// Moves is the node that gets a new address when the fault is healed, or "".
	Moves string
	// Outcome is the request that it hits in a solo round, or "".
	Outcome string
	// Write is the number of that request's write after which it kills the program, or 0. Again are the steps of a
	// second restart, which shows what the program has made of its files after the first one.
	Write int
	Again []step.Step

	at, lasts time.Duration // since the lead-in
	occupies  []string      // faults that share one of these never overlap
	fatal     bool          // the program is started again
}

// Result is what a search has found.
type Result struct {
	Tried int
	// Untried describes each fault that could not happen.
	Untried []string
	// Violation is nil if the program has kept the rules.
	Violation Violation
	// Doubt is the reason why a violation that would count by itself is no verdict, or "".
	Doubt string
	// Cause are the faults before the violation. If Repeated is true, these alone have broken the same rule again.
	Cause    []Fault
	Repeated bool
	// Minimal is true if they have also been repeated without each one of them, and the rule has then held.
	Minimal bool
	// HeldWithout is true if the rules have held in a round without any fault.
	HeldWithout bool
}

// Search is a run of one stage with one seed.
type Search struct {
	Lab  Lab
	Seed uint64
	// Doing is told what happens, by one goroutine at a time.
	Doing func(string)
	// Again is told why a round is repeated. It may be nil.
	Again func(string)

	overlap int
	result  Result
}

// round is one run of the program.
type round struct {
	*Search
	start time.Time

	mu      sync.Mutex
	applied []*Fault
	untried []string
}

// script applies the faults of a round.
type script struct {
	solo bool
	play func(context.Context, *round) error
}

// played is a round with its violation, which is nil if the rules have held.
type played struct {
	*round
	violation Violation
}

// settle runs a round, and repeats it if a busy machine may have spoilt it.
func (s *Search) settle(ctx context.Context, faults script) (played, hostload.Outcome, error) {
	return hostload.Settle(func(again string) (played, hostload.Outcome, error) {
		if again != "" && s.Again != nil {
			s.Again(again)
		}
		r, violation, err := s.run(ctx, faults)
		if violation == nil {
			return played{round: r}, hostload.Held, err
		}
		return played{r, violation}, violation.Outcome(), err
	})
}

// try runs a round, and adds it to the result.
func (s *Search) try(ctx context.Context, faults script) error {
	r, settled, err := s.settle(ctx, faults)
	if err != nil {
		return err
	}
	s.result.Tried += len(r.applied)
	s.result.Untried = append(s.result.Untried, r.untried...)
	s.result.Violation = r.violation
	switch settled {
	case hostload.Missed:
		s.result.Doubt = hostload.NotRepeated
	case hostload.Failed:
		s.result.Cause = r.faults()
		s.shrink(ctx, faults.solo, time.Since(r.start))
	default:
	}
	return ctx.Err()
}

func (s *Search) run(ctx context.Context, faults script) (*round, Violation, error) {
	err := s.Lab.Begin(ctx, faults.solo)
	r := &round{Search: s, start: time.Now()}
	if err == nil && faults.solo {
		err = faults.play(ctx, r)
	} else if err == nil {
		err = r.judgeDuring(ctx, faults)
	}
	if err == nil {
		err = s.Lab.Calm(ctx)
	}
	_, isViolation := errors.AsType[Violation](err)
	if spoilt := s.Lab.End(ctx); spoilt != nil && (err == nil || isViolation) {
		err = spoilt
	}
	if violation, ok := errors.AsType[Violation](err); ok {
		return r, violation, nil
	}
	return r, nil, err
}

// judgeDuring applies the faults, and stops at the first violation.
func (r *round) judgeDuring(ctx context.Context, faults script) error {
	both, ctx := errgroup.WithContext(ctx)
	applying, finish := context.WithCancel(ctx)
	defer finish()
	both.Go(func() error {
		defer finish()
		if err := stoppable.Sleep(ctx, leadIn); err != nil {
			return err
		}
		r.start = time.Now()
		return faults.play(ctx, r)
	})
	both.Go(func() error {
		for stoppable.Sleep(applying, judgePause) == nil {
			if err := r.Lab.Judge(ctx); err != nil {
				return err
			}
		}
		return nil
	})
	return both.Wait()
}

// apply applies a fault now, and reports whether it has happened. If not, it notes the reason.
func (r *round) apply(ctx context.Context, f Fault) (bool, error) {
	err := r.attempt(ctx, f)
	if why, ok := errors.AsType[Untried](err); ok {
		r.leaveOut(f, why)
		return false, nil
	}
	return true, err
}

// attempt applies a fault now. It returns an Untried if that has not happened.
func (r *round) attempt(ctx context.Context, f Fault) error {
	f.at = time.Since(r.start)
	r.mu.Lock()
	r.applied = append(r.applied, &f)
	r.mu.Unlock()
	err := r.Lab.Apply(ctx, f)
	f.lasts = time.Since(r.start) - f.at
	if _, untried := errors.AsType[Untried](err); !untried {
		return err
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.applied = slices.DeleteFunc(r.applied, func(other *Fault) bool { return other == &f })
	return err
}

func (r *round) leaveOut(f Fault, why Untried) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.untried = append(r.untried, fmt.Sprintf("%s (%s)", f.Text, why))
}

func (r *round) faults() (list []Fault) {
	for _, f := range r.applied {
		list = append(list, *f)
	}
	return list
}

// play applies faults in their order, each not before its time. It calls announce before each.
func (r *round) play(ctx context.Context, faults []Fault, announce func(index int)) error {
	all, playing := errgroup.WithContext(ctx)
	all.SetLimit(max(r.overlap, 1))
	healed := map[string]chan struct{}{}
	start := r.start
	for i, f := range faults {
		for _, name := range f.occupies {
			if previous := healed[name]; previous != nil {
				<-previous
			}
		}
		if stoppable.Sleep(playing, time.Until(start.Add(f.at))) != nil || playing.Err() != nil {
			break
		}
		done := make(chan struct{})
		for _, name := range f.occupies {
			healed[name] = done
		}
		all.Go(func() error {
			defer close(done)
			if _, err := r.apply(playing, f); err != nil {
				return err
			}
			return stoppable.Sleep(playing, breather)
		})
		announce(i)
		start = time.Now().Add(-f.at) // a slow engine delays all later faults, so that their distances stay
	}
	return errors.Join(all.Wait(), ctx.Err())
}

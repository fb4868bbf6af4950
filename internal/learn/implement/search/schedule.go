package search

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

const (
	defaultOverlap = 2
	// breather is the shortest time between two faults in the same place, and longestGap the longest without any.
	breather   = 400 * time.Millisecond
	longestGap = 2 * time.Second
)

// Schedule plays the faults that the seed determines. program are the services that run the program.
//
// A restart cures leaks and threads that have died. The faults that spare the program therefore have a round of their
// own, before the round with the others.
func (s *Search) Schedule(ctx context.Context, spec format.Schedule, program []string) (Result, error) {
	s.overlap = cmp.Or(spec.Overlap, defaultOverlap)
	rounds, err := plan(spec, program, s.Seed)
	total, before := len(slices.Concat(rounds...)), 0
	for _, faults := range rounds {
		if err != nil || s.result.Violation != nil {
			break
		}
		err = s.try(ctx, script{play: func(ctx context.Context, r *round) error {
			return r.play(ctx, faults, func(i int) { s.Doing(fmt.Sprintf("fault %d of %d", before+i+1, total)) })
		}})
		before += len(faults)
	}
	return s.result, err
}

// plan returns the rounds of a schedule. The first has each fault that spares the program, at its full length.
// If there are other faults, the second round has them, and the repetitions.
func plan(spec format.Schedule, program []string, seed uint64) ([][]Fault, error) {
	random := rand.New(rand.NewPCG(seed, 0))
	var first, second []Fault
	for _, entry := range spec.Faults {
		turns := random.Perm(len(entry.Nodes))
		for i := range max(entry.Times, 1) {
			chosen := entry
			if len(turns) > 0 {
				chosen = entry.On(entry.Nodes[turns[i%len(turns)]])
			}
			if i > 0 {
				chosen.Lasts = workload.Duration(between(random, entry.Lasts.Std()/4, entry.Lasts.Std()))
			}
			f, err := scheduled(chosen, program)
			if err != nil {
				return nil, err
			}
			if f.fatal || i > 0 {
				second = append(second, f)
			} else {
				first = append(first, f)
			}
		}
	}
	if len(first) == 0 || !slices.ContainsFunc(second, func(f Fault) bool { return f.fatal }) {
		return [][]Fault{arrange(append(first, second...), random)}, nil
	}
	return [][]Fault{arrange(first, random), arrange(second, random)}, nil
}

// arrange shuffles faults, and lets about half of them begin during the previous one.
func arrange(faults []Fault, random *rand.Rand) []Fault {
	random.Shuffle(len(faults), func(i, j int) { faults[i], faults[j] = faults[j], faults[i] })
	var at time.Duration
	for i, f := range faults {
		faults[i].at = at
		if random.IntN(2) == 0 {
			at += between(random, 0, f.lasts)
		} else {
			at += f.lasts + between(random, breather, longestGap)
		}
	}
	return faults
}

func between(random *rand.Rand, low, high time.Duration) time.Duration {
	return (low + time.Duration(random.Float64()*float64(high-low))).Round(100 * time.Millisecond)
}

func scheduled(entry format.ScheduledFault, program []string) (Fault, error) {
	f := Fault{Text: strings.Join(entry.Inject, " "), lasts: entry.Lasts.Std()}
	f.Steps = []step.Step{{Inject: entry.Inject}, {Wait: entry.Lasts}}
	if f.lasts > 0 {
		f.Text += " for " + f.lasts.String()
	}
	if entry.Then != nil {
		f.Steps = append(f.Steps, step.Step{Inject: entry.Then})
		f.Text += ", then " + strings.Join(entry.Then, " ")
	}
	if entry.During != nil {
		f = f.during(entry.During)
	}
	for _, s := range f.Steps {
		if s.Inject == nil {
			continue
		}
		spec, err := fault.Parse(s.Inject)
		if err != nil {
			return f, fmt.Errorf("%s: %w", f.Text, err)
		}
		f.occupies = append(f.occupies, spec.Targets...)
		f.fatal = f.fatal || Restarts(spec, program)
	}
	if entry.NewAddress {
		f.Moves = entry.Inject[1]
		f.Text += ", and give it a new address"
	}
	return f, nil
}

// during returns the fault inside another one.
func (f Fault) during(outer []string) Fault {
	const inner, margin = "inner", time.Second
	wait := step.Step{Wait: workload.Duration(margin)}
	f.Steps[0].Name = inner
	f.Steps = slices.Concat([]step.Step{{Inject: outer}, wait}, f.Steps, []step.Step{{Heal: inner}, wait})
	f.Text += " during " + strings.Join(outer, " ")
	f.lasts += 2 * margin
	return f
}

// Restarts reports whether a fault ends the process of one of some nodes.
func Restarts(spec fault.Spec, nodes []string) bool {
	hit := slices.ContainsFunc(spec.Targets, func(node string) bool { return slices.Contains(nodes, node) })
	return hit && fault.TraitsOf(spec.Kind).EndsProcess
}

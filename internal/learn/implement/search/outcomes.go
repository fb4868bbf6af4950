package search

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	sweep "github.com/ddsctl/ddsctl/scenarios/explore/calls"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// hasSolo reports whether a sweep begins with a round without users.
func hasSolo(spec format.Sweep) bool { return spec.Sequences != nil || spec.Outcomes != nil }

// solo is the script of the round without users. It plays the sequences and each outcome without a fault, and then
// breaks each call that the program has made for an outcome, and interrupts each of its writes.
func (r *round) solo(ctx context.Context, spec format.Sweep) error {
	r.Doing("without faults")
	if err := r.Lab.Sequences(ctx); err != nil {
		return err
	}
	var faults []callFault
	rehearsed := map[string][]Call{}
	for index, entry := range spec.Calls {
		for _, outcome := range entry.Outcomes {
			if _, known := rehearsed[outcome]; !known {
				calls, err := r.Lab.Rehearse(ctx, outcome)
				if err != nil {
					return err
				}
				rehearsed[outcome] = calls
			}
			faults = append(faults, faultsFor(outcome, rehearsed[outcome], spec, index)...)
		}
	}
	if err := r.Lab.Judge(ctx); err != nil {
		return err
	}
	if err := r.sweep(ctx, func() []callFault { return slices.Clone(faults) }); err != nil || spec.Writes == nil {
		return err
	}
	for _, outcome := range spec.Writes.Outcomes {
		if err := r.killAtWrites(ctx, spec, outcome); err != nil {
			return err
		}
	}
	return nil
}

// faultsFor returns the faults of an entry for each of the calls that the program makes for an outcome.
func faultsFor(outcome string, calls []Call, spec format.Sweep, index int) (faults []callFault) {
	entry, send := spec.Calls[index], *spec.Outcomes
	send.Run = append(slices.Clone(send.Run), "send")
	numbers := map[Call]int{}
	for _, call := range calls {
		if !selects(entry, call) {
			continue
		}
		call.Operation = cmp.Or(entry.Operation, call.Operation)
		numbers[call]++
		name := fmt.Sprintln(outcome, call, numbers[call])
		for _, kind := range kindsOf(entry) {
			try := kind.At(call.From, call.To, call.Operation)
			try.Call.Number = numbers[call]
			f := Fault{Text: situation(try, outcome), Outcome: outcome,
				Steps: try.AmidUsers(callTimeout, step.Of(format.Step{Run: &send}))}
			for i := range max(entry.Times, 1) {
				faults = append(faults, callFault{Fault: f, call: name, id: fmt.Sprintln(index, i, kind.Name, name)})
			}
		}
	}
	return faults
}

func situation(try sweep.Try, outcome string) string { return "in " + outcome + ", " + try.Situation() }

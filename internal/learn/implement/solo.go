package implement

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/implement/search"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Sequences implements search.Lab.
func (r *rounds) Sequences(ctx context.Context) error {
	command := r.pattern.Format.Implement.Search.Sweep.Sequences
	if command == nil {
		return nil
	}
	_, err := r.command(ctx, *command)
	return err
}

// Rehearse implements search.Lab.
func (r *rounds) Rehearse(ctx context.Context, outcome string) (calls []search.Call, err error) {
	if _, err := r.phase(ctx, "arrange", outcome); err != nil {
		return nil, err
	}
	printed, err := r.phase(ctx, "finish")
	if err != nil {
		return nil, err
	}
	_, requests := printedCalls("\n" + printed)
	if len(requests) != 1 {
		return nil, fmt.Errorf("the command for the outcome %q has printed %d calls instead of one", outcome,
			len(requests))
	}
	r.lab.catchUp(ctx, time.Now())
	exchanges := slices.SortedStableFunc(slices.Values(r.lab.recorded().exchanges), byTime)
	for _, e := range exchanges {
		if requests[0].isOpenFor(e) && hasOperation(e) && !topology.IsChatter(e.Operation) {
			calls = append(calls, search.Call{From: e.From, To: e.To, Operation: e.Operation})
		}
	}
	return calls, nil
}

// applyTo applies a fault to the request of an outcome, and checks the rules afterwards.
func (r *rounds) applyTo(ctx context.Context, f search.Fault) error {
	if _, err := r.phase(ctx, "arrange", f.Outcome); err != nil {
		return err
	}
	applied := r.program.apply(ctx, r.guard.Trial, f)
	if _, untried := errors.AsType[search.Untried](applied); applied != nil && !untried {
		return applied
	}
	if f.Write > 0 && applied == nil {
		return r.afterKill(ctx, f)
	}
	if _, err := r.phase(ctx, "finish"); err != nil {
		return err
	}
	return cmp.Or(r.Judge(ctx), applied)
}

// afterKill lets a program that was killed after a write go on, and restarts it once more. A half-written record often
// does its harm only then, because another one has been appended to it.
func (r *rounds) afterKill(ctx context.Context, f search.Fault) error {
	printed, err := r.phase(ctx, "writes")
	if err != nil {
		return err
	}
	writes, err := strconv.Atoi(strings.TrimSpace(printed))
	if err != nil {
		return fmt.Errorf("count the writes for the outcome %q: %w", f.Outcome, err)
	}
	if _, err := r.phase(ctx, "finish"); err != nil {
		return err
	}
	if err := r.Judge(ctx); err != nil {
		return err
	}
	if writes < f.Write {
		return search.NoSuchWrite
	}
	if err := r.program.apply(ctx, r.guard.Trial, search.Fault{Steps: f.Again}); err != nil {
		return err
	}
	if _, err := r.phase(ctx, "recall"); err != nil {
		return err
	}
	if err := r.Judge(ctx); err != nil || writes == f.Write {
		return err
	}
	return search.KilledTooLate
}

// phase runs the pattern's command for outcomes.
func (r *rounds) phase(ctx context.Context, arguments ...string) (printed string, err error) {
	command := *r.pattern.Format.Implement.Search.Sweep.Outcomes
	command.Run = slices.Concat(command.Run, arguments)
	return r.command(ctx, command)
}

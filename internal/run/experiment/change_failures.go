package experiment

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// onEach is like onBoth, but lets a side go on after the other one has failed, so that it can save its log.
func (s *series) onEach(ctx context.Context, number int,
	play func(ctx context.Context, side int, tell func(string)) (rounds.Round, error),
) ([2]rounds.Round, error) {
	var errs [2]error
	both, err := s.onBoth(ctx, number, func(ctx context.Context, i int, tell func(string)) (r rounds.Round, _ error) {
		r, errs[i] = play(ctx, i, tell)
		return r, nil
	})
	return both, cmp.Or(err, joinFailures(errs))
}

// joinFailures returns the errors of both sides with the next steps of both, or nil.
func joinFailures(errs [2]error) error {
	if errs[0] == nil || errs[1] == nil {
		return cmp.Or(errs[0], errs[1])
	}
	steps := slices.Compact([]string{hint.Of(errs[0]), hint.Of(errs[1])})
	return hint.Wrap(errors.Join(errs[:]...), "%s", strings.TrimSpace(strings.Join(steps, "\n")))
}

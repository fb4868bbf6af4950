package experiment

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// onEach is like on, but lets a side go on after the other one has failed, so that it can save its log.
func (s *series) onEach(ctx context.Context, number int, sides []int, both *[2]rounds.Round, play sidePlay) error {
	var errs [2]error
	err := s.on(ctx, number, sides, both, func(ctx context.Context, i int, tell func(string)) (rounds.Round, error) {
		r, err := play(ctx, i, tell)
		errs[i] = err
		return r, nil
	})
	return cmp.Or(err, joinFailures(errs))
}

// joinFailures returns two errors with the next steps of both, or nil. After an egress.ErrMoved, the second one would
// only repeat it.
func joinFailures(errs [2]error) error {
	if errs[0] == nil || errs[1] == nil || errors.Is(errs[0], egress.ErrMoved) {
		return cmp.Or(errs[0], errs[1])
	}
	steps := slices.Compact([]string{hint.Of(errs[0]), hint.Of(errs[1])})
	return hint.Wrap(errors.Join(errs[:]...), "%s", strings.TrimSpace(strings.Join(steps, "\n")))
}

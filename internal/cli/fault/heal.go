package fault

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// healer is the part of fault.Injector that heals.
type healer interface {
	List(ctx context.Context) ([]telemetry.Fault, error)
	Heal(ctx context.Context, ids ...string) ([]telemetry.Fault, error)
}

// healNamed heals the faults that the words name. A word that is no fault's ID names the faults with that target or
// node. It also returns the words that name no fault.
func healNamed(ctx context.Context, h healer, words []string) (healed []telemetry.Fault, unknown []string, err error) {
	healed, err = h.Heal(ctx, words...)
	places := slices.DeleteFunc(slices.Clone(words), func(word string) bool {
		return slices.ContainsFunc(healed, func(f telemetry.Fault) bool { return f.ID == word })
	})
	if err != nil || len(places) == 0 {
		return healed, nil, err
	}

	active, err := h.List(ctx)
	if err != nil {
		return healed, nil, err
	}
	var ids []string
	for _, place := range places {
		isThere := func(f telemetry.Fault) bool { return f.Target == place || slices.Contains(f.Nodes, place) }
		for _, f := range active {
			if isThere(f) {
				ids = append(ids, f.ID)
			}
		}
		if !slices.ContainsFunc(slices.Concat(active, healed), isThere) {
			unknown = append(unknown, place)
		}
	}

	more, err := h.Heal(ctx, ids...)
	return append(healed, more...), unknown, err
}

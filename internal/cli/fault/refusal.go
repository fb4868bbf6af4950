package fault

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// faultList lists and heals the faults of a lab.
type faultList interface {
	Faults(ctx context.Context) ([]telemetry.Fault, error)
	Heal(ctx context.Context, ids ...string) error
}

// Only traffic shows which protocol a link has. A new fault on requests is watched for looks times lookInterval.
const (
	looks        = 10
	lookInterval = 50 * time.Millisecond
)

// checkTraffic returns faults on requests with their first hits. If the traffic shows that none of them can work, it
// heals them and returns the reason.
func checkTraffic(ctx context.Context, lab faultList, injected []telemetry.Fault) ([]telemetry.Fault, error) {
	var ids []string
	for _, f := range injected {
		ids = append(ids, f.ID)
	}
	for range looks {
		if stoppable.Sleep(ctx, lookInterval) != nil {
			return injected, nil
		}
		active, err := lab.Faults(ctx)
		if err != nil {
			return injected, nil // the faults are active all the same
		}
		for _, f := range active {
			if i := slices.Index(ids, f.ID); i >= 0 {
				injected[i] = f
			}
		}
		if slices.ContainsFunc(injected, func(f telemetry.Fault) bool { return f.Hits > 0 }) {
			return injected, nil
		}
	}
	if slices.ContainsFunc(injected, func(f telemetry.Fault) bool { return f.Refused == "" }) {
		return injected, nil
	}
	refusal := hint.Wrap(fmt.Errorf("request %s: %s", injected[0].Target, injected[0].Refused),
		"`ddsctl tap` shows the requests of a link; --port and --operation select some of them")
	return nil, errors.Join(refusal, lab.Heal(context.WithoutCancel(ctx), ids...))
}

package reader

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// tier reads a service of a chain (images/node/tier) from its page in Prometheus' text format.
type tier struct{ prometheusText }

func (tier) DefaultPort() uint16 { return 8080 }

func (t tier) Read(ctx context.Context, dial Dialer, target Target) (component.Reading, error) {
	all, err := t.prometheusText.Read(ctx, dial, target)
	if err != nil {
		return component.Reading{}, fmt.Errorf("tier: %w", err)
	}
	return component.Reading{
		Counters: map[string]float64{
			"requests":              all.Counters["tier_requests_total"],
			"calls":                 all.Counters["tier_calls_total"],
			"in_vain":               all.Counters["tier_vain_total"],
			"incomplete":            all.Counters["tier_incomplete_total"],
			"request_seconds_sum":   all.Counters["tier_request_seconds_sum"],
			"request_seconds_count": all.Counters["tier_request_seconds_count"],
		},
		Gauges: map[string]float64{"in_queue": all.Gauges["tier_waiting"]},
		Series: all.Series,
	}, nil
}

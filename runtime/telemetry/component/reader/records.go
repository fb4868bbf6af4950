package reader

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// records reads a service that stores records (images/node/records) from its page in Prometheus' text format.
type records struct{ prometheusText }

func (records) DefaultPort() uint16 { return 8080 }

func (r records) Read(ctx context.Context, dial Dialer, target Target) (component.Reading, error) {
	all, err := r.prometheusText.Read(ctx, dial, target)
	if err != nil {
		return component.Reading{}, fmt.Errorf("records: %w", err)
	}
	return component.Reading{
		Counters: map[string]float64{"requests": all.Counters["records_requests_total"], "failed": all.Counters["records_failed_total"]},
		Gauges:   map[string]float64{"version": all.Gauges["records_version"]},
	}, nil
}

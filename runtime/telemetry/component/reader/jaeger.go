package reader

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// jaeger reads an OpenTelemetry Collector, which may store traces itself (images/jaeger), from its page in Prometheus' text format.
type jaeger struct{ prometheusText }

func (jaeger) DefaultPort() uint16 { return 8888 }

func (j jaeger) Read(ctx context.Context, dial Dialer, target Target) (component.Reading, error) {
	all, err := j.prometheusText.Read(ctx, dial, target)
	if err != nil {
		return component.Reading{}, fmt.Errorf("jaeger: %w", err)
	}
	return component.Reading{
		Counters: map[string]float64{"spans": all.Counters["otelcol_receiver_accepted_spans_total"]},
	}, nil
}

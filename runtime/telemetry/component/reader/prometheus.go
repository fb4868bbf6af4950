package reader

import (
	"context"
	"fmt"
	"io"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// prometheusText reads any page in Prometheus' text format. Each metric becomes a gauge or a counter with the same
// name. If it has labels, its values are added up.
type prometheusText struct{}

func (prometheusText) DefaultPort() uint16 { return 9090 }

func (prometheusText) Read(ctx context.Context, dial Dialer, target Target) (component.Reading, error) {
	return get(ctx, dial, target, "/metrics", func(in io.Reader) (component.Reading, error) {
		families, err := parsePrometheus(in)
		if err != nil {
			return component.Reading{}, err
		}
		r := component.Reading{Gauges: map[string]float64{}, Counters: map[string]float64{}}
		r.Series = seriesOf(families, 1)
		for name, f := range families {
			switch f.GetType() {
			case dto.MetricType_COUNTER:
				r.Counters[name] = total(f)
			case dto.MetricType_GAUGE, dto.MetricType_UNTYPED:
				r.Gauges[name] = total(f)
			case dto.MetricType_HISTOGRAM, dto.MetricType_SUMMARY, dto.MetricType_GAUGE_HISTOGRAM:
				r.Counters[name+"_count"] = total(f)
				r.Counters[name+"_sum"] = observed(f)
			}
		}
		return r, nil
	})
}

func parsePrometheus(in io.Reader) (map[string]*dto.MetricFamily, error) {
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(in)
	if err != nil {
		return nil, fmt.Errorf("prometheus text: %w", err)
	}
	return families, nil
}

// total adds up the values of a family. For a histogram or a summary, it adds up the counts.
func total(f *dto.MetricFamily) float64 {
	var sum float64
	for _, m := range f.GetMetric() {
		switch {
		case m.Counter != nil:
			sum += m.Counter.GetValue()
		case m.Gauge != nil:
			sum += m.Gauge.GetValue()
		case m.Untyped != nil:
			sum += m.Untyped.GetValue()
		case m.Histogram != nil:
			sum += float64(m.Histogram.GetSampleCount())
		case m.Summary != nil:
			sum += float64(m.Summary.GetSampleCount())
		}
	}
	return sum
}

// observed adds up the observations of a histogram or a summary. Divided by their number, it is their mean.
func observed(f *dto.MetricFamily) float64 {
	var sum float64
	for _, m := range f.GetMetric() {
		sum += m.GetHistogram().GetSampleSum() + m.GetSummary().GetSampleSum()
	}
	return sum
}

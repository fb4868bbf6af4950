package reader

import (
	"io"
	"maps"
	"math"
	"slices"
	"strings"

	dto "github.com/prometheus/client_model/go"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// maxSeries is the maximum number of Series in a Reading, because a page of metrics may contain thousands.
const maxSeries = 400

// ParseSeries reads Prometheus' text format into a Reading that has only Series, also those without labels.
func ParseSeries(in io.Reader) (component.Reading, error) {
	// The format needs a final newline, which a command such as printf easily leaves out.
	families, err := parsePrometheus(io.MultiReader(in, strings.NewReader("\n")))
	return component.Reading{Series: seriesOf(families, 0)}, err
}

// seriesOf returns the gauges and counters that have at least a number of labels.
func seriesOf(families map[string]*dto.MetricFamily, minLabels int) []component.Series {
	var all []component.Series
	for _, name := range slices.Sorted(maps.Keys(families)) {
		for _, m := range families[name].GetMetric() {
			if len(m.GetLabel()) < minLabels || m.Histogram != nil || m.Summary != nil || len(all) == maxSeries {
				continue
			}
			s := component.Series{Name: name, Labels: map[string]string{}, Counter: m.Counter != nil}
			s.Value = m.GetCounter().GetValue() + m.GetGauge().GetValue() + m.GetUntyped().GetValue()
			for _, label := range m.GetLabel() {
				s.Labels[label.GetName()] = label.GetValue()
			}
			all = append(all, s)
		}
	}
	return slices.DeleteFunc(all, func(s component.Series) bool { return !finite(s.Value) })
}

// finite reports whether JSON can carry a value.
func finite(v float64) bool { return !math.IsNaN(v) && !math.IsInf(v, 0) }

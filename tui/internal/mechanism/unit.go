package mechanism

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
)

// inBaseUnits returns a view whose units and limits are those of its measurements, so that 0.04 s is drawn as 40ms.
func inBaseUnits(v format.View) format.View {
	declared := v
	v.Series = slices.Clone(v.Series)
	for i, s := range v.Series {
		unit, factor := series.BaseUnit(s.Value, cmp.Or(s.Unit, declared.Unit))
		v.Series[i].Unit, v.Series[i].Limit = unit, s.Limit*factor
		if s.Unit == "" && unit != declared.Unit {
			v.Unit, v.Of = unit, declared.Of*factor
		}
	}
	return v
}

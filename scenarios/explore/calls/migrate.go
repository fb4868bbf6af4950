package calls

import (
	"slices"
	"strings"
)

// migrated completes an outcome that an earlier ddsctl has saved. Those named writes only in their sentences.
func (o Outcome) migrated() Outcome {
	o.Violations = slices.Clone(o.Violations)
	for i, v := range o.Violations {
		if v.comparesWrites() && v.Writes == nil {
			o.Violations[i].Writes = strings.Split(v.Measured, ", ")
		}
	}

	for _, remark := range o.Remarks {
		writes, isUnusual := strings.CutPrefix(remark, "this write changes data only under the fault: ")
		if isUnusual && o.UnusualWrites == nil {
			o.UnusualWrites = strings.Split(writes, ", ")
		}
	}
	return o
}

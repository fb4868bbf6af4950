package topology

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// innerFaults returns the faults on the links between the nodes of a folded box, which have no line. It leaves out
// those that one of the nodes shows.
func (m *Memory) innerFaults(it *item) (faults []telemetry.Fault) {
	if !it.folded() {
		return nil
	}
	family := it.members[0].family
	for _, l := range m.edges {
		from, to := m.nodes[l.from], m.nodes[l.to]
		if len(l.faults) == 0 || from.family != family || to.family != family {
			continue
		}
		shown := slices.Concat(from.faults, to.faults)
		faults = withFaults(faults, withFaults(shown, l.faults)[len(shown):])
	}
	return faults
}

// drawInnerFaults writes the first of them in a row, with the nodes by their numbers: ✗ partition 1|2,3.
func drawInnerFaults(row cell.Region, it *item, faults []telemetry.Fault) {
	if len(faults) == 0 {
		return
	}
	f := faults[0]
	sign, sides := string(FaultSymbol(f.Kind)), strings.ReplaceAll(f.Target, it.name()+"-", "")
	text := fitting(row.W-2, sign+" "+f.Kind+" "+sides, sign+" "+sides, sign+" "+f.Kind, sign)
	row.Text(0, 0, " "+text+" ", cell.In(cell.Bad).With(cell.Bold), row.W)
}

package scenario

import (
	"slices"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/scenarios/curve"
)

// tellFigures prints a chart and a table for each figure. The designs of a round share them.
func (r *scenarioRuns) tellFigures() {
	ws := r.ws
	for round := range slices.Chunk(r.records, len(curve.Entries(r.found.Scenario))) {
		for _, f := range curve.Merge(round) {
			ws.Tell("\n%s", ws.Chart(curve.Chart(f)))

			if curve.IsMeasured(f) {
				header, rows := curve.Table(f)
				ws.Tell("")
				table := output.Rows{Header: header, Cells: rows, Width: ws.Width(ws.Stdout)}
				_ = output.Print(ws.Stdout, output.Table, nil, table) // Tell ignores a closed output too
			}
		}
	}
}

package workbench

import (
	"io"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// Export writes the result of --once for another program: as json, or else its run as junit.
func Export(out io.Writer, as string, result any, run record.Record) error {
	if as == "json" {
		return output.Print(out, output.JSON, result, output.Rows{})
	}
	return record.JUnit(out, []record.Record{run})
}

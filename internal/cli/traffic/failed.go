package traffic

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

func showFailedFlag(cmd *cobra.Command, to *bool) {
	cmd.Flags().BoolVar(to, "show-failed", false, "also print the first three failed HTTP responses of each kind")
}

// printFailed prints failed responses below a report.
func printFailed(w io.Writer, all []traffic.FailedResponse) {
	for _, f := range all {
		_, _ = fmt.Fprintf(w, "\n%s: %s returned %d\n", f.Kind, f.Request, f.Status)
		for line := range strings.Lines(strings.TrimSpace(strings.Join(f.Headers, "\n")+"\n\n"+f.Body) + "\n") {
			_, _ = fmt.Fprintln(w, strings.TrimRight("    "+line, " \n"))
		}
	}
}

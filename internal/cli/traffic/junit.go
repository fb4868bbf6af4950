package traffic

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// runFormat is the flag for the output format of `traffic run`: that of other commands, or junit.
type runFormat struct {
	*output.Format
	junit *bool
}

func (f runFormat) Set(text string) error {
	if *f.junit = text == "junit"; !*f.junit && f.Format.Set(text) != nil {
		return fmt.Errorf("unknown format %q: use table, json, yaml or junit", text)
	}
	return nil
}

func (f runFormat) add(cmd *cobra.Command) {
	cmd.Flags().VarP(f, "output", "o", "output format: table, json, yaml or junit")
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions([]string{"table", "json", "yaml", "junit"}, cobra.ShellCompDirectiveNoFileComp))
}

// printJUnit writes a case for each expectation. A run without expectations has one case, which fails like the command
// if no request succeeded.
func printJUnit(w io.Writer, result trafficResult, interrupted bool) error {
	run := record.Record{Scenario: result.Workload, Lab: "traffic", Start: result.Started, End: result.Started.Add(result.Elapsed),
		Expectations: result.Expectations}
	if interrupted {
		run.Interrupted, run.Error = true, "the run was interrupted"
	}
	none := result.TotalSucceeded == 0 && result.TotalFailed > 0
	if none || len(run.Expectations) == 0 {
		some := expect.Result{Text: "requests succeed", Verdict: expect.Holds, Expected: "at least one",
			Measured: fmt.Sprintf("%d of %d", result.TotalSucceeded, result.TotalSucceeded+result.TotalFailed)}
		if none {
			some.Verdict, some.Why = expect.Fails, result.Errors[0].Example
		}
		run.Expectations = append(run.Expectations, some)
	}
	return record.JUnit(w, []record.Record{run})
}

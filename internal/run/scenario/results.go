package scenario

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// ResultFormats are the values of --output for the results of runs.
var ResultFormats = []string{"table", "json", "junit"}

// CheckResultFormat returns a usage error unless the format is one of the ResultFormats.
func CheckResultFormat(format string) error {
	if !slices.Contains(ResultFormats, format) {
		return exit.Usagef("unknown format %q: use table, json or junit", format)
	}
	return nil
}

// tell prints the results.
func (r *scenarioRuns) tell(ctx context.Context) error {
	if len(r.records) == 0 {
		return ctx.Err()
	}
	var err error
	switch r.options.Format {
	case "json":
		err = output.Print(r.ws.Stdout, output.JSON, r.results(), output.Rows{})
	case "junit":
		err = record.JUnit(r.ws.Stdout, r.records)
	default:
		r.table()
	}
	if err != nil {
		return err
	}
	for _, run := range r.records {
		if run.Unrecovered != "" && r.options.Format != "table" {
			r.ws.Warn(run.Unrecovered)
		}
	}
	for _, run := range r.records {
		if run.Verdict != expect.Holds {
			return exit.Status(exit.Unmet)
		}
	}
	return nil
}

// runResult is a run in the JSON output of `ddsctl scenario run`. It must stay compatible. The run's folder contains
// the record with every Snapshot.
type runResult struct {
	Scenario     string           `json:"scenario"`
	Title        string           `json:"title"`
	Lab          string           `json:"lab"`
	Variant      string           `json:"variant,omitempty"`
	Seed         uint64           `json:"seed"`
	Verdict      expect.Verdict   `json:"verdict"`
	Interrupted  bool             `json:"interrupted,omitempty"`
	Error        string           `json:"error,omitempty"`
	Start        time.Time        `json:"start"`
	Seconds      float64          `json:"seconds"`
	Steps        []record.Step    `json:"steps"`
	Faults       []record.Fault   `json:"faults"`
	Expectations []expect.Result  `json:"expectations"`
	Histories    []record.History `json:"histories"`
	Folder       string           `json:"folder"`
	Unrecovered  string           `json:"unrecovered,omitempty"`
	Refused      egress.Refusals  `json:"refused_connections,omitempty"`
}

func (r *scenarioRuns) results() []runResult {
	all := []runResult{}
	for i, run := range r.records {
		all = append(all, runResult{run.Scenario, run.Title, run.Lab, run.Variant, run.Seed, run.Verdict, run.Interrupted, run.Error, run.Start,
			run.Duration().Seconds(), append([]record.Step{}, run.Steps...), append([]record.Fault{}, run.Faults...),
			append([]expect.Result{}, run.Expectations...), append([]record.History{}, run.Histories...),
			r.folders[i].Path, run.Unrecovered, run.Refused})
	}
	return all
}

func (r *scenarioRuns) table() {
	ws := r.ws
	for i, run := range r.records {
		title := run.Title
		if len(r.records) > 1 {
			title = fmt.Sprintf("%d. %s", i+1, title)
		}
		about := fmt.Sprintf("seed %d, %.0f s", run.Seed, run.Duration().Seconds())
		if run.Variant != "" {
			about = "variant " + run.Variant + ", " + about
		}
		ws.Tell("\n%s: %s (%s)", title, ws.Verdict(run.Verdict), about)
		for _, e := range run.Expectations {
			if e.Verdict == expect.Holds { // a value close to its limit may fail next time
				ws.Tell("  %s  %s (measured %s)", ws.Mark(e.Verdict), e.Text, e.Measured)
			} else {
				ws.Tell("  %s  %s", ws.Mark(e.Verdict), e.Text)
				ws.Tell("       expected %s, measured %s, from %s to %s%s", e.Expected, console.OrNothing(e.Measured), e.From.Round(10*time.Millisecond),
					e.To.Round(10*time.Millisecond), when(e))
			}
			if e.Why != "" {
				ws.Tell("       %s", e.Why)
			}
		}
		for _, h := range run.Histories {
			ws.Tell("  %s  history %s", ws.Mark(h.Result.Verdict), h.Result)
			for _, why := range h.Result.Why {
				ws.Tell("       %s", why)
			}
		}
		for _, s := range run.Steps {
			if s.State == record.Failed && s.Kind == "invariant" {
				ws.Tell("  %s  %s: %s", ws.Mark(expect.Fails), s.Text, s.Error)
			} else if s.State != record.Done {
				ws.Tell("  %s  step %s: %s: %s", ws.Mark(expect.Fails), s.Text, s.State, s.Error)
				if s.Output != "" {
					ws.Tell("       its output ends with: %s", output.Plain(s.Output[strings.LastIndexByte(s.Output, '\n')+1:]))
				}
			}
		}
		if run.Error != "" {
			ws.Tell("  %s", run.Error)
		}
		if run.Unrecovered != "" {
			ws.Tell("  warning: %s", run.Unrecovered)
		}
		for line := range strings.Lines(run.Refused.String()) {
			ws.Tell("  %s", strings.TrimSuffix(line, "\n"))
		}
		if warning := hostload.Of(run.Snapshots).Warning(); warning != "" {
			ws.Tell("  %s", warning)
		}
		if warning := telemetry.ClientLimitWarning(telemetry.AtClientLimit(run.Snapshots)); warning != "" {
			ws.Tell("  %s", warning)
		}
		ws.Tell("  %s", r.folders[i].Path)
	}
	r.tellFigures()
	ws.Say("\nopen the report in a browser: ddsctl scenario report %s", quote.Path(r.folders[0].Scenario))
}

func when(e expect.Result) string {
	if e.When == nil {
		return ""
	}
	return ", at " + e.When.Round(10*time.Millisecond).String()
}

package traffic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"charm.land/lipgloss/v2"
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/report"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

type trafficRunOptions struct {
	workload workloadFlags
	expect   []string
	csv      string
	html     string
	junit    bool
	failed   bool
}

func newRunCommand(con *console.Console) *cobra.Command {
	var o trafficRunOptions
	cmd := &cobra.Command{
		Use:   "run [URL...]",
		Short: "Send requests from this machine to any address, and print a report",
		Long: `Sends requests to an address, or to several in turn, and reports rates, latencies
and errors. Ctrl-C ends the run early and still prints the report.

Supported URL schemes: ` + strings.Join(workload.Schemes(), ", ") + `.

Latency is measured from the time a request was due, service time from when it
was sent. Latencies include requests that succeeded or timed out; other failures
are only counted as errors.

{key}, {number} and {value} in paths, headers, bodies, commands and statements
are replaced with the request's key, its number and a value, {uuid} with a
random UUID, and ${NAME} with an environment variable. A file can also have
steps, such as a login, and rows from a CSV file: see docs/traffic.md.

With --expect, the command exits with code 4 if an expectation does not hold.
Expectations can use ` + strings.Join([]string{"p50", "p95", "p99", "mean_latency", "max_latency",
			"errors"}, ", ") + `,
status{code=5xx}, achieved, dropped and more. p99 is the 99th percentile of
latency, and p50 is the median. An interrupted run does not pass.`,
		Example: `  ddsctl traffic run http://127.0.0.1:8080 --rate 1000 --for 30s
  ddsctl traffic run redis://127.0.0.1:6379 --rate 5000 --arrival poisson --keys zipfian --zipf 1.1
  ddsctl traffic run 'http://127.0.0.1:8080/item/{key}' --closed --connections 64
  ddsctl traffic run http://127.0.0.1 --rate 200 --expect 'p95 < 50ms' --expect 'errors < 0.1%'
  ddsctl traffic run http://127.0.0.1/order --requests 500 --body @order.json --expect-status 201
  ddsctl traffic run mysql://root:pw@127.0.0.1/shop --statement 'SELECT * FROM items WHERE id = {number}'
  ddsctl traffic run postgres://shop:pw@127.0.0.1/shop --statement 'INSERT INTO log VALUES ({key}, {value})'
  ddsctl traffic run -f workload.yaml -o json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			return trafficRun(cmd.Context(), con, cmd.Flags(), args, o)
		},
	}
	o.workload.add(cmd)
	cmd.Flags().StringArrayVar(&o.expect, "expect", nil, "expectation to check, such as 'p99 < 50ms' or 'errors < 0.1%' (may be repeated)")
	cmd.Flags().StringVar(&o.csv, "csv", "", "also write a line per second to this CSV file")
	cmd.Flags().StringVar(&o.html, "html", "", "also write an HTML report with charts to this file")
	showFailedFlag(cmd, &o.failed)
	runFormat{&con.Format, &o.junit}.add(cmd)
	return cmd
}

// trafficResult is a report with the results of its expectations.
type trafficResult struct {
	traffic.Report
	Expectations    []expect.Result          `json:"expectations,omitempty"`
	FailedResponses []traffic.FailedResponse `json:"failed_responses,omitempty"`
}

func trafficRun(ctx context.Context, con *console.Console, flags changed, args []string, o trafficRunOptions) error {
	described := o.workload // spec replaces the name of the body's file with its text
	spec, err := stoppable.Call(ctx, func() (workload.Spec, error) { return described.spec(con.Stdin, flags, args) })
	if err != nil {
		return err
	}
	if err := o.checkOutputs(spec, con.Stdin); err != nil {
		return err
	}
	var expectations []expect.Expectation
	for _, text := range o.expect {
		e, err := expect.Compile(text)
		if err != nil {
			return exit.AsUsage(err)
		}
		if !e.OfTraffic() {
			return exit.Usagef("expectation %q is about a lab: `ddsctl traffic run` measures only traffic, and scenarios measure both", text)
		}
		expectations = append(expectations, e)
	}
	if err := spec.Validate(); err != nil {
		return exit.AsUsage(hint.Wrap(fmt.Errorf("invalid workload:\n%w", err), "see `ddsctl traffic run --help`"))
	}

	workspace.SayTraffic(con, spec)
	progress := con.Progress()
	spec = spec.WithDefaults()
	con.OpenEnded.Store(spec.Duration == 0 && spec.Requests == 0)
	label := strings.Join(spec.Redacted().Target, " ")
	progress.Update("run", label, output.Working, "opening connections")
	var windows []telemetry.Snapshot
	began := time.Now()
	run, err := traffic.Start(ctx, traffic.Options{Workload: spec, Exact: true, PrepareTimeout: time.Second, Observe: func(t telemetry.Traffic) {
		now := time.Now()
		window := now.Sub(began)
		if len(windows) > 0 {
			window = now.Sub(windows[len(windows)-1].Time)
		}
		windows = append(windows, telemetry.Snapshot{Time: now, Window: window, Traffic: []telemetry.Traffic{t}})
		progress.Update("run", label, output.Working, trafficLine(t))
	}})
	if err != nil {
		progress.Drop("run")
		progress.Close()
		return exit.AsUsage(err)
	}
	report := run.Wait()
	progress.Drop("run")
	progress.Close()
	if err := run.Err(); err != nil {
		return err
	}
	if report.Started.IsZero() {
		return ctx.Err()
	}
	result := trafficResult{Report: report}
	unfinished := spec.Duration > 0 && report.Elapsed < spec.Duration.Std() || spec.Duration == 0 && report.Scheduled < uint64(spec.Requests)
	interrupted := ctx.Err() != nil && unfinished
	for _, e := range expectations {
		judged := e.Judge(expect.Run{Start: report.Started, End: endOf(windows), Snapshots: windows, Totals: []telemetry.Traffic{report.Traffic()}})
		if interrupted && judged.Verdict == expect.Holds { // the rest of the run could have changed it
			judged.Verdict, judged.Why = expect.Unknown, "the run was interrupted; measured "+judged.Measured+" until then"
		}
		result.Expectations = append(result.Expectations, judged)
	}
	if o.failed {
		result.FailedResponses = run.FailedResponses()
	}
	unprinted := o.print(con, result, interrupted) // the files are also written if the terminal was closed
	if err := errors.Join(unprinted, o.write(con, result, spec, windows, interrupted)); err != nil {
		return err
	}
	if interrupted {
		whole := spec.Duration.Std().String()
		if spec.Duration == 0 {
			whole = fmt.Sprintf("%d requests", spec.Requests)
		}
		con.Say("interrupted after %v of %s", report.Elapsed.Round(100*time.Millisecond), whole)
	}
	if next := trafficAdvice(report); next != "" {
		con.Say("%s", next)
	}
	if result.isUnmet() {
		return exit.Status(exit.Unmet)
	}
	return result.failure()
}

func (r trafficResult) isUnmet() bool {
	return slices.ContainsFunc(r.Expectations, func(e expect.Result) bool { return e.Verdict != expect.Holds })
}

// failure returns the error of a run in which no request has succeeded, unless its expectations give a verdict on that.
func (r trafficResult) failure() error {
	if r.isUnmet() || r.TotalSucceeded > 0 || r.TotalFailed == 0 {
		return nil
	}
	return fmt.Errorf("none of %d requests succeeded: %s", r.TotalFailed, r.Errors[0].Example)
}

// endOf returns the end of the last window.
func endOf(windows []telemetry.Snapshot) time.Time {
	if len(windows) == 0 {
		return time.Now()
	}
	return windows[len(windows)-1].Time
}

// pageWidth is the width in letters of the text report on a page.
const pageWidth = 100

// checkOutputs refuses to write results over the files that the workload comes from.
func (o trafficRunOptions) checkOutputs(spec workload.Spec, stdin io.Reader) error {
	inputs := []string{o.workload.file, spec.TLS.CAFile, spec.TLS.CertFile, spec.TLS.KeyFile}
	if spec.CSV != "" {
		inputs = append(inputs, filepath.Join(filepath.Dir(o.workload.file), spec.CSV))
	}
	if body, named := strings.CutPrefix(o.workload.body, "@"); named {
		inputs = append(inputs, body)
	}
	if file, redirected := stdin.(*os.File); redirected && slices.Contains(inputs, "-") {
		inputs = append(inputs, file.Name()) // /dev/stdin, which leads to the file
	}
	if o.csv != "" && filepath.Clean(o.csv) == filepath.Clean(o.html) {
		return exit.Usagef("--html %s would overwrite the file of --csv: choose another name for one of them", o.html)
	}
	return cmp.Or(overwrite.Check("--csv", o.csv, inputs...), overwrite.Check("--html", o.html, inputs...))
}

// write writes the files that the flags ask for.
func (o trafficRunOptions) write(
	con *console.Console, result trafficResult, spec workload.Spec, windows []telemetry.Snapshot, interrupted bool,
) error {
	finished := !interrupted && result.failure() == nil
	file := func(path string, write func(io.Writer) error) error {
		if _, err := overwrite.Save(con, path, finished, write); err != nil {
			return fmt.Errorf("write %s: %w", path, err)
		}
		return nil
	}
	if o.csv != "" {
		if err := file(o.csv, result.CSV); err != nil {
			return err
		}
	}
	if o.html == "" {
		return nil
	}
	page := record.Record{Title: "Traffic to " + strings.Join(result.Targets, ", "), Summary: trafficAdvice(result.Report), Lab: spec.Name, Seed: spec.Seed, Start: result.Started,
		End: endOf(windows), Expectations: result.Expectations, Snapshots: windows, Totals: []telemetry.Traffic{result.Traffic()}, Interrupted: interrupted}
	page.SetTraffic([]workload.Spec{spec})
	var text strings.Builder
	if err := result.Write(&text, traffic.Style{Width: pageWidth}); err != nil {
		return err
	}
	page.Report = text.String()
	page.Conclude()
	return file(o.html, func(w io.Writer) error { return report.HTML(w, page) })
}

// trafficLine summarizes the last window in one line.
func trafficLine(t telemetry.Traffic) string {
	t = t.Steadied()
	rate := numfmt.PreciseRate(t.Achieved)
	if t.Loop == string(workload.LoopOpen) {
		rate += " of " + numfmt.PreciseRate(t.Asked)
	}
	parts := []string{rate}
	if t.Latency.Count > 0 {
		parts = append(parts, "p50 "+numfmt.PreciseSeconds(t.Latency.P50), "p99 "+numfmt.PreciseSeconds(t.Latency.P99))
	}
	parts = append(parts, fmt.Sprintf("in flight %d", t.InFlight))
	if rate := t.ErrorRate(); rate > 0 {
		parts = append(parts, "errors "+numfmt.PrecisePercent(rate))
	}
	if t.AtClientLimit() {
		parts = append(parts, telemetry.ClientLimit)
	}
	if t.Dropped > 0 {
		parts = append(parts, "dropped "+numfmt.PreciseRate(t.Dropped))
	}
	if t.Steady != nil {
		parts = append(parts, fmt.Sprintf("over %.1fs", t.Steady.Period.Seconds()))
	}
	return strings.Join(parts, ", ")
}

func (o trafficRunOptions) print(con *console.Console, result trafficResult, interrupted bool) error {
	if o.junit {
		printFailed(con.Stderr, result.FailedResponses)
		return printJUnit(con.Stdout, result, interrupted)
	}
	if con.Format != output.Table {
		return output.Print(con.Stdout, con.Format, result, output.Rows{})
	}
	if err := result.Write(con.Stdout, trafficStyle(con, con.Stdout)); err != nil {
		return err
	}
	printFailed(con.Stdout, result.FailedResponses)
	if len(result.Expectations) > 0 {
		_, _ = fmt.Fprintln(con.Stdout)
	}
	for _, e := range result.Expectations {
		measured := "measured " + e.Measured
		if e.Why != "" {
			measured = e.Why
		}
		_, _ = fmt.Fprintf(con.Stdout, "%-7s  %s  (%s)\n", e.Verdict, e.Text, measured)
	}
	return nil
}

// trafficStyle returns the style of reports on w.
func trafficStyle(con *console.Console, w io.Writer) traffic.Style {
	style := traffic.Style{ASCII: con.ASCII(), Width: con.Width(w)}
	if con.Color(w) {
		bold, red := lipgloss.NewStyle().Bold(true), lipgloss.NewStyle().Foreground(lipgloss.Red)
		style.Strong = func(text string) string { return bold.Render(text) }
		style.Bad = func(text string) string { return red.Render(text) }
	}
	return style
}

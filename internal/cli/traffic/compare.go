package traffic

import (
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/report"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

func newCompareCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "compare BEFORE AFTER...",
		Short: "Compare the reports of several runs",
		Long: `Prints the rates, errors and latencies of several runs side by side, with their
differences from the first one. The files are the JSON output of
"ddsctl traffic run".`,
		Example: `  ddsctl traffic run http://127.0.0.1:8080 --rate 500 -o json > before.json
  ddsctl traffic run http://127.0.0.1:8080 --rate 500 -o json > after.json
  ddsctl traffic compare before.json after.json`,
		Args: command.Positional(cobra.MinimumNArgs(2)),
		RunE: func(_ *cobra.Command, args []string) error { return trafficCompare(con, args) },
	}
	command.FormatFlag(cmd, con)
	return cmd
}

// trafficDifference is a line of the comparison in JSON. It must stay compatible.
type trafficDifference struct {
	Name   string    `json:"name"`
	Values []float64 `json:"values"` // rates per second, latencies in seconds, errors from 0 to 1
}

// quantity is a kind of value in a report.
type quantity struct {
	known  func(traffic.Report) bool // if not, the report has a 0 that means nothing
	write  func(float64) string
	differ func(from, to float64) string
}

var (
	askedRate  = quantity{func(r traffic.Report) bool { return r.Asked > 0 }, numfmt.PreciseRate, report.Difference}
	endedRate  = quantity{func(traffic.Report) bool { return true }, numfmt.PreciseRate, report.Difference}
	errorShare = quantity{
		func(r traffic.Report) bool { return r.TotalSucceeded+r.TotalFailed > 0 }, numfmt.PrecisePercent, report.Points,
	}
	latency = quantity{
		func(r traffic.Report) bool { return r.Latency.Count > 0 }, numfmt.PreciseSeconds, report.Difference,
	}
)

// comparedLine is a line of the comparison.
type comparedLine struct {
	name string
	quantity
	value func(traffic.Report) float64
}

var comparedLines = []comparedLine{
	{"asked", askedRate, func(r traffic.Report) float64 { return r.Asked }},
	{"achieved", endedRate, func(r traffic.Report) float64 { return r.Achieved }},
	{"succeeded", endedRate, func(r traffic.Report) float64 { return r.Succeeded }},
	{"errors", errorShare, traffic.Report.ErrorRate},
	{"min", latency, func(r traffic.Report) float64 { return r.Latency.Min }},
	{"mean", latency, func(r traffic.Report) float64 { return r.Latency.Mean }},
	{"p50", latency, func(r traffic.Report) float64 { return r.Latency.P50 }},
	{"p90", latency, func(r traffic.Report) float64 { return r.Latency.P90 }},
	{"p95", latency, func(r traffic.Report) float64 { return r.Latency.P95 }},
	{"p99", latency, func(r traffic.Report) float64 { return r.Latency.P99 }},
	{"p99.9", latency, func(r traffic.Report) float64 { return r.Latency.P999 }},
	{"max", latency, func(r traffic.Report) float64 { return r.Latency.Max }},
}

// cells returns the value of a report, and its difference from the first report.
func (l comparedLine) cells(first, r traffic.Report) (value, difference string) {
	if !l.known(r) {
		return "-", ""
	}
	if l.known(first) {
		difference = l.differ(l.value(first), l.value(r))
	}
	return l.write(l.value(r)), difference
}

func trafficCompare(con *console.Console, files []string) error {
	reports, err := readReports(files)
	if err != nil {
		return err
	}

	var all []trafficDifference
	var rows [][]string
	for _, line := range comparedLines {
		data, row := trafficDifference{Name: line.name}, []string{line.name}
		for i, r := range reports {
			value, difference := line.cells(reports[0], r)
			data.Values, row = append(data.Values, line.value(r)), append(row, value)
			if i > 0 {
				row = append(row, difference)
			}
		}
		all, rows = append(all, data), append(rows, row)
	}

	head := []string{"", files[0]}
	for _, name := range files[1:] {
		head = append(head, name, "DIFFERENCE")
	}
	return con.Print(all, head, rows)
}

func readReports(files []string) ([]traffic.Report, error) {
	var reports []traffic.Report
	for _, name := range files {
		data, err := userfile.Read(name, userfile.Data)
		if err != nil {
			return nil, fmt.Errorf("read the report: %w", err)
		}
		var r traffic.Report
		if err := json.Unmarshal(data, &r); err != nil || r.Loop == "" {
			return nil, hint.Wrap(fmt.Errorf("%s is not a report of ddsctl traffic run", name),
				"create one with `ddsctl traffic run URL -o json > %s`", quote.Path(name))
		}
		reports = append(reports, r)
	}
	return reports, nil
}

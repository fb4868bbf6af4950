package traffic

import (
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/base/files/userfile"
	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/base/text/quote"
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

func trafficCompare(con *console.Console, files []string) error {
	var reports []traffic.Report
	for _, name := range files {
		data, err := userfile.Read(name, userfile.Data)
		if err != nil {
			return fmt.Errorf("read the report: %w", err)
		}
		var r traffic.Report
		if err := json.Unmarshal(data, &r); err != nil || r.Loop == "" {
			return hint.Wrap(fmt.Errorf("%s is not a report of ddsctl traffic run", name),
				"create one with `ddsctl traffic run URL -o json > %s`", quote.Path(name))
		}
		reports = append(reports, r)
	}
	var all []trafficDifference
	var rows [][]string
	for _, line := range []struct {
		name   string
		value  func(traffic.Report) float64
		write  func(float64) string
		differ func(from, to float64) string
	}{
		{"asked", func(r traffic.Report) float64 { return r.Asked }, figure.PreciseRate, report.Difference},
		{"achieved", func(r traffic.Report) float64 { return r.Achieved }, figure.PreciseRate, report.Difference},
		{"succeeded", func(r traffic.Report) float64 { return r.Succeeded }, figure.PreciseRate, report.Difference},
		{"errors", traffic.Report.ErrorRate, figure.PrecisePercent, report.Points},
		{"min", func(r traffic.Report) float64 { return r.Latency.Min }, figure.PreciseSeconds, report.Difference},
		{"mean", func(r traffic.Report) float64 { return r.Latency.Mean }, figure.PreciseSeconds, report.Difference},
		{"p50", func(r traffic.Report) float64 { return r.Latency.P50 }, figure.PreciseSeconds, report.Difference},
		{"p90", func(r traffic.Report) float64 { return r.Latency.P90 }, figure.PreciseSeconds, report.Difference},
		{"p95", func(r traffic.Report) float64 { return r.Latency.P95 }, figure.PreciseSeconds, report.Difference},
		{"p99", func(r traffic.Report) float64 { return r.Latency.P99 }, figure.PreciseSeconds, report.Difference},
		{"p99.9", func(r traffic.Report) float64 { return r.Latency.P999 }, figure.PreciseSeconds, report.Difference},
		{"max", func(r traffic.Report) float64 { return r.Latency.Max }, figure.PreciseSeconds, report.Difference},
	} {
		difference, cells := trafficDifference{Name: line.name}, []string{line.name}
		for i, r := range reports {
			v := line.value(r)
			difference.Values, cells = append(difference.Values, v), append(cells, line.write(v))
			if i > 0 {
				cells = append(cells, line.differ(difference.Values[0], v))
			}
		}
		all, rows = append(all, difference), append(rows, cells)
	}
	head := []string{"", files[0]}
	for _, name := range files[1:] {
		head = append(head, name, "DIFFERENCE")
	}
	return con.Print(all, head, rows)
}

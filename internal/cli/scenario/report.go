package scenario

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/report"
)

// reportOptions determine the output of a report.
type reportOptions struct {
	html, pictures string
	png            bool
	scale          float64
}

func newReportCommand(con *console.Console) *cobra.Command {
	o := reportOptions{scale: 2}
	cmd := &cobra.Command{
		Use:   "report [RUN...]",
		Short: "Create the report of one run, or compare several runs",
		Long: `Writes the report of a run as a single HTML page that needs no network and no
scripts. It shows throughput, latency percentiles and a latency heat map,
errors, links, topology, the times of faults, and the result of each
expectation. Several runs are drawn side by side on the same scales.

RUN is a scenario (meaning its latest run, with the runs that its "compare" has
made), SCENARIO/TIME, or a folder. Without RUN, the command lists all runs.`,
		Example: `  ddsctl scenario report                                   list all runs
  ddsctl scenario report shard-loss                        the latest run
  ddsctl scenario report shard-loss/20260102-120000 shard-loss --html compared.html
  ddsctl scenario report shard-loss --pictures ./out --png   each chart as an image
  ddsctl scenario report shard-loss -o json                all recorded data`,
		ValidArgsFunction: completeRuns,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				return scenarioReport(con, o, args)
			}
			command.Unused(cmd, "without a RUN", "html", "pictures")
			return listRuns(con, record.NewStore(""))
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.html, "html", "", "write the page to this file (default: report.html in the run's folder)")
	flags.StringVar(&o.pictures, "pictures", "", "write each chart to this folder, as SVG")
	flags.BoolVar(&o.png, "png", false, "write charts as PNG instead of SVG")
	flags.Float64Var(&o.scale, "scale", o.scale, "scale factor for PNG charts")
	command.FormatFlag(cmd, con)
	command.Needs(cmd, "png", "pictures")
	command.Needs(cmd, "scale", "png")
	return cmd
}

func completeRuns(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var list []cobra.Completion
	all, _ := record.NewStore("").List("") // without a readable store there is nothing to complete
	for _, f := range all {
		list = append(list, f.Scenario+"/"+f.Name)
	}
	return list, cobra.ShellCompDirectiveNoFileComp
}

// runEntry is a run in the JSON output of `ddsctl scenario report`. It must stay compatible.
type runEntry struct {
	Run     string         `json:"run"`
	Verdict expect.Verdict `json:"verdict"`
	Start   time.Time      `json:"start"`
	Seed    uint64         `json:"seed"`
	Variant string         `json:"variant,omitempty"`
	Folder  string         `json:"folder"`
}

func scenarioReport(con *console.Console, o reportOptions, args []string) error {
	runs := record.NewStore("")
	var records []record.Record
	var folders []record.Folder
	var inputs []string
	if len(args) == 1 && con.Format == output.Table {
		args = withComparison(runs, args[0])
	}
	for _, ref := range args {
		r, folder, err := runs.Load(ref)
		if err != nil {
			return err
		}
		records, folders = append(records, r), append(folders, folder)
		inputs = append(inputs, recordFile(ref, folder))
	}
	wrote := con.Tell
	if con.Format != output.Table {
		wrote = con.Say // standard output has the data
	} else if o.html == "" && o.pictures == "" {
		o.html = filepath.Join(folders[0].Path, record.ReportFile)
	}
	if o.html != "" {
		if err := overwrite.Check("--html", o.html, inputs...); err != nil {
			return err
		}
		page := func(w io.Writer) error { return report.HTML(w, records...) }
		if err := overwrite.Replace(o.html, 0o644, page); err != nil {
			return fmt.Errorf("write %s: %w", o.html, err)
		}
		if len(records) > 1 {
			compareRuns(con, records)
		}
		wrote("%s", o.html)
	}
	if o.pictures != "" {
		if err := writePictures(o, records, inputs, wrote); err != nil {
			return err
		}
	}
	if con.Format != output.Table {
		return con.Print(records, nil, nil)
	}
	return nil
}

// withComparison returns the runs that a word stands for. The latest run of a scenario brings those that it was
// compared with, as far as they still exist.
func withComparison(runs record.Store, ref string) (refs []string) {
	r, folder, err := runs.Head(ref)
	last := filepath.Base(ref)
	namesOneRun := last == record.RecordFile || (last == folder.Name && last != "latest")
	if err != nil || namesOneRun {
		return []string{ref}
	}

	for _, name := range r.ComparedWith {
		other := filepath.Join(filepath.Dir(folder.Path), filepath.Base(name))
		if _, err := os.Stat(filepath.Join(other, record.RecordFile)); err == nil {
			refs = append(refs, other)
		}
	}
	return append(refs, ref)
}

// recordFile returns the file from which store.Load has read the run in a folder.
func recordFile(ref string, folder record.Folder) string {
	named := filepath.Join(folder.Path, filepath.Base(ref))
	if info, err := os.Stat(named); err == nil && !info.IsDir() {
		return named
	}
	return filepath.Join(folder.Path, record.RecordFile)
}

// compareRuns shows the most important differences. They go to standard error, because standard output has the path of
// the page.
func compareRuns(con *console.Console, records []record.Record) {
	var rows [][]string
	for _, row := range report.Compare(records) {
		cells := []string{row.Name}
		for i, value := range row.Values {
			cells = append(cells, strings.TrimSpace(value+"  "+row.Differences[i]))
		}
		rows = append(rows, cells)
	}
	_ = output.Print(con.Stderr, output.Table, nil, output.Rows{Header: append([]string{""}, report.Names(records)...), Cells: rows})
}

func listRuns(con *console.Console, runs record.Store) error {
	folders, err := runs.List("")
	if err != nil {
		return err
	}
	entries, rows := []runEntry{}, [][]string{}
	for _, f := range folders {
		name := f.Scenario + "/" + f.Name
		r, _, err := runs.Head(f.Path)
		if err != nil {
			con.Say("%v", err)
			continue
		}
		entries = append(entries, runEntry{name, r.Verdict, r.Start, r.Seed, r.Variant, f.Path})
		rows = append(rows, []string{name, string(r.Verdict), r.Start.Local().Format(time.DateTime), r.Variant})
	}
	if len(entries) == 0 && con.Format == output.Table {
		con.Say("no scenario runs yet; start one with `ddsctl scenario run shard-loss`")
		return nil
	}
	return con.Print(entries, []string{"RUN", "VERDICT", "STARTED", "VARIANT"}, rows)
}

func writePictures(o reportOptions, records []record.Record, inputs []string, wrote func(string, ...any)) error {
	if err := os.MkdirAll(o.pictures, 0o755); err != nil {
		return fmt.Errorf("create the folder for charts: %w", err)
	}

	for _, piece := range picturesOf(records) {
		name, draw := piece.Name+".svg", piece.Scene.File
		if o.png {
			name, draw = piece.Name+".png", func(w io.Writer) error { return piece.Scene.PNG(w, o.scale) }
		}

		path := filepath.Join(o.pictures, record.SafeName(name))
		if err := overwrite.Check("--pictures", path, inputs...); err != nil {
			return err
		}
		if err := overwrite.Replace(path, 0o644, draw); err != nil {
			return fmt.Errorf("write %s: %w", path, err)
		}
		wrote("%s", path)
	}
	return nil
}

// picturesOf returns the pictures of some runs. If there are several, the figures that they share come first, and the
// names of the other pictures start with the number of their run.
func picturesOf(records []record.Record) []report.Piece {
	if len(records) == 1 {
		return report.Pieces(records[0])
	}

	together := records[0]
	together.Figures = curve.Merge(records)
	all := report.Pieces(together)[:len(together.Figures)]

	for i, r := range records {
		for _, piece := range report.Pieces(r) {
			piece.Name = fmt.Sprintf("%d-%s", i+1, piece.Name)
			all = append(all, piece)
		}
	}
	return all
}

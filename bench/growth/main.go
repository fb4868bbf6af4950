// Command growth runs ddsctl's commands on a usual input and on one ten times larger, and prints the ratios of their
// CPU time and peak memory. Inputs are generated from a seed and a size. It needs GNU time, and runs in the root of the
// repository.
//
//	growth [-seed N] [-scale FACTOR] [-rounds N] [-containers] [-ddsctl FILE] [PATTERN]
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"
	"time"
)

const (
	factor = 10 // between the two inputs
	aim    = 12 // the highest ratio that is considered linear
	worst  = 3  // how many rows the summary names
)

// row is one feature, measured through its command.
type row struct {
	name string
	// usual is the size of the usual input, and unit what it counts.
	usual int
	unit  string
	// containers is set if the row needs a container engine.
	containers bool
	// once is set if the command changes its input, so that a second round would measure something else.
	once bool
	// prepare generates an input of in.size, and returns the command to measure.
	prepare func(in *input) (command, error)
}

func allRows() []row { return slices.Concat(projectRows, scenarioRows, classRows, topologyRows) }

type options struct {
	ddsctl     string
	seed       uint64
	scale      float64
	rounds     int
	timeout    time.Duration
	containers bool
}

func main() {
	var o options
	flag.StringVar(&o.ddsctl, "ddsctl", cmp.Or(os.Getenv("DDSCTL"), "bin/ddsctl"), "the binary to measure")
	flag.Uint64Var(&o.seed, "seed", 1, "the seed of the inputs")
	flag.Float64Var(&o.scale, "scale", 1, "multiply the size of all inputs")
	flag.IntVar(&o.rounds, "rounds", 3, "how often each command runs; the median counts")
	flag.DurationVar(&o.timeout, "timeout", 2*time.Minute, "the time limit for each command")
	flag.BoolVar(&o.containers, "containers", false, "include the rows that need a container engine")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, o, allRows(), flag.Arg(0), os.Stdout)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// run measures the rows whose names match a pattern. A row that fails does not stop the others.
func run(ctx context.Context, o options, rows []row, pattern string, out io.Writer) (err error) {
	selected, err := regexp.Compile(pattern)
	if err != nil {
		return err
	}
	rows = slices.DeleteFunc(slices.Clone(rows), func(r row) bool {
		return !selected.MatchString(r.name) || (r.containers && !o.containers)
	})
	if len(rows) == 0 {
		return fmt.Errorf("no row matches %q; some need -containers", pattern)
	}
	if o.ddsctl, err = filepath.Abs(o.ddsctl); err != nil {
		return err
	}

	fmt.Fprintf(out, "Seed %d. Times are CPU time, and include the start of the process.\n\n", o.seed)
	fmt.Fprintf(out, layout, "", "input", "time", "ratio", "memory", "ratio")
	var results []result
	var failures []error
	for _, r := range rows {
		res, err := o.compare(ctx, r)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			fmt.Fprintf(out, "%s: not measured\n", r.name)
			failures = append(failures, fmt.Errorf("%s: %w", r.name, err))
			continue
		}
		res.print(out)
		results = append(results, res)
	}

	summarize(out, results)
	return errors.Join(failures...)
}

// result has the costs of a row's two inputs.
type result struct {
	row          row
	size         int // of the usual input
	usual, large cost
}

func (o options) compare(ctx context.Context, r row) (res result, err error) {
	res = result{row: r, size: max(1, int(math.Round(float64(r.usual)*o.scale)))}
	if res.usual, err = o.measure(ctx, r, res.size); err != nil {
		return res, fmt.Errorf("with %d %s: %w", res.size, r.unit, err)
	}
	if res.large, err = o.measure(ctx, r, res.size*factor); err != nil {
		return res, fmt.Errorf("with %d %s: %w", res.size*factor, r.unit, err)
	}
	return res, nil
}

func (r result) timeRatio() float64   { return r.large.seconds / r.usual.seconds }
func (r result) memoryRatio() float64 { return r.large.megabytes / r.usual.megabytes }
func (r result) ratio() float64       { return max(r.timeRatio(), r.memoryRatio()) }

const layout = "%-42s %-28s %18s %6s %17s %6s\n"

func (r result) print(out io.Writer) {
	fmt.Fprintf(out, layout, r.row.name, fmt.Sprintf("%d -> %d %s", r.size, r.size*factor, r.row.unit),
		fmt.Sprintf("%.2f -> %.2f s", r.usual.seconds, r.large.seconds), fmt.Sprintf("%.1f", r.timeRatio()),
		fmt.Sprintf("%.0f -> %.0f MB", r.usual.megabytes, r.large.megabytes), fmt.Sprintf("%.1f", r.memoryRatio()))
}

// summarize prints the rows with the highest ratios.
func summarize(out io.Writer, results []result) {
	if len(results) == 0 {
		return
	}
	slices.SortStableFunc(results, func(a, b result) int { return cmp.Compare(b.ratio(), a.ratio()) })

	fmt.Fprintf(out, "\nThe highest ratios (the aim is at most %d):\n", aim)
	for _, r := range results[:min(worst, len(results))] {
		fmt.Fprintf(out, "%6.1f  %s\n", r.ratio(), r.row.name)
	}
}

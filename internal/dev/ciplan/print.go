package main

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

const nothingChosen = "\nNothing is chosen beyond the checks of every commit."

// step is one command for several suites or prerequisites of a kind.
type step struct {
	kind     kind
	names    []string
	duration time.Duration
}

func (s step) command() string {
	separator := ","
	if s.kind == buildKind {
		separator = " "
	}
	return strings.ReplaceAll(s.kind.command, "NAMES", strings.Join(s.names, separator))
}

// stepsOf returns one step for each kind: first those of the prerequisites, and then those of the candidates.
func stepsOf(needs []prerequisite, candidates []candidate) (steps []step) {
	add := func(k kind, name string, duration time.Duration) {
		i := slices.IndexFunc(steps, func(s step) bool { return s.kind == k })
		if i < 0 {
			i = len(steps)
			steps = append(steps, step{kind: k})
		}
		steps[i].names = append(steps[i].names, name)
		steps[i].duration += duration
	}
	for _, need := range needs {
		add(need.kind, need.name, need.duration)
	}
	for _, c := range candidates {
		add(c.kind, c.name, c.duration)
	}
	return steps
}

func (p *plan) steps() []step { return stepsOf(p.needs, p.chosen) }

func (p *plan) leftOutSteps() []step { return stepsOf(nil, p.leftOut) }

// script returns the steps for .ci/run: on each line, the estimated seconds and a command.
func script(steps []step) string {
	var text strings.Builder
	for _, s := range steps {
		fmt.Fprintf(&text, "%.0f %s\n", s.duration.Seconds(), s.command())
	}
	return text.String()
}

func (p *plan) print(out io.Writer) {
	if len(p.chosen) == 0 {
		fmt.Fprintln(out, nothingChosen)
	} else {
		fmt.Fprintf(out, "\nChosen, for about %.0f of at most %.0f minutes:\n", roundUp(p.duration), p.limit.Minutes())
		printReasons(out, p.chosen)
		printSteps(out, "The steps:", p.steps())
	}
	if len(p.leftOut) > 0 {
		printSteps(out, "These are affected too, but do not fit. Only the parallel jobs on GitHub run them:",
			p.leftOutSteps())
	}
}

func printReasons(out io.Writer, candidates []candidate) {
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	for _, c := range candidates {
		fmt.Fprintf(table, "  %s\t%s\n", c.suite, c.reason)
	}
	table.Flush()
}

func printSteps(out io.Writer, heading string, steps []step) {
	fmt.Fprintf(out, "\n%s\n", heading)
	for _, s := range steps {
		fmt.Fprintf(out, "  %3.0f min  %s\n", roundUp(s.duration), s.command())
	}
}

// roundUp returns a duration in whole minutes.
func roundUp(d time.Duration) float64 { return math.Ceil(d.Minutes()) }

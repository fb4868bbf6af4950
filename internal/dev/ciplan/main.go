// Command ciplan chooses the slow tests that a change can have broken: labs, patterns, briefs, incidents and others.
// It prints what it chose and why, and the commands for what did not fit into its time limit. It runs none of them.
//
//	ciplan [-limit MINUTES] [-steps FILE] [-left-out FILE] [COMMIT | COMMIT..COMMIT]
//	ciplan -jobs FILE [COMMIT | COMMIT..COMMIT]
//
// The second form has no time limit. It divides all affected tests into jobs for separate machines.
//
// It works in the root of a checkout, and reads the labs and the Go code as text, so a broken lab cannot stop it.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
)

const (
	// defaultLimit is the time for everything that is chosen, in minutes on two cores. With the steps that CI always
	// runs, a change to everything stays below an hour.
	defaultLimit = 25
	// guessLimit is the time up to which the plan is filled with suites that are less likely to fail: those of commits
	// that may have been tested already, and distant importers of the changed code.
	guessLimit = 10
)

func main() {
	if err := run(".", os.Args[1:], os.Stdout); err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "ciplan:", err)
		os.Exit(1)
	}
}

func run(checkout repository, args []string, out io.Writer) error {
	flags := flag.NewFlagSet("ciplan", flag.ContinueOnError)
	limit := flags.Int("limit", defaultLimit, "minutes for everything that is chosen")
	stepsFile := flags.String("steps", "", "write each step to this `file`: its estimated seconds and its command")
	leftOutFile := flags.String("left-out", "", "write the steps that do not fit to this `file`, like -steps")
	jobsFile := flags.String("jobs", "", "leave nothing out, and write parallel jobs to this `file` as JSON")
	onlyFiles := flags.Bool("files", false, "print only the changed files")
	onlyBase := flags.Bool("base", false, "print only the commit that the files are compared with")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if flags.NArg() > 1 {
		return fmt.Errorf("expected one commit or range after the flags, but got %q", flags.Args())
	}
	changed, err := checkout.changes(flags.Arg(0))
	switch {
	case err != nil:
		return err
	case *onlyFiles:
		fmt.Fprintln(out, strings.Join(changed.files, "\n"))
		return nil
	case *onlyBase:
		fmt.Fprintln(out, changed.base)
		return nil
	}

	suites, err := loadSuites(os.DirFS(string(checkout)))
	if err != nil {
		return err
	}
	p := newPlan(suites, changed, minutes(*limit))
	fmt.Fprintln(out, changed)
	if *jobsFile != "" {
		jobs := p.jobs()
		printJobs(out, jobs)
		return writeJobs(*jobsFile, jobs)
	}
	p.print(out)
	return errors.Join(writeSteps(*stepsFile, p.steps()), writeSteps(*leftOutFile, p.leftOutSteps()))
}

// writeSteps writes the script of some steps to a file, unless its name is empty.
func writeSteps(file string, steps []step) error {
	if file == "" {
		return nil
	}
	return os.WriteFile(file, []byte(script(steps)), 0o644)
}

func minutes(n int) time.Duration { return time.Duration(n) * time.Minute }

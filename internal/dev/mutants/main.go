// Command mutants plants a sample of small mistakes in a package, one at a time, and prints those that its short tests
// do not notice.
//
//	mutants -gremlins PROGRAM [-sample N] [-seed N] [-files a.go,b.go] PACKAGE [TEST FLAG]...
//
// Gremlins finds the mutants. It does not run them here: it cannot take a sample, it compiles the tests again for each
// mutant, and it counts one that does not compile as killed. The files of the package are never changed.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
)

type options struct {
	gremlins, files string
	sample, seed    int
	folder          string // of the package
	testFlags       []string
}

func main() {
	var o options
	flag.StringVar(&o.gremlins, "gremlins", "gremlins", "the `program` that finds the mutants")
	flag.StringVar(&o.files, "files", "", "change only these files of the package, separated by commas")
	flag.IntVar(&o.sample, "sample", 25, "the number of mutants")
	flag.IntVar(&o.seed, "seed", 1, "determines the sample")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := errors.New("name a package, such as: make mutants PKG=./scenarios/judge/check")
	if flag.NArg() > 0 && o.sample > 0 {
		o.folder, o.testFlags = flag.Arg(0), flag.Args()[1:]
		err = run(ctx, o, os.Stdout)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "mutants:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options, out io.Writer) error {
	scratch, err := os.MkdirTemp("", "ddsctl-mutants-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	sources, err := readSources(o.folder, strings.FieldsFunc(o.files, func(r rune) bool { return r == ',' }))
	if err != nil {
		return err
	}
	all, err := find(ctx, o.gremlins, sources, scratch)
	if err != nil {
		return err
	}
	shuffle(all, o.seed)
	return try(ctx, o, all, scratch, out)
}

// try runs the tests with each of the first mutants that compile, and prints the survivors.
func try(ctx context.Context, o options, all []mutant, scratch string, out io.Writer) error {
	tests, sample, err := compile(ctx, o.folder, all, o.sample, scratch)
	if err != nil {
		return err
	}
	tests.flags = o.testFlags
	if err := tests.calibrate(ctx); err != nil {
		return err
	}
	counts := map[fate]int{}
	for i, m := range sample {
		result := tests.run(ctx, i)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		counts[result]++
		if result != killed {
			fmt.Fprintf(out, "%-9s %s\n", result, m)
		}
	}
	fmt.Fprintf(out, "%s: of %d mutants, %d were killed, %d timed out, and %d survived (seed %d; there are %d)\n",
		o.folder, len(sample), counts[killed], counts[timedOut], counts[survived], o.seed, len(all))
	return nil
}

// Record plays labs, and replaces their recordings and transcripts. `make record` runs it.
//
//	record PROGRAM [NAME,...]
//	record -experiments [-discard] PROGRAM [SLUG,...]
//	record -draw FOLDER NAME,...
//	record -runs FOLDER NAME,...
//
// PROGRAM is ddsctl. A NAME is that of a recording, or all. Without names, it records what is missing or outdated, so
// a second run repeats only what has failed.
//
// With -experiments, it tests the experiments of the labs, or of all without names, and prints their results. It keeps
// their recordings unless -discard is given. `make try-test` runs it.
//
// With -draw, it plays nothing. It prints the frames of the recordings with the views that the labs have now, even if
// the recordings are outdated, and saves them as PNG files in the folder.
//
// With -runs, it plays nothing either. It stores curves from the latest runs of their scenarios in the folder, which
// `ddsctl scenario run --out` has written.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
)

func main() {
	pictures := flag.String("draw", "", "only draw the frames, into this folder")
	runs := flag.String("runs", "", "only store curves, from the runs in this folder")
	experiments := flag.Bool("experiments", false, "play only experiments, whether or not they are outdated")
	discard := flag.Bool("discard", false, "keep no recordings")
	flag.Parse()
	time.Local = time.UTC // for the clock in the frames
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	var err error
	switch {
	case *pictures != "":
		err = draw(ctx, *pictures, namesIn(flag.Args()))
	case *runs != "":
		err = storeCurves(ctx, *runs, namesIn(flag.Args()))
	default:
		err = run(ctx, flag.Args(), *experiments, *discard)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string, experiments, discard bool) error {
	if len(args) == 0 {
		return errors.New("usage: record PROGRAM [NAME,...]")
	}
	names := namesIn(args[1:])
	if experiments {
		var err error
		if names, err = experimentNames(ctx, names); err != nil {
			return err
		}
	}

	subjects, err := choose(ctx, names)
	if err != nil {
		return err
	}
	fmt.Printf("%d to play, which takes a few minutes each\n", len(subjects))
	return recorder{program: args[0], discard: discard}.recordEach(ctx, subjects)
}

// experimentNames returns the names of the experiments' recordings of some labs, or of all if there are none.
func experimentNames(ctx context.Context, slugs []string) (names []string, err error) {
	all, err := replay.Experiments(ctx)
	if err != nil {
		return nil, err
	}
	for _, slug := range slugs {
		if !slices.ContainsFunc(all, func(s replay.Subject) bool { return s.Lab == slug }) {
			return nil, fmt.Errorf("there is no lab %q: name one of `ddsctl lab list`", slug)
		}
	}

	for _, s := range all {
		if len(slugs) == 0 || slices.Contains(slugs, s.Lab) {
			names = append(names, s.Name())
		}
	}
	return names, nil
}

func namesIn(args []string) []string {
	return strings.Fields(strings.ReplaceAll(strings.Join(args, " "), ",", " "))
}

// choose returns the named subjects or, without names, those that have no current recording.
func choose(ctx context.Context, names []string) ([]replay.Subject, error) {
	lessons, lessonErr := replay.Subjects()
	experiments, experimentErr := replay.Experiments(ctx)
	curves, curveErr := replay.Curves(ctx)
	all, err := slices.Concat(lessons, experiments, curves), errors.Join(lessonErr, experimentErr, curveErr)
	if err != nil || slices.Contains(names, "all") {
		return all, err
	}
	for _, name := range names {
		if !slices.ContainsFunc(all, func(s replay.Subject) bool { return s.Name() == name }) {
			return nil, fmt.Errorf("there is no recording %q: name a lab of the catalogue, a file in %s "+
				"without .txt, or LAB.curve-SCENARIO for a scenario that a lesson names", name, replay.Folder)
		}
	}
	return slices.DeleteFunc(all, func(s replay.Subject) bool {
		if len(names) > 0 {
			return !slices.Contains(names, s.Name())
		}
		if s.Scenario != "" {
			return s.RequireCurrentCurve(ctx) == nil
		}
		_, err := s.Load(ctx)
		return err == nil
	}), nil
}

// recorder plays labs with a ddsctl binary.
type recorder struct {
	program string
	discard bool
}

// recordEach plays one lab at a time, because labs slow each other down. It goes on after a failure, and prints each
// result.
func (r recorder) recordEach(ctx context.Context, subjects []replay.Subject) (failure error) {
	for _, s := range subjects {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err := r.record(ctx, s); err != nil {
			fmt.Printf("%s has failed: %v\nTry it again with: %s\n", s.Name(), err, s.RecordCommand())
			failure = errors.New("some labs have failed, and keep their old recordings")
		} else if !r.discard {
			fmt.Println("wrote", s.File())
		}
	}
	return failure
}

func (r recorder) record(ctx context.Context, s replay.Subject) error {
	if s.Scenario != "" {
		return r.recordCurve(ctx, s)
	}

	sources, err := s.Sources(ctx)
	if err != nil {
		return err
	}
	folder, err := os.MkdirTemp("", "ddsctl-record-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(folder) }()
	file := filepath.Join(folder, "whole.jsonl")
	// Ctrl-C also reaches the test, which then removes its lab. Killing it would leave the lab behind.
	test := exec.Command(r.program, "lab", "test", s.Dir, "--trust", "--only", s.Parts(), "--record", file)
	test.Env = append(os.Environ(), "TZ=UTC")
	var findings, messages strings.Builder
	test.Stdout, test.Stderr = &findings, &messages
	if err := test.Run(); err != nil {
		return fmt.Errorf("%w\n%s%s", err, &messages, &findings)
	}
	if s.Experiment != "" {
		fmt.Printf("%s\n%s", s.Name(), &findings)
	}
	if r.discard {
		return nil
	}

	whole, err := recording.Load(file)
	if err != nil {
		return err
	}
	return s.Keep(ctx, whole, sources)
}

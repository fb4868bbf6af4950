package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// recordCurve plays the scenario of a curve, and stores its measurements. The runs stay beside the program.
func (r recorder) recordCurve(ctx context.Context, s replay.Subject) error {
	sources, err := s.Sources(ctx)
	if err != nil {
		return err
	}

	folder := filepath.Join(filepath.Dir(r.program), "runs")
	// Ctrl-C also reaches the run, which then removes its lab. Killing it would leave the lab behind.
	run := exec.Command(r.program, "scenario", "run", s.Scenario, "--out", folder)
	run.Stdout, run.Stderr = os.Stdout, os.Stderr
	if err := run.Run(); err != nil {
		return err
	}
	if r.discard {
		return nil
	}
	return keepCurve(s, folder, sources)
}

// storeCurves stores the measurements of curves from the runs in a folder.
func storeCurves(ctx context.Context, folder string, names []string) error {
	if len(names) == 0 {
		return errors.New("usage: record -runs FOLDER NAME[,NAME]")
	}
	subjects, err := choose(ctx, names)
	if err != nil {
		return err
	}

	for _, s := range subjects {
		if s.Scenario == "" {
			return fmt.Errorf("%s is no curve: only curves come from the runs of a scenario", s.Name())
		}
		sources, err := s.Sources(ctx)
		if err == nil {
			err = keepCurve(s, folder, sources)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", s.Name(), err)
		}
		fmt.Printf("wrote %s. A run does not contain its lab: if %s has changed since, record it again.\n",
			s.File(), s.Dir)
	}
	return nil
}

// keepCurve stores the latest run of a curve's scenario in a folder, with those that it was compared with.
func keepCurve(s replay.Subject, folder string, sources map[string]string) error {
	saved, scenario := record.NewStore(folder), filepath.Join(folder, s.ScenarioName())
	last, _, err := saved.Load(scenario)
	if err != nil {
		return err
	}

	var runs []record.Record
	for _, name := range last.ComparedWith {
		run, _, err := saved.Load(filepath.Join(scenario, name))
		if err != nil {
			return err
		}
		runs = append(runs, run)
	}
	runs = append(runs, last)

	for _, run := range runs {
		if warning := hostload.Of(run.Snapshots).Warning(); warning != "" {
			fmt.Printf("%s: %s\n", s.Name(), warning)
		}
	}
	return s.KeepCurve(runs, sources)
}

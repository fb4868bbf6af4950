// Command record copies the times in reports of `ddsctl lab test -o json` into the table of package timing.
//
//	record TABLE REPORT...
//
// The reports must be about the catalogue's labs as they are now. A busy machine makes a step slower, so the shortest
// of its times counts. A step without a report keeps its time, unless the step has changed.
package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/lesson/timing"
)

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "record:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) < 2 {
		return errors.New("name the table, and at least one report of `ddsctl lab test -o json`")
	}
	var old timing.Table
	if err := read(args[0], &old); err != nil {
		return err
	}
	times, err := shortestTimes(args[1:])
	if err != nil {
		return err
	}
	keys, err := catalogueKeys(ctx)
	if err != nil {
		return err
	}
	table := timing.Table{}
	for name, key := range keys {
		if seconds, ok := times[name]; ok {
			table[name] = timing.Entry{Key: key, Seconds: seconds}
		} else if old[name].Key == key {
			table[name] = old[name]
		}
	}
	text, err := json.MarshalIndent(table, "", "  ")
	if err != nil {
		return err
	}
	return atomicfile.Put(args[0], 0o644, append(text, '\n'))
}

// read decodes a file, unless it is empty, like the report of a test that could not start.
func read(path string, into any) error {
	text, err := os.ReadFile(path)
	if err != nil || len(text) == 0 {
		return err
	}
	if err := json.Unmarshal(text, into); err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	return nil
}

// shortestTimes returns the seconds of the steps that have passed, by their names in the table.
func shortestTimes(reports []string) (map[string]int, error) {
	times := map[string]int{}
	for _, path := range reports {
		var report struct {
			Lab      string
			Findings []struct {
				Step, Kind string
				Verdict    expect.Verdict
				Seconds    int
			}
		}
		if err := read(path, &report); err != nil {
			return nil, err
		}
		failed := map[string]bool{} // a false claim waits for its timeout
		for _, f := range report.Findings {
			failed[f.Step] = failed[f.Step] || f.Kind == "claim" && f.Verdict != expect.Holds
		}
		for _, f := range report.Findings {
			if (f.Kind == "commands" || f.Kind == "solution") && f.Verdict == expect.Holds && !failed[f.Step] {
				name, seconds := report.Lab+"/"+f.Step, max(f.Seconds, 1)
				times[name] = min(seconds, cmp.Or(times[name], seconds))
			}
		}
	}
	return times, nil
}

// catalogueKeys returns the keys of all steps that run something, by their names in the table.
func catalogueKeys(ctx context.Context) (map[string]timing.Key, error) {
	catalogue, err := labs.Catalogue()
	if err != nil {
		return nil, err
	}
	keys := map[string]timing.Key{}
	for _, entry := range catalogue {
		lab, err := labs.Open(ctx, entry.Slug, labs.Options{})
		if err != nil {
			return nil, err
		}
		for _, s := range lesson.Of(lab.Guide(), lab.Format) {
			switch ex := s.Exercise; {
			case ex != nil && (ex.Predict == nil || ex.Predict.Number != nil):
				keys[lab.Slug+"/"+ex.ID] = timing.OfExercise(*ex)
			case len(s.Commands) > 0:
				keys[lab.Slug+"/"+s.Title] = timing.OfCommands(s.Commands, s.Declared)
			}
		}
	}
	return keys, nil
}

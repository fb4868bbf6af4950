package trials

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/internal/run/reconfigure"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// Lab is a lab whose design can be changed and tested. It keeps the rows of its experiments.
type Lab struct {
	reconfigure.Lab
	Bench
}

// Of returns a traced lab with its bench.
func Of(design reconfigure.Lab) Lab { return Lab{design, On(design.Connect, design.Running.Name, nil)} }

// Try is like that of the bench, but refuses a lab that does not run its files, because they name the row.
func (l Lab) Try(ctx context.Context, o experiment.Order, report func(experiment.Trial)) (experiment.Trial, error) {
	if services := l.Unapplied(ctx); len(services) > 0 {
		changed := strings.Join(services, ", ")
		return o.Trial, fmt.Errorf("the files of %s have changed: apply them with `ddsctl lab apply`", changed)
	}
	return l.Bench.Try(ctx, o, report)
}

func noteOf(e format.Experiment) string { return "trials " + e.Name }

// Log returns the rows that were kept for an experiment.
func (l Lab) Log(e format.Experiment) experiment.Log {
	var log experiment.Log
	if json.Unmarshal(note.Read(l.Definition.Slug, noteOf(e)), &log) != nil {
		return nil
	}
	return log
}

// Keep stores a row for later commands. The rows of other versions of the lab are dropped.
func (l Lab) Keep(e format.Experiment, row experiment.Entry) {
	row.Counts = nil
	if text, err := json.Marshal(l.Log(e).Of(row.Version).With(row)); err == nil {
		note.Write(l.Definition.Slug, noteOf(e), text)
	}
}

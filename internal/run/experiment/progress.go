package experiment

import (
	"time"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// showOn returns a function that shows each trial as a line of a progress display.
func showOn(progress *output.Progress) func(format.Experiment, experiment.Trial) {
	return func(e format.Experiment, t experiment.Trial) {
		label := e.Label + ", " + t.Design
		if t.Design == e.Label {
			label = t.Design
		}

		state, text := output.Working, t.Progress(time.Now())
		switch {
		case t.Valid():
			state, text = output.Done, t.Text(e)+" ("+experiment.Title(e)+")"
		case t.Done():
			state, text = output.Failed, "no result: "+t.Problem
		}
		progress.Update(e.Name+" "+t.Design, label, state, text)
	}
}

package recording

import (
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// migrate fits a recording of an earlier ddsctl to today's lessons and experiments. Read and WithNotes call it.
func (r Recording) migrate() {
	if r.Experiment != nil {
		format.SupplyImplied(&r.Experiment.Experiment)
	}
	for _, s := range r.Snapshots {
		telemetry.Migrate(s)
	}
	if len(r.Snapshots) > 0 {
		r.updateTitles(r.Snapshots[0].Lab)
	}
}

// updateTitles gives the steps of a lesson the titles that they have today.
func (r Recording) updateTitles(lab string) {
	update := func(title *string) { *title = format.CurrentTitle(lab, *title) }

	for i := range r.Notes {
		update(&r.Notes[i].Step)
	}
	for i, step := range r.Steps {
		update(&r.Steps[i].Name)
		update(&r.Steps[i].Title)
		if step.Moment != nil && step.Moment.Cure != nil {
			update(&step.Moment.Cure.Of)
		}
	}
}

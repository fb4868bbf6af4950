package plan

import (
	"fmt"
	"strconv"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// recordOptions adds the step that stores new options, if the helper that has the old ones stays.
//
// The step comes after the containers of the old options have stopped, and before any container is created or started.
// If the plan is interrupted, all running nodes therefore belong to the options that the lab reports.
func (b *builder) recordOptions() {
	helper := b.helperWithOldOptions()
	if helper == nil {
		return
	}

	step := Step{Kind: RecordOptions, After: b.stops}
	number := 1
	for _, v := range b.actual.Volumes {
		if v.Revision() > 0 {
			number = max(number, v.Revision()+1)
			step.Replaces = append(step.Replaces, v.Name)
		}
	}
	step.Volume = b.revision(helper, number)
	step.Object = step.Volume.Name

	recorded := b.plan.add(step)
	for i := range b.plan.Steps {
		if other := &b.plan.Steps[i]; other.Kind == CreateContainer || other.Kind == StartContainer {
			other.After = append(other.After, recorded)
		}
	}
}

// helperWithOldOptions returns the helper with engine.LabelAsked if it stays and its options are outdated, or nil.
func (b *builder) helperWithOldOptions() *action {
	for _, name := range b.order {
		for _, a := range b.actions[name] {
			if a.spec.Labels[engine.LabelAsked] == "" || !b.selected[name] || a.creates() {
				continue
			}

			current := a.existing.Labels
			if revision, found := b.actual.RevisionOf(*a.existing); found {
				current = revision.Labels
			}
			if current[engine.LabelOptions] != a.spec.Labels[engine.LabelOptions] {
				return a
			}
		}
	}

	return nil
}

func (b *builder) revision(helper *action, number int) *engine.VolumeSpec {
	key := fmt.Sprintf("ddsctl-options-%d", number)
	labels := map[string]string{
		engine.LabelVolume:   key,
		engine.LabelRevises:  helper.existing.ID,
		engine.LabelRevision: strconv.Itoa(number),
	}
	for _, name := range []string{
		engine.LabelProject, engine.LabelVersion, engine.LabelLab, engine.LabelSource, engine.LabelOptions,
	} {
		if value := helper.spec.Labels[name]; value != "" {
			labels[name] = value
		}
	}

	return &engine.VolumeSpec{Name: b.desired.Project + "_" + key, Labels: labels}
}

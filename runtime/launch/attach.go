package launch

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/supply"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// ErrOwn means that the project is a lab that ddsctl started itself.
var ErrOwn = errors.New("it was started by ddsctl")

// Attachment describes what to add to a project that ddsctl did not start.
type Attachment struct {
	Project string
	// Network is set if the project consists of the containers on this network (see Launcher.OnNetwork).
	Network string
	// Lab, Source and Options are stored with the helpers, like those of a plan.Spec.
	Lab, Source, Options string
	Helpers              helper.Options
}

// Attach adds ddsctl's helpers to a project that was started by another tool, such as `docker compose up`. It creates,
// changes and removes nothing in the project itself. Unlike with Up, the helpers are not optional: if one of them fails
// to start, all of them are removed again. Attaching again connects the client to networks that were added since.
func (l *Launcher) Attach(ctx context.Context, to Attachment, show Show) (lifecycle.Result, error) {
	state, err := l.stateOf(ctx, &to)
	if err != nil {
		return lifecycle.Result{}, err
	}
	if err := attachable(to.Project, state); err != nil {
		return lifecycle.Result{}, err
	}
	if err := l.cannotConfine(ctx); err != nil {
		return lifecycle.Result{}, fmt.Errorf("attach to %s: ddsctl's helpers cannot start: %w", to.Project, err)
	}
	release, err := l.supply.Hold(ctx) // keeps the image until the helpers have been created from it
	if err != nil {
		return lifecycle.Result{}, err
	}
	defer release()
	requests := []supply.Request{{Ref: images.Prefix + images.Node}}
	ids, err := l.supply.Ensure(ctx, requests, show.Image)
	if err != nil {
		return lifecycle.Result{}, fmt.Errorf("attach to %s: the image of ddsctl's helpers: %w", to.Project, err)
	}
	if err := l.removeOldHelpers(ctx, state); err != nil {
		return lifecycle.Result{}, fmt.Errorf("attach to %s: %w", to.Project, err)
	}
	if state, err = l.removeOldJournal(ctx, state); err != nil {
		return lifecycle.Result{}, fmt.Errorf("attach to %s: %w", to.Project, err)
	}
	spec, err := beside(to, state)
	if err != nil {
		return lifecycle.Result{}, err
	}
	spec.ImageIDs, spec.ImageNames = ids, l.names(requests)
	result, err := l.life.Up(ctx, spec, lifecycle.UpOptions{Beside: true}, show.Step)
	if err == nil {
		err = l.helping(ctx, to, result)
	}
	if err == nil {
		if err = helper.Configure(ctx, l.engine, to.Project); errors.Is(err, helper.ErrAbsent) && to.Helpers.NoWire {
			err = nil
		}
	}
	if err != nil && !state.Attached() { // it was not attached before, so remove what was created
		isLab := func(now engine.State) bool { return !now.Attached() && userdata.HasOwnNodes(now) }
		_, undone := l.life.Down(context.WithoutCancel(ctx), to.Project, lifecycle.DownOptions{Unless: isLab}, nil)
		err = errors.Join(err, undone)
	}
	return result, err
}

// removeOldHelpers removes the helpers of a lab that Docker Compose has taken over.
func (l *Launcher) removeOldHelpers(ctx context.Context, state engine.State) error {
	if state.Attached() {
		return nil
	}

	for _, c := range plan.Own(state).Containers {
		if c.Helper() == "" {
			continue
		}
		if err := l.engine.StopContainer(ctx, c.ID, nil); err != nil {
			return err
		}
		if err := l.engine.RemoveContainer(ctx, c.ID); err != nil {
			return err
		}
	}

	return nil
}

// removeOldJournal removes the journal of a lab that ddsctl once started under the project's name, and returns the
// remaining state. Its faults were meant for other containers.
func (l *Launcher) removeOldJournal(ctx context.Context, state engine.State) (engine.State, error) {
	i := slices.IndexFunc(state.Volumes, func(v engine.Volume) bool {
		return v.Key == helper.JournalVolume && v.Labels[engine.LabelLab] != "" && v.Labels[engine.LabelAttached] == ""
	})
	if i < 0 {
		return state, nil
	}

	err := l.engine.RemoveVolume(ctx, state.Volumes[i].Name)
	state.Volumes = slices.Delete(slices.Clone(state.Volumes), i, i+1)

	return state, err
}

// defaultNetwork is the engine's own network, on which containers have no names.
const defaultNetwork = "bridge"

// attachable returns an error unless another tool runs containers of the project.
func attachable(project string, state engine.State) error {
	theirs := userdata.ComposeNodes(state)
	if state.Ours() && !state.Attached() && len(theirs) == 0 {
		return hint.Wrap(fmt.Errorf("attach to %s: %w", project, ErrOwn), "it is already a lab; open it directly: ddsctl dash %s", project)
	}
	for _, c := range state.Containers {
		if c.Running() && !c.Attached() && c.Helper() == "" {
			return nil
		}
	}

	err := fmt.Errorf("attach to %s: no container of a Compose project with this name is running: %w",
		project, engine.ErrNotFound)
	if len(theirs) > 0 {
		return hint.Wrap(err, "start it: docker compose -p %s start", project)
	}

	return hint.Wrap(err, "start it in its folder: docker compose -p %s up -d", project)
}

// beside returns a specification that contains only the helpers, on the project's networks.
func beside(to Attachment, state engine.State) (plan.Spec, error) {
	project := &types.Project{Name: to.Project, Networks: types.Networks{}, Volumes: types.Volumes{}}
	options := to.Helpers
	options.Attached = true
	for _, n := range slices.Concat(state.Networks, state.Outer) {
		if n.Bridge == "" || n.Name == defaultNetwork { // the client cannot have a name on it
			continue
		}
		project.Networks[n.Name] = types.NetworkConfig{Name: n.Name, External: true}
		options.Networks = append(options.Networks, n.Name)
	}
	for _, v := range state.Volumes {
		if v.Key != "" && v.Labels[engine.LabelAttached] == "" {
			project.Volumes[v.Key] = types.VolumeConfig{Name: v.Name, External: true}
		}
	}
	spec := plan.Spec{Lab: to.Lab, Source: to.Source, Options: to.Options, Project: project}
	spec, err := helper.Add(spec, options)
	if err != nil || to.Network == "" {
		return spec, err
	}
	labels := testcontainersLabels(state.Outer)
	labels[engine.LabelAttachedNetwork] = to.Network
	for _, s := range spec.Project.Services {
		maps.Copy(s.Labels, labels)
	}
	if journal, ok := spec.Project.Volumes[helper.JournalVolume]; ok { // it outlasts the helpers
		maps.Copy(journal.Labels, labels)
	}
	return spec, nil
}

// helping describes why helpers are not running.
func (l *Launcher) helping(ctx context.Context, to Attachment, result lifecycle.Result) error {
	state, err := l.engine.State(ctx, to.Project)
	if err != nil {
		return err
	}
	kinds := map[string]bool{engine.HelperWire: !to.Helpers.NoWire, engine.HelperClient: !to.Helpers.NoClient}
	for _, kind := range slices.Sorted(maps.Keys(kinds)) {
		if !kinds[kind] {
			continue
		}
		if _, err := helper.Find(state, kind); err != nil {
			if len(result.Warnings) > 0 {
				err = fmt.Errorf("%w: %s", err, strings.Join(result.Warnings, "; "))
			}
			return fmt.Errorf("attach to %s: %w", to.Project, err)
		}
	}
	return nil
}

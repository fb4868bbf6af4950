// Package launch starts a complete lab: it provides the images, adds ddsctl's helpers, starts the containers, and tells
// the helpers about them.
//
//	l := launch.New(client, launch.Options{Address: client.Address()})
//	result, err := l.Up(ctx, spec, launch.UpOptions{Helpers: &helper.Options{}}, show)
package launch

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// Engine contains the engine's methods that this package needs. An engine that stores images also implements
// supply.Engine; otherwise its nodes pull images themselves. A cluster has more methods (cluster.go).
type Engine interface {
	lifecycle.Engine
	helper.Engine
}

// imageSource provides the images for the containers.
type imageSource interface {
	Hold(ctx context.Context) (release func(), err error)
	AvoidForeign(ctx context.Context, project *types.Project) error
	Ensure(ctx context.Context, requests []supply.Request, progress func(engine.ImageProgress)) (map[string]string, error)
	Reference(ref string) (string, error)
	Prune(ctx context.Context) (removed int, err error)
	ID(ctx context.Context, ref string) (string, error)
}

// Options configure a Launcher. The zero value works with a local engine.
type Options struct {
	// Address is the address of the engine.
	Address string
	// LockDir is the folder for locks. "" means lock.Dir().
	LockDir string
	// NodeBinary is the executable in the helpers' image. "" means the running one.
	NodeBinary string
	// Now returns the time that determines whether an image is old. nil means time.Now.
	Now func() time.Time
	// Resolver finds the names for the list of refused connections. nil means that of this machine.
	Resolver Resolver
}

// Launcher starts labs in one engine.
type Launcher struct {
	engine  Engine
	options Options
	life    *lifecycle.Lifecycle
	supply  imageSource
	cluster cluster // nil for a container engine
}

// New returns a Launcher.
func New(e Engine, options Options) *Launcher {
	l := &Launcher{engine: e, options: options, supply: supply.Elsewhere{}}
	life := lifecycle.Options{Address: options.Address, LockDir: options.LockDir}
	if l.cluster, _ = e.(cluster); l.cluster != nil {
		life.Workers = clusterWorkers
	}
	l.life = lifecycle.New(e, life)
	if holds, ok := e.(supply.Engine); ok {
		l.supply = supply.New(holds, supply.Options{Address: options.Address, LockDir: options.LockDir, NodeBinary: options.NodeBinary, Now: options.Now})
	}
	return l
}

// UpOptions configure Up.
type UpOptions struct {
	lifecycle.UpOptions
	// Helpers configure ddsctl's own containers in the lab. nil means none.
	Helpers *helper.Options
	// Scale overrides the number of containers of the given services. If it is set, only these services are changed.
	Scale map[string]int
}

// Show receives the progress. Each function is called by one goroutine at a time, and either may be nil.
type Show struct {
	Image func(engine.ImageProgress)
	Step  func(lifecycle.Progress)
}

// serial serializes reports about images, because those of the lab and of the helpers are prepared concurrently.
func (s Show) serial() Show {
	if s.Image == nil {
		return s
	}
	var mu sync.Mutex
	show := s.Image
	s.Image = func(p engine.ImageProgress) {
		mu.Lock()
		defer mu.Unlock()
		show(p)
	}
	return s
}

// Up starts or updates the lab so that it matches the specification. The helpers are optional: if they are unavailable,
// the lab runs without them, and the result contains a warning. A project that is marked as closed (package egress)
// starts behind a fence, or not at all.
func (l *Launcher) Up(ctx context.Context, spec plan.Spec, options UpOptions, show Show) (lifecycle.Result, error) {
	if err := l.checkSharedMounts(ctx, spec.Project); err != nil {
		return lifecycle.Result{}, err
	}
	if !options.DryRun {
		release, err := l.supply.Hold(ctx) // keeps the images until the containers have been created from them
		if err != nil {
			return lifecycle.Result{}, err
		}
		defer release()
	}
	show = show.serial()
	result, err := l.carryOut(ctx, spec, options, show)
	if lost := (lostImage{}); errors.As(err, &lost) {
		result, err = l.carryOut(ctx, spec, options, show)
	}
	if err != nil || options.DryRun {
		return result, err
	}
	return l.configure(ctx, spec.Project.Name, result)
}

// configure tells the wire the current addresses of the nodes. A failure is only a warning.
func (l *Launcher) configure(ctx context.Context, project string, result lifecycle.Result) (lifecycle.Result, error) {
	if l.cluster != nil {
		if err := l.cluster.Links(project).Renew(ctx); err != nil {
			return result, err
		}
	}
	err := helper.Configure(ctx, l.engine, project)
	if cause := diagnosis.RemappedUsers; errors.Is(err, cause) {
		result.Warnings = append(result.Warnings, cause.Text+"\n"+cause.Advice)
	}
	if err != nil && !errors.Is(err, helper.ErrAbsent) {
		if ctx.Err() != nil {
			return result, err
		}
		result.Warnings = append(result.Warnings, fmt.Sprintf("the wire does not know the addresses of the lab's nodes, so links are neither measured nor broken: %v", err))
	}
	return result, nil
}

// Restart restarts containers of a project without changing them, and then tells the wire their new addresses.
func (l *Launcher) Restart(ctx context.Context, project string, options lifecycle.RestartOptions, show Show) (lifecycle.Result, error) {
	result, err := l.life.Restart(ctx, project, options, show.Step)
	if err != nil || options.DryRun {
		return result, err
	}
	return l.configure(ctx, project, result)
}

// HoldSteady is lifecycle.Lifecycle.HoldSteady.
func (l *Launcher) HoldSteady(ctx context.Context, project string, show func(lifecycle.Progress)) (func(), error) {
	return l.life.HoldSteady(ctx, project, show)
}

// lostImage reports whether the error is about an image that was removed after it had been provided, from another
// machine or with the engine's own tools.
type lostImage struct{ error }

func (e lostImage) Unwrap() error { return e.error }

// carryOut provides the images and applies the changes.
func (l *Launcher) carryOut(ctx context.Context, spec plan.Spec, options UpOptions, show Show) (lifecycle.Result, error) {
	spec, warning, err := l.prepare(ctx, spec, options, show)
	if err != nil {
		return lifecycle.Result{}, err
	}
	apply := l.apply
	if isClosed(spec.Project) {
		apply = l.applyClosed
	}
	result, err := apply(ctx, spec, options, show)
	if errors.Is(err, engine.ErrNotFound) {
		for _, id := range spec.ImageIDs {
			if _, gone := l.supply.ID(ctx, id); errors.Is(gone, engine.ErrNotFound) {
				err = lostImage{err}
			}
		}
	}
	if warning != nil {
		text := strings.TrimSpace(warning.Error() + "\n" + hint.Of(warning))
		result.Warnings = append([]string{text}, result.Warnings...)
	}
	return result, err
}

// apply changes the containers of a prepared specification.
func (l *Launcher) apply(ctx context.Context, spec plan.Spec, options UpOptions, show Show) (lifecycle.Result, error) {
	if options.Scale != nil {
		return l.life.Scale(ctx, spec, options.Scale, options.UpOptions, show.Step)
	}
	return l.life.Up(ctx, spec, options.UpOptions, show.Step)
}

// prepare provides all images and adds the helpers to the specification. A dry run only checks which images exist.
func (l *Launcher) prepare(ctx context.Context, spec plan.Spec, options UpOptions, show Show) (_ plan.Spec, warning, err error) {
	project := *spec.Project
	project.Services = maps.Clone(project.Services)
	spec.Project = &project
	if spec.Pods = l.cluster != nil; spec.Pods {
		inlineTmpfs(spec.Project)
		for name, service := range project.Services { // a cluster builds nothing, and pulls the user's names
			project.Services[name] = extension.WithOwnTag(service, "")
		}
	}
	if err := l.supply.AvoidForeign(ctx, spec.Project); err != nil {
		return spec, nil, err
	}
	requests := supply.Requests(spec.Project) // names the images that have no name yet
	node := []supply.Request{{Ref: images.Prefix + images.Node}}
	var own map[string]string
	switch {
	case options.DryRun:
		spec.ImageIDs = l.present(ctx, requests)
		own = l.present(ctx, node)
	default:
		if options.Helpers != nil || isConfined(spec.Project) {
			warning = l.cannotConfine(ctx)
		}
		if warning != nil && isConfined(spec.Project) {
			return spec, nil, warning
		}
		group, ensuring := errgroup.WithContext(ctx)
		group.Go(func() (err error) {
			spec.ImageIDs, err = l.supply.Ensure(ensuring, requests, show.Image)
			return err
		})
		if options.Helpers != nil && warning == nil {
			group.Go(func() error {
				own, warning = l.supply.Ensure(ensuring, node, show.Image)
				return nil
			})
		}
		if err := group.Wait(); err != nil {
			return spec, nil, err
		}
	}
	if ctx.Err() != nil {
		return spec, nil, ctx.Err()
	}
	spec.ImageNames = l.names(slices.Concat(requests, node))
	if warning != nil {
		return spec, fmt.Errorf("the lab runs without ddsctl's helpers (no link faults, no traffic): %w", warning), nil
	}
	if options.Helpers == nil {
		return spec, nil, nil
	}
	spec.ImageIDs = maps.Clone(spec.ImageIDs)
	maps.Copy(spec.ImageIDs, own)
	helpers, err := l.spread(ctx, *options.Helpers)
	if err != nil {
		return spec, nil, err
	}
	spec, err = helper.Add(spec, helpers)
	return spec, nil, err
}

// present returns the existing images by their requested names.
func (l *Launcher) present(ctx context.Context, requests []supply.Request) map[string]string {
	ids := map[string]string{}
	for _, r := range requests {
		ref, err := l.supply.Reference(r.Ref)
		if err != nil {
			continue
		}
		if id, err := l.supply.ID(ctx, ref); err == nil {
			ids[r.Ref] = id
		}
	}
	return ids
}

// names maps requested image names to the names from which containers are created, if these are different. Images
// without a name were not provided.
func (l *Launcher) names(requests []supply.Request) map[string]string {
	names := map[string]string{}
	for _, r := range requests {
		if ref, err := l.supply.Reference(r.Ref); err == nil && ref != r.Ref {
			names[r.Ref] = ref
		}
	}
	return names
}

// Down removes everything that ddsctl created for a project, and then the replaced images that are no longer used. If
// an image cannot be removed, or a connection of an attached project must be reset, it returns a warning.
func (l *Launcher) Down(ctx context.Context, project string, options lifecycle.DownOptions, show Show) (lifecycle.Result, error) {
	var resets []string
	if !options.DryRun && l.cluster == nil {
		resets = l.drain(ctx, project, show)
	}
	result, err := l.downWithFence(ctx, project, options, show)
	result.Warnings = append(resets, result.Warnings...)
	if err == nil && !options.DryRun && l.cluster != nil {
		return result, l.cluster.Sweep(ctx, project)
	}
	if err != nil || options.DryRun || !result.Changed() {
		return result, err
	}
	if _, err := l.supply.Prune(ctx); err != nil && !errors.Is(err, supply.ErrBusy) && ctx.Err() == nil {
		result.Warnings = append(result.Warnings, fmt.Sprintf("unused images could not be removed: %v", err))
	}
	return result, nil
}

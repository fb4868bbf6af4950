// Package lifecycle starts, changes and removes projects. It gets the steps from runtime/plan and executes them in the
// engine, in dependency order and in parallel, and waits for readiness with runtime/ready.
//
//	l := lifecycle.New(client, lifecycle.Options{Address: client.Address()})
//	result, err := l.Up(ctx, lifecycle.Spec{Lab: "sharded-redis", Project: project}, lifecycle.UpOptions{}, show)
//	fmt.Println(result.Summary()) // "created 4 containers and 1 network", or "nothing to change"
//
// Apart from the engine's labels, no state is stored. If a command is interrupted at any moment, the next Up completes
// its work, and Down removes it.
package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/owner"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// Engine contains the engine's methods that this package needs, in addition to those for readiness.
type Engine interface {
	ready.Engine
	State(ctx context.Context, project string) (engine.State, error)
	Claims(ctx context.Context, names engine.Names) ([]engine.Claim, error)
	Storage
	Containers
}

// Storage creates and removes networks and volumes.
type Storage interface {
	CreateNetwork(ctx context.Context, spec engine.NetworkSpec) (engine.Network, error)
	RemoveNetwork(ctx context.Context, id string) error
	CreateVolume(ctx context.Context, spec engine.VolumeSpec) (engine.Volume, error)
	RemoveVolume(ctx context.Context, name string) error
}

// Containers creates, runs and removes containers.
type Containers interface {
	CreateContainer(ctx context.Context, spec engine.ContainerSpec) (string, error)
	StartContainer(ctx context.Context, id string) error
	StopContainer(ctx context.Context, id string, grace *time.Duration) error
	UnpauseContainer(ctx context.Context, id string) error
	RemoveContainer(ctx context.Context, id string) error
}

// Spec is what the user requested. The contents of configs and secrets that are files are read from disk unless
// Spec.Contents contains them.
type Spec = plan.Spec

// Options configure a Lifecycle. The zero value works with a local engine.
type Options struct {
	// Address is the address of the engine. It is part of the lock's name. If it is a local socket on Linux, this
	// machine can connect to containers directly.
	Address string
	// Dialer connects to containers for probes if this machine cannot reach them directly.
	Dialer ready.Dialer
	// Workers is the maximum number of concurrent changes in the engine. 0 means twice the number of CPUs, at least 4.
	// For Down, the default depends on the engine.
	Workers int
	// LockDir is the folder for locks. "" means lock.Dir().
	LockDir string
	Clock   ready.Clock  // nil means the system clock
	Logger  *slog.Logger // nil discards
}

// isLocal reports whether the engine is reached through a socket of this machine.
func (o Options) isLocal() bool {
	return o.Address == "" || strings.HasPrefix(o.Address, "unix://") || strings.HasPrefix(o.Address, "npipe://")
}

// Lifecycle executes plans in one engine. It is safe for concurrent use; calls for the same project wait for each
// other.
type Lifecycle struct {
	engine  Engine
	options Options
	waiter  *ready.Waiter
}

// New returns a Lifecycle.
func New(e Engine, options Options) *Lifecycle {
	if options.Clock == nil {
		options.Clock = ready.SystemClock{}
	}
	if options.Logger == nil {
		options.Logger = slog.New(slog.DiscardHandler)
	}
	if options.Dialer == nil && options.isLocal() && runtime.GOOS == "linux" {
		options.Dialer = &net.Dialer{}
	}
	return &Lifecycle{engine: e, options: options,
		waiter: ready.New(e, ready.Options{Dialer: options.Dialer, Clock: options.Clock})}
}

// UpOptions configure Up. The zero value applies the whole specification and waits until the project is ready.
type UpOptions struct {
	ForceRecreate bool
	Services      []string // only these and their dependencies
	NoDeps        bool     // without their dependencies
	KeepOrphans   bool
	NoWait        bool // return after starting everything that does not have to wait for something else
	DryRun        bool // return the plan without changing anything
	// Beside means that ddsctl did not create the project: the specification is added to it, and nothing that exists is
	// changed.
	Beside bool
	// KeepNodes starts the existing nodes as they are, even if the specification differs from them in their services,
	// number or configuration. Only helpers are updated, and only missing dependencies are created.
	KeepNodes bool
	// FillVolume, if set, gets each new volume before a container uses it.
	FillVolume func(context.Context, engine.Volume) error
	// BeforeSteps, if set, sees each plan before its first step runs.
	BeforeSteps func(context.Context, plan.Plan)

	keepConfiguration bool // existing nodes are not recreated because their configuration differs
}

// Up creates, changes and starts what is needed so that the project matches the specification. Running it again changes
// nothing. After a failure, running containers keep running, so that they can be inspected, and the next Up continues
// from there.
func (l *Lifecycle) Up(ctx context.Context, spec Spec, options UpOptions, progress func(Progress)) (Result, error) {
	begin := l.options.Clock.Now()
	spec, err := withFiles(spec)
	if err != nil {
		return Result{}, err
	}
	if spec, err = l.withImageVolumes(ctx, spec); err != nil {
		return Result{}, err
	}
	desired, err := plan.Want(spec)
	if err != nil {
		return Result{}, err
	}
	report := newReporter(progress, l.options)
	if !options.DryRun {
		held, err := l.lock(ctx, desired.Project, report)
		if err != nil {
			return Result{}, err
		}
		defer l.release(ctx, held)
		if err := l.quiet(ctx, desired.Project, held); err != nil {
			return Result{}, err
		}
	}
	var warnings []string
	for again := lostTries; ; again-- {
		p, actual, err := l.plan(ctx, spec.Project, desired, options)
		if err != nil {
			return Result{}, err
		}
		points := mountPoints{l: l, desired: desired, plan: p, dryRun: options.DryRun}
		if err := points.check(ctx); err != nil {
			return Result{}, err
		}
		result := Result{Project: desired.Project, Plan: p, Outcomes: p.Outcomes}
		if options.DryRun {
			result.Outcomes = slices.Concat(p.Outcomes, deletedWithContainers(p))
			return result, nil
		}
		if options.BeforeSteps != nil {
			options.BeforeSteps(ctx, p)
		}
		run := newRun(l, p, report)
		run.secrets = spec.Filter()
		run.noWait, run.fillVolume = options.NoWait, options.FillVolume
		run.labels = userdata.Labels(spec.Project)
		if !spec.Pods { // a cluster has its own accounts
			run.owner = owner.Current().Heir(actual)
		}
		run.mayCrash = func(name string) bool { return extension.Has(spec.Project.Services[name], extension.MayCrash) }
		if len(p.Steps) > 0 && len(options.Services) == 0 && !options.Beside {
			run.others = unprobed(desired, actual, p)
		}
		err = run.all(ctx)
		warnings = slices.Concat(warnings, run.warnings, run.unmountedVolumes())
		if errors.Is(err, engine.ErrLost) && again > 0 {
			lost, removeErr := l.removeLost(ctx, run)
			if removeErr == nil {
				warnings = append(warnings, lost...)
				continue
			}
			err = errors.Join(err, removeErr)
		}
		result.Warnings, result.Duration = slices.Concat(p.Warnings, warnings), l.options.Clock.Now().Sub(begin)
		if err != nil {
			result.Outcomes = nil
		}
		return result, err
	}
}

// lostTries is how often Up starts over because the engine cannot start existing containers. Each time, the affected
// containers are replaced. After a failure, other containers may not have been tried yet.
const lostTries = 5

// removeLost removes containers that the engine cannot start again, so that the next plan creates new ones. Their
// volumes are kept.
func (l *Lifecycle) removeLost(ctx context.Context, r *run) (warnings []string, err error) {
	for _, step := range r.lost {
		id, err := r.id(step.Object, step.ID)
		if err != nil {
			return nil, err
		}
		if err := l.remove(ctx, id, step); err != nil {
			return nil, ofService(step, err)
		}
		for _, name := range step.Keeps {
			warnings = append(warnings, unmounted(step, name))
		}
		warnings = append(warnings, fmt.Sprintf("service %q: the engine could not restart container %s, so it was recreated", step.Service, step.Object))
	}
	return warnings, nil
}

// Apply is like Up, but its Result only contains what changed.
func (l *Lifecycle) Apply(ctx context.Context, spec Spec, options UpOptions, progress func(Progress)) (Result, error) {
	result, err := l.Up(ctx, spec, options, progress)
	result.Outcomes = slices.DeleteFunc(slices.Clone(result.Outcomes), func(o plan.Outcome) bool { return o.Change == plan.Unchanged })
	return result, err
}

// plan queries the engine for the project's state and for the owners of the names, concurrently, and then makes the
// plan. It also returns that state.
func (l *Lifecycle) plan(
	ctx context.Context, project *types.Project, desired plan.Desired, options UpOptions,
) (plan.Plan, engine.State, error) {
	var actual engine.State
	var claims []engine.Claim
	group, asking := errgroup.WithContext(ctx)
	group.Go(func() (err error) {
		actual, err = l.ownState(asking, desired.Project)
		return err
	})
	if names := desired.Names(); !names.Empty() {
		group.Go(func() (err error) {
			claims, err = l.engine.Claims(asking, names)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return plan.Plan{}, actual, err
	}
	if err := desired.CheckExternal(claims); err != nil {
		return plan.Plan{}, actual, err
	}

	compared := actual
	if options.KeepNodes || options.keepConfiguration {
		compared = asUpToDate(actual, desired)
	}
	if options.KeepNodes {
		desired, options.Services = atActualScale(desired, actual)
		options.KeepOrphans = true
	}

	var outdated map[string]string
	var err error
	if len(options.Services) == 0 { // Scale and KeepNodes leave existing containers alone
		if outdated, err = l.outdated(ctx, project, actual); err != nil {
			return plan.Plan{}, actual, err
		}
	}

	p, err := plan.Make(desired, compared, plan.Options{ForceRecreate: options.ForceRecreate,
		Services: options.Services, NoDeps: options.NoDeps, KeepOrphans: options.KeepOrphans, Beside: options.Beside,
		Claims: claims, Outdated: outdated})
	return p, actual, err
}

// ownState returns the state of a project, or an error if it belongs to another user.
func (l *Lifecycle) ownState(ctx context.Context, project string) (engine.State, error) {
	state, err := l.engine.State(ctx, project)
	if err != nil {
		return state, err
	}
	return state, owner.Current().Check(project, state)
}

func (l *Lifecycle) lock(ctx context.Context, project string, report *reporter) (*lock.Lock, error) {
	return lock.Acquire(ctx, l.options.LockDir, l.key(project), report.waiting(project))
}

// HoldSteady waits until no process is changing a project, and makes later changes wait until release is called.
// Several processes can hold a project at once.
func (l *Lifecycle) HoldSteady(ctx context.Context, project string, show func(Progress)) (release func(), err error) {
	held, err := lock.Share(ctx, l.options.LockDir, l.key(project), newReporter(show, l.options).waiting(project))
	if err != nil {
		return nil, err
	}
	return func() { _ = held.Release() }, nil // at the latest, it is released when the process ends
}

// key returns the name of a project's lock.
func (l *Lifecycle) key(project string) string { return l.options.Address + " " + project }

// Under reports whether another process of this user is changing the project, and if not, whether the last one was
// killed or interrupted.
func (l *Lifecycle) Under(project string) (change, interrupted bool, err error) {
	return lock.Look(l.options.LockDir, l.key(project))
}

// Limits for waiting until the engine has finished requests of a process that no longer exists. An engine completes
// requests even if nothing waits for them, so their results can appear late.
const (
	quietFor   = 750 * time.Millisecond // how long nothing must have changed
	quietPause = 50 * time.Millisecond
	quietTries = 200
)

// quiet waits until the project no longer changes by itself, if the lock's last holder died before its operations had
// finished.
func (l *Lifecycle) quiet(ctx context.Context, project string, held *lock.Lock) error {
	if !held.Inherited() {
		return nil
	}
	last, same := "", time.Duration(0)
	for range quietTries {
		state, err := l.engine.State(ctx, project)
		if err != nil {
			return err
		}
		now := fingerprint(state)
		if now != last {
			last, same = now, 0
		}
		if same >= quietFor {
			return nil
		}
		if err := l.pause(ctx, quietPause); err != nil {
			return err
		}
		same += quietPause
	}
	l.options.Logger.Warn("the project keeps changing; continuing anyway", "project", project)
	return nil
}

func fingerprint(state engine.State) string {
	var b strings.Builder
	for _, c := range state.Containers {
		fmt.Fprintf(&b, "%s %s %d\n", c.ID, c.Phase, len(c.Addresses))
	}
	for _, n := range state.Networks {
		fmt.Fprintln(&b, n.ID)
	}
	for _, v := range state.Volumes {
		fmt.Fprintln(&b, v.Name)
	}
	return b.String()
}

// release unlocks the project. After an interruption, it lets the next holder know about it.
func (l *Lifecycle) release(ctx context.Context, held *lock.Lock) {
	give := held.Release
	if ctx.Err() != nil {
		give = held.Abandon
	}
	if err := give(); err != nil {
		l.options.Logger.Warn("the lock's file stays behind", "error", err)
	}
}

// withFiles reads the configs and secrets that services use, and that are files.
func withFiles(spec Spec) (Spec, error) {
	if spec.Project == nil {
		return spec, nil
	}
	contents := maps.Clone(spec.Contents)
	if contents == nil {
		contents = map[string][]byte{}
	}
	read := func(key string, object types.FileObjectConfig) error {
		if _, ok := contents[key]; ok || object.File == "" {
			return nil
		}
		content, err := os.ReadFile(paths.Resolve(spec.Project.WorkingDir, object.File))
		if err != nil {
			return fmt.Errorf("%s: %w", key, err)
		}
		contents[key] = content
		return nil
	}
	for _, service := range spec.Project.Services {
		for _, ref := range service.Configs {
			if err := read(plan.ConfigKey(ref.Source), types.FileObjectConfig(spec.Project.Configs[ref.Source])); err != nil {
				return spec, err
			}
		}
		for _, ref := range service.Secrets {
			if err := read(plan.SecretKey(ref.Source), types.FileObjectConfig(spec.Project.Secrets[ref.Source])); err != nil {
				return spec, err
			}
		}
	}
	spec.Contents = contents
	return spec, nil
}

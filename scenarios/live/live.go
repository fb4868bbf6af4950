// Package live provides a handle on a running lab: its state (Snapshots), faults and traffic, and access to its nodes
// (commands, logs). The dashboard, scenarios and exercises use only this package.
//
//	lab, err := live.Open(ctx, engine, "sharded-redis", live.Options{})
//	defer lab.Close()
//	for snapshot, err := range lab.Snapshots(ctx) { ... }
//	faults, err := lab.Inject(ctx, fault.Spec{Kind: "kill", Targets: []string{"redis-2"}, For: 10 * time.Second})
//	err = lab.Heal(ctx, faults[0].ID)
package live

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/attached"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// Engine is the part of a container engine that a handle uses.
type Engine interface {
	collect.Engine
	fault.Engine
	launch.Engine
	attached.Engine
	// Projects returns everything that ddsctl created in the engine, by project.
	Projects(ctx context.Context) (map[string]engine.State, error)
}

// Options configure a handle. The zero value works.
type Options struct {
	// Address is the address of the engine. It is part of the names of locks.
	Address string
	// LockDir is the folder for locks. Default: lock.Dir().
	LockDir string
	// Keep makes sure that a temporary fault on nodes is healed in time, even if this process is killed. If Keep is
	// nil, the next process that opens the lab heals it.
	Keep func(ctx context.Context, project string, expires time.Time) error
	// Follow starts a process that calls Lab.Keep after a fault was injected, so that the fault follows its nodes when
	// their addresses change, and ends if they are revived. If it is nil, the next command for the lab does that.
	Follow func(ctx context.Context, project string) error
	// Brief means that the handle only makes a few quick calls, and takes no Snapshots. It then opens faster.
	Brief bool
	// Interval is the time between Snapshots. Default: collect.DefaultInterval.
	Interval time.Duration
	// Definition reads the lab's definition for a state of the engine. Default: read it from the place in the engine's
	// labels.
	Definition func(ctx context.Context, project string, state engine.State) (*labs.Lab, error)
}

// Lab is a handle on a running lab. It is safe for concurrent use. Call Close to close its connections.
type Lab struct {
	// Project is the name of the running project, and Slug the name of the lab.
	Project, Slug string
	// Definition contains the lab's files. It is nil if they can no longer be read, and DefinitionError is the reason.
	Definition      *labs.Lab
	DefinitionError error
	// Moved has the subnets that the lab has in place of its original's, if it is a private copy.
	Moved sandbox.Moved

	attached   bool  // ddsctl did not start it
	unreadable error // why its files cannot be read, or only in part

	engine  Engine
	options Options
	faults  *fault.Injector
	links   fault.Links     // set if the engine breaks links itself; if it is nil, the lab's wire does
	life    context.Context // of the connections, which outlive the calls that open them
	end     context.CancelFunc

	secrets     knownSecrets
	reservation reservation

	mu      sync.Mutex
	helpers map[string]*control.Client // by kind
}

// Open returns a handle on a running lab. project may be "" if exactly one lab is running. Open first heals expired
// faults.
func Open(ctx context.Context, e Engine, project string, options Options) (*Lab, error) {
	projects, err := e.Projects(ctx)
	if err != nil {
		return nil, err
	}
	if project == "" {
		if project, err = only(projects); err != nil {
			return nil, err
		}
	}
	state, ok := projects[project]
	if !ok {
		return nil, hint.Wrap(fmt.Errorf("lab %q is not running: %w", project, engine.ErrNotFound), "running: %s; to start it: ddsctl lab up %s", words(projects), project)
	}
	l := &Lab{Project: project, Slug: origin.Of(state).Slug, engine: e, options: options, helpers: map[string]*control.Client{}}
	l.life, l.end = context.WithCancel(context.WithoutCancel(ctx))
	l.attached = origin.Of(state).Attached
	l.Moved = sandbox.Sandbox(origin.Of(state).Asked.Sandbox).Moved()
	l.connectEarly(state)
	if options.Definition == nil {
		l.options.Definition = func(ctx context.Context, project string, state engine.State) (*labs.Lab, error) {
			from := origin.Of(state)
			if from.Attached {
				return attached.Open(ctx, e, project, state, nil)
			}
			return from.Open(ctx, project, nil)
		}
	}
	if l.Definition, l.DefinitionError = l.options.Definition(ctx, project, state); l.DefinitionError != nil {
		l.Definition = nil
	}
	l.unreadable = l.DefinitionError
	if l.Definition != nil {
		l.unreadable = attached.Unreadable(l.Definition, state)
	}
	faultOptions := fault.Options{Project: project, Lock: l.lockFaults, Moved: l.configure}
	if options.Keep != nil {
		faultOptions.Keep = func(ctx context.Context, expires time.Time) error {
			return l.unlessKept(func() error { return options.Keep(ctx, project, expires) })
		}
	}
	if options.Follow != nil {
		faultOptions.Follow = func(ctx context.Context) error {
			return l.unlessKept(func() error { return options.Follow(ctx, project) })
		}
	}
	var wires fault.Wire = journal{l}
	if linked, ok := e.(fault.Linked); ok && !usesWire(ctx, linked.Links(project), state) {
		l.links, faultOptions.KeepLinks = linked.Links(project), true
		wires = l.links
	}
	l.faults = fault.New(e, wires, faultOptions)
	if _, err := helper.Find(state, engine.HelperWire); err == nil || l.links != nil {
		healing, cancel := context.WithTimeout(ctx, healTimeout)
		defer cancel()
		// Containers may have been restarted or recreated by other tools since the wire was last told their addresses.
		if err := l.configureIn(healing, state); err != nil && ctx.Err() != nil {
			return nil, errors.Join(err, l.Close())
		} // otherwise the next command that measures or breaks a link reports it
		if _, _, err := l.faults.HealOverdue(healing); err != nil && ctx.Err() != nil {
			return nil, errors.Join(err, l.Close())
		} // otherwise, the list of faults shows which are active, and why
	}
	return l, nil
}

// usesWire reports whether a lab in a cluster has a wire that was started. Faults from before that time must be healed first.
func usesWire(ctx context.Context, links fault.Links, state engine.State) bool {
	if wire, _ := helper.Find(state, engine.HelperWire); wire.ID == "" || wire.Phase == engine.PhaseCreated {
		return false
	}
	earlier, _ := links.Records(ctx)
	return len(earlier) == 0
}

// healTimeout limits how long opening a lab waits for its wire helper, which may be paused.
const healTimeout = 10 * time.Second

func only(projects map[string]engine.State) (string, error) {
	switch len(projects) {
	case 0:
		return "", hint.Wrap(fmt.Errorf("no lab is running"), "start one: ddsctl lab up sharded-redis")
	case 1:
		for name := range projects {
			return name, nil
		}
	}
	return "", hint.Wrap(fmt.Errorf("several labs are running: %s", words(projects)), "give the name of the one that you mean")
}

func words(projects map[string]engine.State) string {
	if len(projects) == 0 {
		return "none"
	}
	return strings.Join(slices.Sorted(maps.Keys(projects)), ", ")
}

// configure applies the faults on links to the current nodes, and tells the wire their addresses.
func (l *Lab) configure(ctx context.Context) error {
	state, err := l.engine.State(ctx, l.Project)
	if err != nil {
		return err
	}
	return l.configureIn(ctx, state)
}

// configureIn is like configure, for callers that have just read the project's state.
func (l *Lab) configureIn(ctx context.Context, state engine.State) error {
	if l.links != nil {
		return l.links.Renew(ctx)
	}
	read := func() (wire.Topology, error) {
		now, err := l.engine.State(ctx, l.Project)
		return helper.Topology(l.Project, now), err
	}
	return tellUntilCurrent(helper.Topology(l.Project, state), read, func(t wire.Topology) error {
		return journal{l}.safely(ctx, func(c *wire.Client) error { return c.Configure(ctx, t) })
	})
}

func (l *Lab) lockFaults(ctx context.Context) (func(), error) {
	held, err := lock.Acquire(ctx, l.options.LockDir, l.options.Address+" "+l.Project+" faults", nil)
	if err != nil {
		return nil, err
	}
	return func() { _ = held.Release() }, nil
}

// Close closes the handle's connections, and ends its reservation. Changes to the lab remain.
func (l *Lab) Close() error {
	l.reservation.mu.Lock()
	l.reservation.end()
	l.reservation.mu.Unlock()

	l.end()
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, client := range l.helpers {
		_ = client.Close()
	}
	clear(l.helpers)
	return nil
}

// helper returns the connection to a helper. It opens a new one if necessary.
func (l *Lab) helper(ctx context.Context, kind string) (*control.Client, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if client := l.helpers[kind]; client != nil {
		if client.Err() == nil {
			return client, nil
		}
		_ = client.Close()
		delete(l.helpers, kind)
	}
	if l.life.Err() != nil {
		return nil, fmt.Errorf("the handle on %s is closed", l.Project)
	}
	state, err := l.engine.State(ctx, l.Project)
	if err != nil {
		return nil, err
	}
	client, err := l.dial(state, kind)
	if err != nil {
		return nil, err
	}
	l.helpers[kind] = client
	return client, nil
}

func (l *Lab) dial(state engine.State, kind string) (*control.Client, error) {
	if l.options.Brief {
		return helper.DialBriefly(l.life, l.engine, state, l.Project, kind)
	}
	return helper.DialIn(l.life, l.engine, state, l.Project, kind)
}

// connectEarly opens the connection to the wire, which gets ready while Open reads the lab's files. After a failure,
// the first call tries again and reports the error.
func (l *Lab) connectEarly(state engine.State) {
	if _, err := helper.Find(state, engine.HelperWire); err != nil {
		return
	}
	if client, err := l.dial(state, engine.HelperWire); err == nil {
		l.helpers[engine.HelperWire] = client
	}
}

// Snapshots yields the state of the lab at every interval, until the caller leaves the loop or ctx ends. Each call
// reads the lab independently.
func (l *Lab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return l.watch(ctx, l.watching())
}

// PromptSnapshots is like Snapshots, for a person who waits: see collect.Options.Prompt.
func (l *Lab) PromptSnapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return l.watch(ctx, l.promptly(l.watching()))
}

// Tap is like Snapshots, but the Snapshots also contain the single requests that tap selects.
func (l *Lab) Tap(ctx context.Context, tap telemetry.Tap) iter.Seq2[telemetry.Snapshot, error] {
	options := l.watching()
	options.Tap = &tap
	return l.watch(ctx, options)
}

// TapWithViews is like Tap, but also measures what the lab's views need. That can include commands in its nodes.
func (l *Lab) TapWithViews(ctx context.Context, tap telemetry.Tap) iter.Seq2[telemetry.Snapshot, error] {
	return l.watch(ctx, l.watchingViews(tap))
}

// PromptTapWithViews is like TapWithViews, for a person who waits: see collect.Options.Prompt.
func (l *Lab) PromptTapWithViews(ctx context.Context, tap telemetry.Tap) iter.Seq2[telemetry.Snapshot, error] {
	return l.watch(ctx, l.promptly(l.watchingViews(tap)))
}

// promptly also lends the handle's connection to the wire, because another one would start a process.
func (l *Lab) promptly(options collect.Options) collect.Options {
	options.Prompt = true
	options.Wire = func(ctx context.Context) (*control.Client, error) { return l.helper(ctx, engine.HelperWire) }
	return options
}

func (l *Lab) watchingViews(tap telemetry.Tap) collect.Options {
	options := l.watching()
	options.Tap = &tap
	for _, view := range l.Views() {
		options.About.Series = true
		if c := view.Command; c != nil {
			printer := collect.Printer{Node: c.Node, Command: c.Run, Every: c.Every.Std()}
			options.Printers = append(options.Printers, printer)
		}
	}
	return options
}

// SetInterval changes the time between Snapshots for later calls of Snapshots.
func (l *Lab) SetInterval(d time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.options.Interval = d
}

// Inject injects a fault. When it returns, the fault is active. If it returns an error, no part of the fault is.
func (l *Lab) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	return l.faults.Inject(ctx, unmasked(spec))
}

// Faults returns the active faults, oldest first, and whether they have an effect.
func (l *Lab) Faults(ctx context.Context) ([]telemetry.Fault, error) { return l.faults.List(ctx) }

// Heal heals the faults with these IDs. Faults that are no longer active cause no error.
func (l *Lab) Heal(ctx context.Context, ids ...string) error {
	_, err := l.faults.Heal(ctx, ids...)
	return err
}

// HealAll heals every fault.
func (l *Lab) HealAll(ctx context.Context) error {
	_, err := l.faults.HealAll(ctx)
	return err
}

// Injector returns the injector of the lab, which gives more control over faults.
func (l *Lab) Injector() *fault.Injector { return l.faults }

// Wire returns a connection to the lab's wire helper.
func (l *Lab) Wire(ctx context.Context) (*wire.Client, error) {
	client, err := l.helper(ctx, engine.HelperWire)
	if err != nil {
		return nil, err
	}
	return wire.NewClient(client), nil
}

// Client returns a connection to the lab's traffic client.
func (l *Lab) Client(ctx context.Context) (*control.Client, error) {
	return l.helper(ctx, engine.HelperClient)
}

// State returns the engine's current state of the lab.
func (l *Lab) State(ctx context.Context) (engine.State, error) { return l.engine.State(ctx, l.Project) }

// Node returns a node by its name, or by the name of its service if that has exactly one node.
func (l *Lab) Node(ctx context.Context, name string) (engine.Container, error) {
	state, err := l.engine.State(ctx, l.Project)
	if err != nil {
		return engine.Container{}, err
	}
	names := engine.NodeNames(state.Containers)
	for _, c := range state.Containers {
		if names[c.ID] == name {
			return c, nil
		}
	}
	return engine.Container{}, hint.Wrap(fmt.Errorf("%s has no node %q: %w", l.Project, name, engine.ErrNotFound),
		"there are %s", strings.Join(slices.Sorted(maps.Values(names)), ", "))
}

// Exec runs a command in a node and returns its exit code. Its output is not filtered.
func (l *Lab) Exec(ctx context.Context, node string, spec engine.ExecSpec) (int, error) {
	c, err := l.Node(ctx, node)
	if err != nil {
		return 0, err
	}
	return l.engine.Exec(ctx, c.ID, spec)
}

// Run is like Exec for commands that only write. If user is "", the command runs as the container's user. Both output
// streams go to output, without secrets, unless output is a check.SelfFiltering.
func (l *Lab) Run(ctx context.Context, node string, command []string, user string, output io.Writer) (int, error) {
	secrets := l.Secrets(ctx)
	output, done := check.Filtered(output, secrets)
	defer done()

	code, err := l.Exec(ctx, node, engine.ExecSpec{Command: command, User: user, Stdout: output, Stderr: output})
	return code, secrets.Error(err)
}

// Logs is like PrivateLogs, but refuses a lab that reports may not quote.
func (l *Lab) Logs(ctx context.Context, node string, spec engine.LogSpec, stdout, stderr io.Writer) error {
	if !l.filter().Quotes() {
		return fmt.Errorf("read the log of %s %s", node, redact.Withheld)
	}
	return l.PrivateLogs(ctx, node, spec, stdout, stderr)
}

// PrivateLogs copies a node's log to two writers, without secrets. Only a terminal may show it.
func (l *Lab) PrivateLogs(ctx context.Context, node string, spec engine.LogSpec, stdout, stderr io.Writer) error {
	c, err := l.Node(ctx, node)
	if err != nil {
		return err
	}

	secrets := l.Secrets(ctx)
	outLines, errLines := redact.NewWriter(stdout, secrets.Values), redact.NewWriter(stderr, secrets.Values)
	err = l.engine.Logs(ctx, c.ID, spec, outLines, errLines)
	return errors.Join(err, outLines.Close(), errLines.Close())
}

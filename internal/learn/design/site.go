package design

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

const (
	keptLines     = 30  // of each node's output
	keptLength    = 320 // of a line; nginx names the address that has failed only after 200 characters
	keptSnapshots = 2 * time.Minute
	loadSamples   = 6 // Snapshots
	loadTimeout   = 10 * time.Second
)

// site is where designs run, one at a time.
type site interface {
	exercise.Lab
	// start replaces the running design.
	start(ctx context.Context, d design) error
	// starved reports whether the machine is too busy to judge a start that has just timed out.
	starved(ctx context.Context) bool
	// address returns the IP address of a running node, or "none".
	address(ctx context.Context, node string) (string, error)
	// runs reports whether a design has started, and is still there.
	runs(d design) bool
	// output returns the last lines that a node has printed since a time.
	output(ctx context.Context, node string, since time.Time) []string
}

// containers is the site in a container engine.
type containers struct {
	*live.Lab
	ws     *workspace.Workspace
	brief  *Brief
	engine workspace.Engine
	up     *workspace.Ensured
	seen   *observe.Buffer
	muted  *workspace.Workspace
	design design // the one that has started last
}

// withSession calls use with a session in the engine, and removes its lab afterwards.
func withSession(
	ctx context.Context, ws *workspace.Workspace, b *Brief, f workbench.Files, use func(*session) error,
) (err error) {
	if err := ws.RequireContainerEngine("design", "use Docker on this machine: --runtime docker"); err != nil {
		return err
	}
	c, name := &containers{ws: ws, brief: b}, b.Project.Name
	if c.engine, err = ws.Reach(ctx); err != nil {
		return err
	}
	c.muted = new(*ws)
	c.muted.Console = console.New(nil, io.Discard, io.Discard)
	held, err := lock.Try(lock.Dir(), c.engine.Address()+" "+name+" design")
	if err != nil {
		return err
	}
	if held == nil {
		return hint.Wrap(fmt.Errorf("another `ddsctl design` is using %s", name), "stop it, or wait until it has ended")
	}
	defer func() { err = errors.Join(c.stop(ctx), held.Release(), err) }()
	s, err := newSession(ctx, ws.Console, b, f, c)
	if err != nil {
		return err
	}
	return use(s)
}

// start begins with a new lab, so that no verdict depends on the data or the addresses of an earlier design.
func (c *containers) start(ctx context.Context, d design) (err error) {
	if err := c.stop(ctx); err != nil {
		return err
	}
	name := c.brief.Project.Name
	if left, err := c.ws.Lookup(ctx, name); err == nil && left.Name == name && left.Source == c.brief.Source {
		if _, err := c.muted.Down(ctx, name, lifecycle.DownOptions{}); err != nil { // of a command that was killed
			return err
		}
	}
	display := c.ws.Progress()
	request := workspace.Request{Ref: c.brief.ref, Adjust: d.addTo, Check: requireNew,
		OnImage: console.Steps(display).Image}
	request.NoClient = c.ws.Page == nil // it only sends the requests that the learner types
	request.Source.Name, request.NeedsDisposable = name, true
	request.Source.Trust = c.brief.Trusted
	c.up, err = c.muted.Ensure(ctx, request)
	display.Close()
	if err != nil {
		return err
	}
	c.up.Lab.Opened = c.up.Files
	c.ws.Adjusted.Put(name, c.up.Files)
	if c.Lab, err = c.ws.OpenLive(ctx, c.up.Lab); err != nil {
		return err
	}
	c.seen = observe.Watch(ctx, c.Lab, observe.Options{Keep: keptSnapshots})
	c.design = d
	return c.follow(ctx, name)
}

func (c *containers) starved(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, loadTimeout)
	defer cancel()
	running, err := c.ws.Find(ctx, c.brief.Project.Name)
	if err != nil {
		return ctx.Err() != nil
	}
	lab, err := c.ws.OpenLive(ctx, running)
	if err != nil {
		return ctx.Err() != nil
	}
	defer func() { _ = lab.Close() }() // it has only watched
	var seen []telemetry.Snapshot
	for s, err := range lab.Snapshots(ctx) {
		if err != nil || len(seen) == loadSamples {
			break
		}
		seen = append(seen, s)
	}
	return ctx.Err() != nil || hostload.ExcusesLateness(hostload.Of(seen))
}

func (c *containers) runs(d design) bool { return c.Lab != nil && reflect.DeepEqual(c.design, d) }

func requireNew(lab *labs.Lab, state engine.State) error {
	if len(state.Containers) == 0 {
		return nil
	}
	return hint.Wrap(fmt.Errorf("another lab is running as %s", lab.Project.Name),
		"remove it and its data with `ddsctl lab down %s`", lab.Project.Name)
}

// follow lets the dashboard draw a lab, or none.
func (c *containers) follow(ctx context.Context, project string) error {
	if c.ws.Page == nil {
		return nil
	}
	return c.ws.Page.Follow(ctx, project, "")
}

func (c *containers) stop(ctx context.Context) (err error) {
	if c.Lab != nil {
		c.seen.Close()
		err = errors.Join(c.follow(ctx, ""), c.Close())
	}
	if c.up != nil {
		err = errors.Join(err, c.up.Cleanup(ctx))
	}
	c.Lab, c.up = nil, nil
	return err
}

// Snapshots lets all checks share one stream.
func (c *containers) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return c.seen.Snapshots(ctx)
}

// HealAll also waits until the nodes that were down are ready, so that the next fault is the only one.
func (c *containers) HealAll(ctx context.Context) error {
	before, err := c.State(ctx)
	if err := errors.Join(err, c.Lab.HealAll(ctx)); err != nil {
		return err
	}
	// It has no Dialer, whose connections would be drawn as links of the design.
	waiter, probes := ready.New(c.engine, ready.Options{}), c.up.Files.Spec().Probes
	for _, n := range slices.DeleteFunc(before.Containers, engine.Container.Running) {
		target := ready.Target{ID: n.ID, Name: n.Name, Service: n.Service, Secrets: c.Secrets(ctx)}
		if err := waiter.Wait(ctx, target, probes[n.Service]); err != nil {
			return err
		}
	}
	return nil
}

func (c *containers) address(ctx context.Context, node string) (string, error) {
	n, err := c.Node(ctx, node)
	if all := n.AllAddresses(); len(all) > 0 {
		return all[0].String(), err
	}
	return "none", err
}

func (c *containers) output(ctx context.Context, node string, since time.Time) (lines []string) {
	if c.Lab == nil {
		return nil
	}
	var log strings.Builder
	_ = c.Logs(ctx, node, engine.LogSpec{Since: since, Tail: keptLines}, &log, &log) // it only explains a verdict
	for line := range strings.Lines(log.String()) {
		lines = append(lines, crashlog.CutLine(line, keptLength))
	}
	return lines
}

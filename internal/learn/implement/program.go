package implement

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"runtime"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

const (
	warmUpTimeout = 45 * time.Second
	resetTimeout  = 30 * time.Second
	exitLag       = 2 * time.Second
	killedCode    = 137
	crashLines    = 10                 // with the verdict and the task, they fit on a page of 24 rows
	sourceDir     = "/program/source/" // in the images of the languages
)

// failure is something that the learner's program has done wrong, in words for the learner. Any other error is one
// of the lab or the engine.
type failure string

func (f failure) Error() string { return string(f) }

// lateStart is the failure of a program that does not listen in time.
type lateStart struct{ failure }

func (l lateStart) Unwrap() error { return l.failure }

// explainedFailure is the failure of a program that cannot be built, or has exited.
type explainedFailure struct {
	failure
	cause  []string // the lines of the output that show why
	advice string
}

func (e explainedFailure) Unwrap() error { return e.failure }

func sleep(ctx context.Context, d time.Duration) { _ = stoppable.Sleep(ctx, d) }

func (r *containers) restart(ctx context.Context, build bool, starting func()) error {
	r.lab.stopRules()
	if r.original {
		if _, err := r.ensure(ctx, true); err != nil {
			return err
		}
		r.original, build = false, true
	}
	ownImage := r.folder.Language.image == ""
	if build && ownImage {
		if err := r.buildImage(ctx); err != nil {
			return err
		}
	}
	var both errgroup.Group
	both.Go(func() error { return r.stopAndReset(ctx) })
	if build && !ownImage {
		both.Go(func() error { return r.compile(ctx) })
	}
	if err := both.Wait(); err != nil {
		return err
	}
	starting()
	if err := r.start(ctx); err != nil {
		return err
	}
	if err := r.warmUp(ctx); err != nil {
		return err
	}
	if rules := r.pattern.Format.Implement.Rules; rules != nil {
		r.lab.follow(ctx, *rules)
	}
	return nil
}

// eachContainer calls do concurrently for the containers of the program.
func (r *containers) eachContainer(ctx context.Context, do func(engine.Container) error) error {
	state, err := r.lab.State(ctx)
	if err != nil {
		return err
	}
	var all errgroup.Group
	for _, c := range state.Containers {
		if r.runsProgram(c) {
			all.Go(func() error { return do(c) })
		}
	}
	return all.Wait()
}

func (r *containers) stopAndReset(ctx context.Context) error {
	if err := r.lab.HealAll(ctx); err != nil {
		return err
	}
	if err := r.kill(ctx); err != nil {
		return err
	}
	return r.reset(ctx)
}

// kill ends the program. If it has a supervisor, its containers keep running.
func (r *containers) kill(ctx context.Context) error {
	return r.eachContainer(ctx, func(c engine.Container) error {
		if r.signal(ctx, c, stopSignal) {
			return nil
		}
		return r.engine.StopContainer(ctx, c.ID, new(time.Duration(0)))
	})
}

// signal reports whether a container has a running supervisor, which has got the signal.
func (r *containers) signal(ctx context.Context, c engine.Container, signal string) bool {
	return r.folder.Language.image != "" && c.Running() && r.engine.KillContainer(ctx, c.ID, signal) == nil
}

// reset restores the program's neighbours.
func (r *containers) reset(ctx context.Context) error {
	for _, command := range r.pattern.Format.Implement.Reset {
		command.Timeout = cmp.Or(command.Timeout, workload.Duration(resetTimeout))
		if out := check.Run(ctx, r.lab, command); out.Err != nil || out.Exit != command.Exit {
			err := cmp.Or(out.Err, errors.New(check.Judge(command, out).Measured))
			return fmt.Errorf("reset the lab with `%s` in %s: %w", strings.Join(command.Run, " "), command.Node, err)
		}
	}
	return nil
}

// start starts the program, and waits until it listens.
func (r *containers) start(ctx context.Context) error {
	r.started = time.Now()
	err := r.eachContainer(ctx, func(c engine.Container) error {
		if r.signal(ctx, c, startSignal) {
			return nil
		}
		return r.engine.StartContainer(ctx, c.ID)
	})
	if err != nil {
		return err
	}
	var both errgroup.Group
	both.Go(func() error { return r.tellWire(ctx) })
	both.Go(func() error { return r.awaitAll(ctx, r.pattern.Format.Implement.Services) })
	return both.Wait()
}

// warmUp runs the pattern's command that lets a program load its code. Whatever the program does is not judged, unless
// it exits.
func (r *containers) warmUp(ctx context.Context) error {
	if r.pattern.Format.Implement.WarmUp == nil {
		return nil
	}
	command := *r.pattern.Format.Implement.WarmUp
	command.Timeout = cmp.Or(command.Timeout, workload.Duration(warmUpTimeout))
	warming, stop := context.WithCancel(ctx)
	var watching errgroup.Group
	watching.Go(func() error {
		defer stop()
		return r.anyExit(warming)
	})
	out := check.Run(warming, r.lab.Lab, command)
	interrupted := warming.Err() != nil
	stop()
	err := watching.Wait()
	switch {
	case interrupted:
		return cmp.Or(ctx.Err(), err, r.crash(ctx))
	case out.Err != nil && check.VerdictOf(out.Err) == expect.Unknown:
		return fmt.Errorf("warm the program up with `%s` in %s: %w",
			strings.Join(command.Run, " "), command.Node, out.Err)
	}
	return nil
}

// tellWire gives the wire the addresses, which a start may have changed.
func (r *containers) tellWire(ctx context.Context) error {
	wire, err := r.lab.Wire(ctx)
	if errors.Is(err, helper.ErrAbsent) {
		return nil
	}
	if err != nil {
		return err
	}
	state, err := r.lab.State(ctx)
	if err != nil {
		return err
	}
	topology := helper.Topology(r.project(), state)
	r.lab.remember(topology.Nodes)
	return wire.Configure(ctx, topology)
}

// awaitAll waits until the program listens in the containers of some services.
func (r *containers) awaitAll(ctx context.Context, services []string) error {
	return r.eachContainer(ctx, func(c engine.Container) error {
		if !slices.Contains(services, c.Service) {
			return nil
		}
		return r.await(ctx, c)
	})
}

func (r *containers) await(ctx context.Context, c engine.Container) error {
	port, timeout := r.pattern.Format.Implement.Port, r.folder.Language.startTimeout
	var probes []ready.Probe
	if port != 0 {
		probes = []ready.Probe{{Kind: ready.TCP, Port: port, Bound: timeout}}
	}
	var options ready.Options
	if runtime.GOOS == "linux" && strings.HasPrefix(r.engine.Address(), "unix://") {
		options.Dialer = &net.Dialer{}
	}
	target := ready.Target{ID: c.ID, Name: c.Name, Service: c.Service, Secrets: r.pattern.Secrets()}
	err := ready.New(r.engine, options).Wait(ctx, target, probes)
	if _, late := errors.AsType[*ready.TimeoutError](err); late {
		return lateStart{failure(fmt.Sprintf("your program is running, but after %.0f s nothing listens on port %d; "+
			"it must listen on all addresses, not only on localhost", timeout.Seconds(), port))}
	}
	if _, exited := errors.AsType[*ready.ExitError](err); exited {
		return cmp.Or(r.crash(ctx), err)
	}
	return err
}

// awaitExit gives the engine time to notice a crash, which the program's clients see first.
func (r *containers) awaitExit(ctx context.Context) error {
	waiting, stop := context.WithTimeout(ctx, exitLag)
	defer stop()
	if err := r.anyExit(waiting); waiting.Err() == nil {
		return err
	}
	return nil
}

// anyExit waits until a container of the program has exited, or ctx ends.
func (r *containers) anyExit(ctx context.Context) error {
	waiting, stop := context.WithCancel(ctx)
	defer stop()
	return r.eachContainer(ctx, func(c engine.Container) error {
		_, _ = r.engine.WaitContainer(waiting, c.ID) // crash finds out what happened
		stop()
		return nil
	})
}

// crash returns a failure if a container of the program has exited, and then replaces the output with that container's.
func (r *containers) crash(ctx context.Context) error {
	state, err := r.lab.State(ctx)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(state.Containers, func(c engine.Container) bool { return r.runsProgram(c) && !c.Running() })
	if i < 0 {
		return nil
	}
	c, err := r.engine.Detail(ctx, state.Containers[i].ID)
	if err != nil {
		return err
	}
	var log bytes.Buffer
	for _, since := range []time.Time{r.started, c.Started} { // the second one in case the engine's clock is behind
		if log.Len() > 0 {
			break
		}
		if err := r.engine.Logs(ctx, c.ID, engine.LogSpec{Since: since, Tail: keptLines}, &log, &log); err != nil {
			return err
		}
	}
	r.output.freezeExplained(log.String())
	return exitFailure(c.Service, c.ExitCode, log.String())
}

// exitFailure returns the failure of a program that has exited, with the part of its log that shows why.
func exitFailure(service string, code int, log string) explainedFailure {
	why := fmt.Sprintf("your program has crashed in %s with exit code %d", service, code)
	switch code {
	case 0:
		why = fmt.Sprintf("your program has ended in %s, but it must keep running", service)
	case killedCode:
		why = fmt.Sprintf("your program was killed in %s, probably because it needed more than %d MB of memory",
			service, memoryLimit>>20)
	}
	excerpt := strings.Join(crashlog.Excerpt(log, crashLines), "\n")
	return explainedFailure{failure: failure(why), cause: workbench.CleanLines(withoutSourceDir(excerpt))}
}

// withoutSourceDir names the files in a text as they are called in the learner's folder.
var withoutSourceDir = strings.NewReplacer("file://"+sourceDir, "", sourceDir, "").Replace

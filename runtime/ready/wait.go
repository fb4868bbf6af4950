package ready

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Engine contains the engine's methods that probing needs.
type Engine interface {
	InspectContainer(ctx context.Context, id string) (engine.Container, error)
	// WaitContainer returns the exit code as soon as the container is no longer running.
	WaitContainer(ctx context.Context, id string) (int, error)
	Exec(ctx context.Context, id string, spec engine.ExecSpec) (int, error)
	Logs(ctx context.Context, id string, spec engine.LogSpec, stdout, stderr io.Writer) error
}

// Dialer connects to an address in the lab's networks. It is a *net.Dialer if the host can route there, otherwise
// something that connects from inside the lab.
type Dialer interface {
	DialContext(ctx context.Context, network, address string) (net.Conn, error)
}

// Clock returns the time and waits.
type Clock interface {
	Now() time.Time
	After(d time.Duration) <-chan time.Time
}

// SystemClock is the system's Clock.
type SystemClock struct{}

// Now calls time.Now.
func (SystemClock) Now() time.Time { return time.Now() }

// After calls time.After.
func (SystemClock) After(d time.Duration) <-chan time.Time { return time.After(d) }

// Options configure a Waiter.
type Options struct {
	// Dialer connects to containers at their own addresses. If it is nil, published ports are used, and if there are
	// none, commands in the container.
	Dialer Dialer
	// Clock defaults to SystemClock.
	Clock Clock
}

// Waiter waits for containers.
type Waiter struct {
	engine Engine
	dialer Dialer
	clock  Clock
}

// New returns a Waiter.
func New(e Engine, options Options) *Waiter {
	if options.Clock == nil {
		options.Clock = SystemClock{}
	}
	return &Waiter{engine: e, dialer: options.Dialer, clock: options.Clock}
}

// Target is the container to wait for.
type Target struct {
	ID, Name, Service string
	// AddressOf is the ID of the container whose network namespace the target uses, or "" if it has its own.
	AddressOf string
	// HostNetwork reports whether the target uses the network namespace of the engine's host.
	HostNetwork bool
	// Since ignores older lines in the log, because a restarted container still has the lines of its previous runs.
	// Zero means from the beginning.
	Since time.Time
	// Restarts reports whether the engine restarts the container when it exits, so that an exit is not final.
	Restarts bool
	// Ends reports whether an exit with code 0 is the container's expected end.
	Ends bool
	// Optional reports whether the others can start without the container. They wait no longer than until the engine
	// finds it unhealthy.
	Optional bool
	// Secrets filters what errors quote of its log, its responses and its probes. If it is nil, they quote nothing.
	Secrets *redact.Filter
}

// Settle is how long a container without probes must run before it counts as ready. Most broken containers exit
// earlier.
const Settle = 200 * time.Millisecond

// The first pause between attempts, and the longest one.
const (
	firstPause = 25 * time.Millisecond
	lastPause  = 250 * time.Millisecond
)

// TimeoutError means that a probe did not succeed in time.
type TimeoutError struct {
	Service, Container string
	Waiting            string
	After              time.Duration
	Last               error // the error of the last attempt
}

func (e *TimeoutError) Error() string {
	return fmt.Sprintf("service %q: container %s is not ready after %s: waiting for %s: %v",
		e.Service, e.Container, e.After.Round(time.Millisecond), e.Waiting, e.Last)
}

func (e *TimeoutError) Unwrap() error { return e.Last }

// Wait returns nil when every probe has succeeded, or, without probes, when the container has run for Settle. It
// returns an *ExitError if the container exits first, and a *TimeoutError if a probe exceeds its Bound. If ctx is done,
// it returns ctx's error and the condition that it was waiting for.
func (w *Waiter) Wait(ctx context.Context, target Target, probes []Probe) error {
	ctx, cancel := context.WithCancel(ctx)
	exits := w.watchExit(ctx, target)
	defer func() {
		cancel()
		for range exits { // the watcher ends before Wait returns
		}
	}()
	if len(probes) == 0 {
		select {
		case exit := <-exits:
			if target.Ends && exit.err == nil && exit.code == 0 && ctx.Err() == nil {
				return nil
			}
			return w.exited(ctx, target, "", exit)
		case <-w.clock.After(Settle):
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	for _, probe := range probes {
		if err := w.repeat(ctx, target, probe, exits); err != nil {
			return target.Secrets.Error(err)
		}
	}
	return nil
}

// JobBound is the timeout for a one-shot container, so that waiting for one that never ends results in an error.
const JobBound = 20 * time.Minute

// WaitDone returns nil when a one-shot container has exited with 0, an *ExitError if it exited with another code, and a
// *TimeoutError if it is still running after JobBound.
func (w *Waiter) WaitDone(ctx context.Context, target Target) error {
	waiting, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error, 1)
	code := 0
	go func() {
		var err error
		code, err = w.engine.WaitContainer(waiting, target.ID)
		ended <- err
	}()
	var err error
	select {
	case err = <-ended:
	case <-w.clock.After(JobBound):
		cancel()
		<-ended // the goroutine ends before WaitDone returns
		late := &TimeoutError{Service: target.Service, Container: target.Name, Waiting: "its end", After: JobBound,
			Last: errors.New("it is still running")}
		return hint.Log.Add(hint.Wrap(late, "another service waits for it to exit with 0"),
			"check what it is doing: ddsctl lab logs %s", target.Service)
	}
	if err != nil {
		return fmt.Errorf("service %q: waiting for container %s to finish: %w", target.Service, target.Name, err)
	}
	if code != 0 {
		return w.exited(ctx, target, "", exit{code: code})
	}
	return nil
}

type exit struct {
	code int
	err  error
}

// watchExit sends the container's exit if it is final, and closes the channel afterwards or when ctx is done.
func (w *Waiter) watchExit(ctx context.Context, target Target) <-chan exit {
	exits := make(chan exit, 1)
	if target.Restarts {
		close(exits)
		never := make(chan exit)
		go func() { <-ctx.Done(); close(never) }()
		return never
	}
	go func() {
		defer close(exits)
		code, err := w.engine.WaitContainer(ctx, target.ID)
		if ctx.Err() != nil {
			return
		}
		exits <- exit{code, err}
	}()
	return exits
}

func (w *Waiter) exited(ctx context.Context, target Target, waiting string, e exit) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if e.err != nil {
		return fmt.Errorf("service %q: watching container %s: %w", target.Service, target.Name, e.err)
	}
	return w.Exited(ctx, target, waiting, e.code)
}

// repeat tries a probe until it succeeds.
func (w *Waiter) repeat(ctx context.Context, target Target, probe Probe, exits <-chan exit) error {
	begin := w.clock.Now()
	bound := w.clock.After(probe.bound())
	// An exit interrupts the current attempt, because a command in a stopped container may never return.
	attempts, stop := context.WithCancel(ctx)
	defer stop()
	attempt, end, err := w.attempt(target, probe)
	if err != nil {
		return err
	}
	defer end()
	var last error
	result := make(chan error, 1)
	for pause := firstPause; ; pause = min(pause*3/2, lastPause) {
		go func() {
			one, done := context.WithTimeout(attempts, probe.attempt())
			defer done()
			result <- attempt(one)
		}()
		var err error
		timedOut := false
		select {
		case err = <-result:
		case e := <-exits:
			stop()
			<-result
			if ctx.Err() != nil {
				return w.interrupted(ctx, target, probe, last)
			}
			return w.exited(ctx, target, probe.String(), e)
		case <-bound:
			timedOut = true
			stop()
			err = <-result
		}
		switch {
		case err == nil:
			return nil
		case errors.Is(err, ErrHopeless):
			return hint.Log.Wrap(fmt.Errorf("service %q: container %s: %w", target.Service, target.Name, err),
				"look at its log: `ddsctl lab logs %s`", target.Service)
		case ctx.Err() != nil:
			return w.interrupted(ctx, target, probe, last)
		case !timedOut || last == nil:
			last = err
		}
		if !timedOut {
			select {
			case <-w.clock.After(pause):
				continue
			case e := <-exits:
				if ctx.Err() != nil {
					return w.interrupted(ctx, target, probe, last)
				}
				return w.exited(ctx, target, probe.String(), e)
			case <-ctx.Done():
				return w.interrupted(ctx, target, probe, last)
			case <-bound:
			}
		}
		return hint.Log.Wrap(&TimeoutError{Service: target.Service, Container: target.Name, Waiting: probe.String(),
			After: w.clock.Now().Sub(begin), Last: last},
			"the container is still running; look at its log: `ddsctl lab logs %s`", target.Service)
	}
}

func (w *Waiter) interrupted(ctx context.Context, target Target, probe Probe, last error) error {
	err := fmt.Errorf("service %q: waiting for %s of container %s: %w", target.Service, probe, target.Name, context.Cause(ctx))
	if last != nil && !errors.Is(last, context.Canceled) {
		return fmt.Errorf("%w (last attempt: %v)", err, last) //nolint:errorlint // the last attempt's error is context, not the cause
	}
	return err
}

// attempt prepares a probe. Call the first function for every attempt, and end once afterwards.
func (w *Waiter) attempt(target Target, probe Probe) (attempt func(context.Context) error, end func(), err error) {
	if err := probe.Validate(); err != nil {
		return nil, nil, fmt.Errorf("service %q: %w", target.Service, err)
	}
	nothing := func() {}
	switch probe.Kind {
	case TCP, HTTP:
		r := &reach{waiter: w, target: target, probe: probe}
		return r.attempt, nothing, nil
	case Healthcheck:
		return func(ctx context.Context) error { return w.healthcheck(ctx, target) }, nothing, nil
	case Command:
		return func(ctx context.Context) error { return w.command(ctx, target, probe) }, nothing, nil
	default:
		return w.log(target, probe)
	}
}

// Package traffic generates the traffic that a workload.Spec describes, and reports the results.
//
//	run, err := traffic.Start(ctx, traffic.Options{Workload: spec})
//	...
//	err = run.Change(workload.Change{Rate: &rate})
//	report := run.Wait()
//
// In an open loop, the arrival process decides when requests become due, whether or not responses arrive. Latency is
// measured from the time a request was due, not from the time it could be sent (as in wrk2). A server that stalls is
// therefore charged for every request that waits in the meantime. The service time, measured from the time of sending,
// is reported separately. Latencies include the requests that succeeded and those that timed out, with the time spent
// waiting. Requests that failed in other ways appear only as errors, so that a server that refuses quickly does not
// look fast.
//
// In a closed loop, each connection sends its next request after it has received the response to the last one. That
// measures the maximum throughput, but its latencies do not apply to a load that does not wait.
package traffic

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// Options configure a run.
type Options struct {
	// Workload is the traffic to generate. If it has variables or a CSV file, it must be the result of Bind.
	Workload workload.Spec
	// Client is the name of the node that generates the traffic, for telemetry.
	Client string
	// Window is how often results are gathered and Observe is called. Default: 500 ms.
	Window time.Duration
	// OnDemand ends windows when Gather is called and at the end of the run, instead of at regular intervals.
	// The windows then also contain Traffic.Steady.
	OnDemand bool
	// Exact passes Observe full-resolution histograms instead of a few buckets.
	Exact bool
	// Observe is called after each window, in order, with the traffic of that window. It must return quickly.
	Observe func(telemetry.Traffic)
	// Seconds limits the series of a report to the last points. Default: one day.
	Seconds int
	// PrepareTimeout is how long Start's preparations wait for a target that cannot be reached yet. Default: 30 s.
	PrepareTimeout time.Duration
	// Protocols are the available protocols. Default: the built-in ones.
	Protocols *protocol.Table
	// Dial opens connections. Default: the standard library's dialer.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
	// ReadFile reads the file with certificate authorities. Default: os.ReadFile.
	ReadFile func(name string) ([]byte, error)
}

func (o Options) withDefaults() (Options, error) {
	o.Workload = o.Workload.WithDefaults()
	if o.Window <= 0 {
		o.Window = 500 * time.Millisecond
	}
	if o.Seconds <= 0 {
		o.Seconds = 24 * 60 * 60
	}
	if o.PrepareTimeout <= 0 {
		o.PrepareTimeout = 30 * time.Second
	}
	if o.ReadFile == nil {
		o.ReadFile = os.ReadFile
	}
	if o.Protocols == nil {
		table, err := protocol.Builtin()
		if err != nil {
			return o, err
		}
		o.Protocols = table
	}
	return o, nil
}

// State is the state of a Run.
type State string

// The states, in the order in which a Run passes through them. A run can be paused and resumed.
const (
	Preparing State = "preparing" // setup, preload, first connections
	Running   State = "running"
	Paused    State = "paused"
	Ending    State = "ending" // no more requests become due; the run waits for responses
	Ended     State = "ended"
	Failed    State = "failed" // the preparations failed, and no request was sent
)

// Run is a running workload. It is safe for concurrent use.
type Run struct {
	waiting waitingUsers
	engine  *engine
	stop    context.CancelFunc
	done    chan struct{}

	mu  sync.Mutex
	err error
}

// Start starts a workload and returns immediately. The run ends after its duration, on Stop, or when ctx ends. Then
// Wait returns. Start returns an error only if the options are invalid. Later errors are in the report of Wait, and Err
// returns the error if the preparations failed.
func Start(ctx context.Context, options Options) (*Run, error) {
	options, err := options.withDefaults()
	if err != nil {
		return nil, err
	}
	if err := options.Workload.Validate(); err != nil {
		return nil, fmt.Errorf("workload %s: %w", options.Workload.Name, err)
	}
	e, err := newEngine(options)
	if err != nil {
		return nil, fmt.Errorf("workload %s: %w", options.Workload.Name, hiddenError{err, options.Workload})
	}
	ctx, stop := context.WithCancel(ctx)
	r := &Run{engine: e, stop: stop, done: make(chan struct{})}
	go func() {
		defer close(r.done)
		defer stop()
		err := e.run(ctx)
		if err != nil {
			err = hiddenError{err, options.Workload}
		}
		r.mu.Lock()
		r.err = err
		r.mu.Unlock()
	}()
	return r, nil
}

// hiddenError is an error whose text does not contain the secrets of a workload.
type hiddenError struct {
	error
	spec workload.Spec
}

func (h hiddenError) Error() string { return workload.Hide(h.error.Error(), h.spec) }
func (h hiddenError) Unwrap() error { return h.error }

// Stop ends the run without waiting for it. No more requests are sent, and responses to requests in flight have a short
// time to arrive.
func (r *Run) Stop() { r.stop() }

// Done returns a channel that is closed when the run has ended.
func (r *Run) Done() <-chan struct{} { return r.done }

// Wait waits for the end of the run and returns the full report.
func (r *Run) Wait() Report {
	<-r.done
	return r.engine.report()
}

// Err returns the error if the preparations failed. It returns nil otherwise, and before the run has ended.
func (r *Run) Err() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.err
}

// Report returns the results so far.
func (r *Run) Report() Report { return r.engine.report() }

// Traffic returns the traffic of the last window.
func (r *Run) Traffic() telemetry.Traffic { return r.engine.traffic() }

// Gather ends the current window. While the run is preparing, it reports only preparations that keep failing. It does
// nothing after the run has ended.
func (r *Run) Gather() {
	switch r.State() {
	case Running, Paused, Ending:
		r.engine.collector.gather(false)
	case Preparing:
		if t, stalled := r.engine.stall.gather(r.engine.emptyTraffic()); stalled && r.engine.options.Observe != nil {
			r.engine.options.Observe(t)
		}
	default:
	}
}

// State returns the current state of the run.
func (r *Run) State() State { return r.engine.state() }

// Workload returns the workload, including changes.
func (r *Run) Workload() workload.Spec { return r.engine.workload() }

// ErrOver is returned by Change after the run has ended.
var ErrOver = errors.New("the workload has ended")

// Change changes the run. A new arrival process starts immediately. New keys, values and operations apply to the next
// requests.
func (r *Run) Change(change workload.Change) error {
	select {
	case <-r.done:
		return ErrOver
	default:
	}
	if err := change.Validate(r.Workload()); err != nil {
		return err
	}
	return r.engine.change(change)
}

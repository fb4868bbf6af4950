package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// Options configure a Role.
type Options struct {
	// Workloads are the lab's own. Run starts those that are not manual.
	Workloads []workload.Spec
	// Node is the name of the client's node in the lab, for telemetry.
	Node string
	// Window is the interval between items of the stream. Default: 500 ms.
	Window time.Duration
	// Log receives the events of workloads. If it is nil, nothing is logged.
	Log *slog.Logger
}

// prepareTimeout is how long a workload's preparations wait for its target. A lab can take a while to start.
const prepareTimeout = 10 * time.Minute

// keptSeconds limits the series of a workload, because a lab may run for days.
const keptSeconds = 3600

// Role generates the traffic of a lab.
type Role struct {
	options Options
	own     atomic.Pointer[map[string]workload.Spec] // the map never changes
	rows    rowFiles
	// revision counts the changes that commands have made to workloads, starting from the time of New.
	revision atomic.Int64
	begun    chan struct{} // closed once Run has started the lab's own workloads

	leasing sync.Mutex
	leased  *checkpoint // nil without a lease

	mu      sync.Mutex
	context context.Context // the context of Run; nil before it
	running map[string]*started
	changed sync.WaitGroup // the goroutines of the runs
	readers map[*reader]bool
}

// started is a workload that was started. It is kept after its end, with its report.
type started struct {
	run     *traffic.Run
	pending []telemetry.Traffic // windows that have not been sent yet
	halted  atomic.Bool         // it was stopped before its end
}

// New returns a Role. It returns an error if a workload is invalid or if two have the same name.
func New(options Options) (*Role, error) {
	if options.Window <= 0 {
		options.Window = 500 * time.Millisecond
	}
	if options.Log == nil {
		options.Log = slog.New(slog.DiscardHandler)
	}
	own, err := byName(options.Workloads)
	if err != nil {
		return nil, err
	}
	r := &Role{options: options, running: map[string]*started{}, readers: map[*reader]bool{}}
	r.begun = make(chan struct{})
	r.own.Store(&own)
	r.revision.Store(time.Now().UnixMilli())
	return r, nil
}

// declared returns the lab's own workloads.
func (r *Role) declared() map[string]workload.Spec { return *r.own.Load() }

// byName validates workloads, and returns them with their defaults.
func byName(specs []workload.Spec) (map[string]workload.Spec, error) {
	named := map[string]workload.Spec{}
	for i, spec := range specs {
		if err := spec.Validate(); err != nil {
			return nil, fmt.Errorf("workload %s: %w", cmp.Or(spec.Name, fmt.Sprint("number ", i+1)), err)
		}
		spec = spec.WithDefaults()
		if _, taken := named[spec.Name]; taken {
			return nil, fmt.Errorf("two workloads are called %s: give each its own name", spec.Name)
		}
		named[spec.Name] = spec
	}
	return named, nil
}

// Run starts the lab's own workloads and generates traffic until ctx ends. Then it stops all workloads and waits for
// their end.
func (r *Role) Run(ctx context.Context) error {
	r.mu.Lock()
	r.context = ctx
	r.mu.Unlock()
	r.startOwn()
	close(r.begun)
	tick := time.NewTicker(r.options.Window)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			r.publish()
		case <-ctx.Done():
			r.mu.Lock()
			r.context = nil
			r.mu.Unlock()
			r.changed.Wait()
			return nil
		}
	}
}

// startOwn starts the lab's own workloads, except for manual ones and those that already run as declared.
func (r *Role) startOwn() {
	own := r.declared()
	for _, name := range slices.Sorted(maps.Keys(own)) {
		if own[name].Manual || r.asDeclared(name) {
			continue
		}
		if err := r.launch(own[name]); err != nil {
			r.options.Log.Error("workload not started", "workload", name, "error", err)
		}
	}
}

// asDeclared reports whether a workload of the lab is running and has not been changed since its start.
func (r *Role) asDeclared(name string) bool {
	s := r.find(name)
	if s == nil || over(s.run) || s.run.State() == traffic.Paused {
		return false
	}
	own, ok := r.declared()[name]
	return ok && !own.Manual && reflect.DeepEqual(s.run.Workload(), own)
}

var errNotRunning = errors.New("the traffic client is shutting down")

// launch starts a workload. It replaces the one with the same name.
func (r *Role) launch(spec workload.Spec) error {
	name := spec.WithDefaults().Name
	r.halt(name)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.context == nil {
		return errNotRunning
	}
	if before := r.running[name]; before != nil && !over(before.run) {
		return &control.Error{Code: control.CodeBusy, Text: fmt.Sprintf("another command started workload %s at the same time", name)}
	}
	s := &started{}
	if before := r.running[name]; before != nil {
		s.pending = before.pending // they show how its last requests have ended
	}
	run, err := traffic.Start(r.context, traffic.Options{
		Workload: spec, Client: r.options.Node, Window: r.options.Window, OnDemand: true, Seconds: keptSeconds, PrepareTimeout: prepareTimeout,
		Observe: func(t telemetry.Traffic) {
			r.mu.Lock()
			defer r.mu.Unlock()
			s.pending = append(s.pending, t)
		},
	})
	if err != nil {
		return &control.Error{Code: control.CodeArguments, Text: err.Error()}
	}
	s.run = run
	r.running[name] = s
	r.options.Log.Info("workload started", "workload", name, "target", strings.Join(run.Report().Targets, " "))
	r.changed.Go(func() {
		report := run.Wait()
		if err := run.Err(); err != nil {
			r.options.Log.Error("workload failed", "workload", name, "error", err)
			return
		}
		r.options.Log.Info("workload ended", "workload", name, "succeeded", report.TotalSucceeded, "failed", report.TotalFailed)
	})
	return nil
}

func over(run *traffic.Run) bool {
	select {
	case <-run.Done():
		return true
	default:
		return false
	}
}

// halt stops a workload if it is running, and waits for its end.
func (r *Role) halt(name string) {
	r.mu.Lock()
	s := r.running[name]
	r.mu.Unlock()
	if s != nil && !over(s.run) {
		s.halted.Store(true)
		s.run.Stop()
		<-s.run.Done()
	}
}

// publish ends the current window of every running workload and sends the result to the readers.
func (r *Role) publish() {
	r.mu.Lock()
	runs := make([]*traffic.Run, 0, len(r.running))
	for _, s := range r.running {
		if len(s.pending) == 0 { // otherwise all later windows would be sent late
			runs = append(runs, s.run)
		}
	}
	r.mu.Unlock()
	for _, run := range runs {
		run.Gather() // calls Observe
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	item := []telemetry.Traffic{} // an item without workloads means that none is running
	for _, name := range slices.Sorted(maps.Keys(r.running)) {
		if s := r.running[name]; len(s.pending) > 0 { // a run can have two unsent windows at its end: the last one is sent with the next item
			item = append(item, s.pending[0])
			s.pending = s.pending[1:]
		}
	}
	for reader := range r.readers {
		reader.put(item)
	}
}

// reader is one stream. If it reads too slowly, the oldest items are dropped.
type reader struct {
	items chan []telemetry.Traffic
}

func (r *reader) put(item []telemetry.Traffic) {
	for {
		select {
		case r.items <- item:
			return
		default:
		}
		select {
		case <-r.items:
		default:
		}
	}
}

// names returns the requested names, or all if none are requested. It returns an error for unknown names.
func known(asked []string, all []string) ([]string, error) {
	if len(asked) == 0 {
		return all, nil
	}
	for _, name := range asked {
		if slices.Contains(all, name) {
			continue
		}
		text := fmt.Sprintf("no workload %q; the workloads are: %s", name, strings.Join(all, ", "))
		if len(all) == 0 {
			text = fmt.Sprintf("no workload %q: there are no workloads", name)
		}
		hint := ""
		if near := spelling.Nearest(name, all); near != "" {
			hint = "did you mean " + near + "?"
		}
		return nil, &control.Error{Code: control.CodeArguments, Text: text, Hint: hint}
	}
	return asked, nil
}

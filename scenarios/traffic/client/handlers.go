package client

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// Handlers returns the role's methods, for control.Serve.
func (r *Role) Handlers() control.Handlers {
	return control.Handlers{
		MethodStart:             control.Func(r.start),
		methodStartDeclared:     control.Func(r.startDeclared),
		MethodStop:              control.Func(r.stop),
		MethodSet:               control.Func(r.set),
		MethodShow:              control.Func(r.show),
		MethodMeasure:           control.Func(r.measure),
		MethodRestore:           control.Func(r.restore),
		methodLease:             control.Stream(r.lease),
		methodEndLease:          control.Func(r.endLease),
		methodRevision:          control.Func(r.readRevision),
		methodSendNext:          control.Func(r.sendNext),
		methodProbeNext:         control.Func(r.probeNext),
		methodPutRows:           control.Func(r.rows.putPiece),
		methodGetRows:           control.Stream(r.rows.sendPieces),
		telemetry.MethodTraffic: control.Stream(r.watch),
	}
}

func (r *Role) start(_ context.Context, ask StartAsk) ([]Status, error) {
	var specs []workload.Spec
	if len(ask.Names) > 0 || len(ask.Workloads) == 0 {
		own := r.declared()
		names, err := known(ask.Names, slices.Sorted(maps.Keys(own)))
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			if len(ask.Names) > 0 || !own[name].Manual && !r.runs(name) {
				specs = append(specs, own[name])
			}
		}
	}
	added, err := r.unpack(ask)
	if err != nil {
		return nil, err
	}
	specs = append(specs, added...)
	if err := expandable(specs); err != nil { // before a running workload is replaced
		return nil, err
	}
	return r.launchAll(specs)
}

// unpack returns the Workloads of an argument with their Inputs.
func (r *Role) unpack(ask StartAsk) ([]workload.Spec, error) {
	var specs []workload.Spec
	for i, spec := range ask.Workloads {
		if i < len(ask.Inputs) {
			spec.Inputs = ask.Inputs[i]
		}
		if digest := ask.Rows[i]; digest != "" {
			var found bool
			if spec.Inputs.CSV, found = r.rows.get(digest); !found {
				return nil, errUnknownRows()
			}
		}
		if err := spec.Validate(); err != nil {
			return nil, &control.Error{Code: control.CodeArguments, Text: err.Error()}
		}
		specs = append(specs, spec)
	}
	return specs, nil
}

// expandable returns an error if a workload lacks a variable.
func expandable(specs []workload.Spec) error {
	for _, spec := range specs {
		if _, err := spec.Expand(); err != nil {
			return &control.Error{
				Code: control.CodeArguments,
				Text: "workload " + spec.WithDefaults().Name + ": " + err.Error(),
				Hint: "set the variable, and run the command again",
			}
		}
	}
	return nil
}

func (r *Role) launchAll(specs []workload.Spec) ([]Status, error) {
	r.revision.Add(int64(len(specs)))
	names := make([]string, 0, len(specs))
	for _, spec := range specs {
		if err := r.launch(spec); err != nil {
			return nil, err
		}
		names = append(names, spec.WithDefaults().Name)
	}
	return r.status(names, false), nil
}

func (r *Role) stop(ctx context.Context, ask StopAsk) ([]Status, error) {
	names, err := known(ask.Names, r.runningNames())
	if err != nil {
		return nil, err
	}
	if ask.Withdraw {
		r.makeManual(ask.Names)
	}
	r.haltAll(names)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return r.status(names, true), nil
}

func (r *Role) haltAll(names []string) {
	r.revision.Add(int64(len(names)))
	var halting sync.WaitGroup
	for _, name := range names {
		halting.Go(func() { r.halt(name) })
	}
	halting.Wait()
}

func (r *Role) set(_ context.Context, ask SetAsk) ([]Status, error) {
	ask.Change.Variables = ask.Variables
	var asked []string
	if ask.Name != "" {
		asked = []string{ask.Name}
	}
	names, err := known(asked, r.runningNames())
	if err != nil {
		return nil, err
	}
	if len(names) == 0 {
		return nil, &control.Error{Code: control.CodeArguments, Text: "no workload is running", Hint: "start one: ddsctl traffic start"}
	}
	var chosen []*started
	for _, name := range names {
		if s := r.find(name); s != nil {
			chosen = append(chosen, s)
		}
	}
	for _, s := range chosen { // all or none
		if spec := s.run.Workload(); ask.Change.Validate(spec) != nil {
			return nil, &control.Error{Code: control.CodeArguments, Text: "workload " + spec.Name + ": " + ask.Change.Validate(spec).Error()}
		}
	}
	r.revision.Add(1)
	for _, s := range chosen {
		if err := s.run.Change(ask.Change); err != nil {
			return nil, err
		}
	}
	return r.status(names, false), nil
}

func (r *Role) show(_ context.Context, ask ShowAsk) ([]packedStatus, error) {
	names := slices.Collect(maps.Keys(r.all()))
	for name := range r.declared() {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	all := make([]packedStatus, 0, len(names))
	var digests []string
	for _, status := range r.status(names, ask.Series) {
		if s := r.find(status.Workload.Name); s != nil && ask.Failed {
			status.FailedResponses = s.run.FailedResponses()
		}
		packed := packedStatus{Status: status, Inputs: status.Workload.Inputs}
		if ask.Pieces && len(packed.Inputs.CSV) > pieceSize {
			packed.Rows = r.rows.add(packed.Inputs.CSV)
			packed.Inputs.CSV = ""
			digests = append(digests, packed.Rows)
		}
		all = append(all, packed)
	}
	r.rows.keepOnly(digests)
	return all, nil
}

func (r *Role) measure(ctx context.Context, ask MeasureAsk) ([]Status, error) {
	names, err := known(ask.Names, r.runningNames())
	if err != nil {
		return nil, err
	}
	all := r.status(names, false)
	var measuring sync.WaitGroup
	for i, name := range names {
		all[i].Report, all[i].Now = nil, nil
		s := r.find(name)
		if s == nil {
			continue
		}
		measuring.Go(func() {
			if report, err := s.run.Measure(ctx, ask.Length); err == nil { // otherwise, its state shows why it has no report
				all[i].Report = &report
			}
			all[i].State = s.run.State()
		})
	}
	measuring.Wait()
	return all, ctx.Err()
}

// restore stops and removes workloads that were changed or started later, and restarts the lab's own workloads.
// Workloads that still run as declared are left alone.
func (r *Role) restore(context.Context, struct{}) (struct{}, error) {
	r.haltAll(slices.DeleteFunc(r.runningNames(), r.asDeclared))
	r.mu.Lock()
	for name, s := range r.running {
		if over(s.run) {
			delete(r.running, name)
		}
	}
	r.mu.Unlock()
	r.startOwn()
	return struct{}{}, nil
}

func (r *Role) watch(ctx context.Context, _ struct{}, emit func(any) error) error {
	const room = 16
	mine := &reader{items: make(chan []telemetry.Traffic, room)}
	r.mu.Lock()
	r.readers[mine] = true
	r.mu.Unlock()
	defer func() {
		r.mu.Lock()
		delete(r.readers, mine)
		r.mu.Unlock()
	}()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case item := <-mine.items:
			if err := emit(item); err != nil {
				return err
			}
		}
	}
}

func (r *Role) find(name string) *started {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.running[name]
}

func (r *Role) runs(name string) bool {
	s := r.find(name)
	return s != nil && !over(s.run)
}

// runningNames returns the sorted names of the running workloads.
func (r *Role) runningNames() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	var names []string
	for name, s := range r.running {
		if !over(s.run) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func (r *Role) status(names []string, series bool) []Status {
	all := make([]Status, 0, len(names))
	for _, name := range names {
		spec, own := r.declared()[name]
		status := Status{Workload: spec, State: Idle, Own: own}
		if s := r.find(name); s != nil {
			report := s.run.Report()
			if !series {
				report.Series = nil
			}
			status.Workload, status.State, status.Report = s.run.Workload(), report.State, &report
			status.ArrivalChanged = own && !reflect.DeepEqual(spec.WithDefaults().Arrival, status.Workload.Arrival)
			if err := s.run.Err(); err != nil {
				status.Error = err.Error()
			}
			if report.State == traffic.Running || report.State == traffic.Paused {
				now := s.run.Traffic()
				now.Histogram, now.Due = nil, nil
				status.Now = &now
			}
			if report.State == traffic.Failed || report.State == traffic.Preparing {
				status.Report = nil
			}
		}
		all = append(all, status)
	}
	return all
}

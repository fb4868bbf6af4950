// Package spread makes the wires on the machines of a cluster look like a single one.
//
// Every wire knows all nodes and all link faults, and handles the links that wire.Topology.Serves gives it. The first wire
// also keeps the records of node faults.
package spread

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Wire is the connection to the wire on one machine.
type Wire struct {
	Machine string
	Client  *control.Client
}

type wires []Wire

// Join returns a connection that stands for all the given ones. If one of these connections ends, all of them do.
func Join(ctx context.Context, all []Wire) *control.Client {
	near, far := net.Pipe()
	for _, w := range all {
		go func() {
			<-w.Client.Done()
			_ = far.Close()
		}()
	}
	go func() {
		_ = control.ServeStream(ctx, far, wires(all).handlers())
		for _, w := range all {
			_ = w.Client.Close()
		}
	}()
	return control.Dial(ctx, near)
}

func (w wires) handlers() control.Handlers {
	handlers := control.Handlers{
		wire.MethodConfigure: broadcast(w, wire.MethodConfigure, first),
		wire.MethodInject:    control.Func(w.inject),
		wire.MethodHeal:      broadcast(w, wire.MethodHeal, mergeStates),
		wire.MethodList:      broadcast(w, wire.MethodList, mergeStates),
		wire.MethodRead:      broadcast(w, wire.MethodRead, mergeCounters),
		wire.MethodCounters: control.Stream(func(ctx context.Context, ask wire.CountersAsk, emit func(any) error) error {
			return zip(ctx, w, wire.MethodCounters, func(Wire) any { return ask }, newer, mergeCounters, emit)
		}),
		linkreport.Method: control.Stream(w.requests),
		probe.MethodWatch: control.Stream(func(ctx context.Context, ask probe.Ask, emit func(any) error) error {
			return zip(ctx, w, probe.MethodWatch, func(one Wire) any {
				own := ask
				own.Nodes = slices.DeleteFunc(slices.Clone(ask.Nodes), func(n probe.Node) bool { return n.Machine != one.Machine })
				return own
			}, newer, mergeSamples, emit)
		}),
	}
	for _, method := range []string{wire.MethodCapabilities, wire.MethodPut, wire.MethodDelete, wire.MethodRecords} {
		handlers[method] = broadcast(w[:1], method, first)
	}
	return handlers
}

func first(replies []json.RawMessage) json.RawMessage { return replies[0] }

// broadcast returns a handler that passes a call on to all wires and merges their replies.
func broadcast[R any](w wires, method string, merge func([]R) R) control.Handler {
	return control.Func(func(ctx context.Context, args json.RawMessage) (R, error) {
		replies, err := call[R](ctx, w, method, args)
		return merge(replies), err
	})
}

func call[R any](ctx context.Context, w wires, method string, args any) ([]R, error) {
	replies, errs := make([]R, len(w)), make([]error, len(w))
	var calls sync.WaitGroup
	for i, one := range w {
		calls.Go(func() {
			if err := one.Client.Call(ctx, method, args, &replies[i]); err != nil {
				errs[i] = fmt.Errorf("on %s: %w", one.Machine, err)
			}
		})
	}
	calls.Wait()
	return replies, errors.Join(errs...)
}

// undoTimeout limits the healing of a fault that not all wires accepted.
const undoTimeout = 10 * time.Second

// inject applies a fault on all machines or on none. The first wire chooses its ID.
func (w wires) inject(ctx context.Context, f wire.Fault) (wire.State, error) {
	state, err := wire.NewClient(w[0].Client).Inject(ctx, f)
	if err != nil {
		return state, err
	}
	f.ID = state.ID
	if _, err := call[wire.State](ctx, w[1:], wire.MethodInject, f); err != nil {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), undoTimeout)
		defer cancel()
		_, undone := call[[]wire.State](ctx, w, wire.MethodHeal, wire.HealAsk{IDs: []string{f.ID}})
		return state, errors.Join(err, undone)
	}
	return state, nil
}

//go:build linux

package agent

import (
	"context"
	"errors"
	"fmt"

	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/netem"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// Handlers returns the methods that a wire.Client calls.
func (a *Agent) Handlers() control.Handlers {
	return control.Handlers{
		wire.MethodConfigure:    control.Func(a.Configure),
		wire.MethodInject:       control.Func(a.Inject),
		wire.MethodHeal:         control.Func(a.Heal),
		wire.MethodList:         control.Func(a.List),
		wire.MethodRead:         control.Func(a.Read),
		wire.MethodCounters:     control.Stream(a.Counters),
		linkreport.Method:       control.Stream(a.requests),
		wire.MethodDrain:        control.Stream(a.drain),
		wire.MethodCapabilities: control.Func(a.Capabilities),
		wire.MethodPut:          control.Func(a.Put),
		wire.MethodDelete:       control.Func(a.Delete),
		wire.MethodExtend:       control.Func(a.Extend),
		wire.MethodRecords:      control.Func(a.Records),
		wire.MethodRemnants:     control.Func(remnants),
		wire.MethodSweep:        control.Func(sweep),
	}
}

// Put writes a record of a fault on nodes to the journal.
func (a *Agent) Put(_ context.Context, r wire.Record) (wire.Record, error) {
	if r.Link != nil {
		return r, errors.New("a fault on links is injected, not recorded")
	}
	if a.onLinks(r.ID) {
		return r, fmt.Errorf("%s is a fault on links", r.ID)
	}
	return a.journal.Put(r)
}

// Delete removes a record of a fault on nodes.
func (a *Agent) Delete(_ context.Context, id string) (struct{}, error) {
	if a.onLinks(id) {
		return struct{}{}, fmt.Errorf("%s is a fault on links: heal it", id)
	}
	return struct{}{}, a.journal.Delete(id)
}

// Extend moves the expiry of faults.
func (a *Agent) Extend(_ context.Context, ask wire.ExtendAsk) (struct{}, error) {
	a.mu.Lock()
	defer a.mu.Unlock()

	expires, err := a.journal.Extend(ask.For, ask.IDs...)
	if err != nil {
		return struct{}{}, err
	}
	for _, id := range ask.IDs {
		if s := a.find(id); s != nil && s.record.Expires != nil {
			s.record.Expires = &expires
		}
	}
	a.wake()
	return struct{}{}, nil
}

func (a *Agent) onLinks(id string) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.find(id) != nil
}

// Records returns the journal.
func (a *Agent) Records(context.Context, struct{}) ([]wire.Record, error) {
	return a.journal.Records(), nil
}

// Capabilities reports what the kernel offers, and why something is missing.
func (a *Agent) Capabilities(context.Context, struct{}) (wire.Capabilities, error) {
	var name unix.Utsname
	if err := unix.Uname(&name); err != nil {
		return wire.Capabilities{}, fmt.Errorf("read the kernel's version: %w", err)
	}
	rules := wire.Capability{Why: a.found.WhyPlace}
	switch a.found.Place {
	case nft.InBridge:
		rules.Mechanism = "nftables, bridge family"
	case nft.AmongPods:
		rules.Mechanism = "nftables, families ip and ip6"
	case nft.InRouting:
		rules.Mechanism = "nftables, families ip and ip6 through br_netfilter"
	}
	delay := wire.Capability{Why: a.found.WhyMeans}
	reset := delay
	switch a.found.Means {
	case nft.NoMeans:
	case nft.Elsewhere:
		delay.Mechanism = string(nft.Elsewhere)
	default:
		delay.Mechanism = "user space, by " + string(a.found.Means)
		reset = delay
	}
	duplicate := wire.Capability{Why: a.found.WhyTwice}
	if a.found.Twice {
		duplicate.Mechanism = "nftables dup, through br_netfilter"
	}
	return wire.Capabilities{
		Kernel:   unix.ByteSliceToString(name.Release[:]),
		Counters: rules, Cut: rules, Loss: rules, Delay: delay, Reset: reset, Duplicate: duplicate,
		Requests: readingRequests(), Proxy: a.proxyCapability(), SELinux: diagnosis.UnderSELinux(),
	}, nil
}

// remnants lists what earlier wire helpers left in the kernel.
func remnants(_ context.Context, projects []string) ([]wire.Remnant, error) {
	tables, err := nft.Remnants()
	if err != nil {
		return nil, err
	}
	devices, err := netem.Remnants(projects)
	return append(tables, devices...), err
}

func sweep(_ context.Context, remnants []wire.Remnant) (struct{}, error) {
	return struct{}{}, errors.Join(nft.Sweep(remnants), netem.Sweep(remnants))
}

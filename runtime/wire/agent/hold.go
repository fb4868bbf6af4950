//go:build linux

package agent

import (
	"errors"
	"hash/fnv"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/handover"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/netem"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/nfqueue"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// holder holds packets back.
type holder interface {
	set(t wire.Topology, subnets directory, effects map[wire.Pair]wire.Effect) error
	// stats returns what was measured on each pair, nil if the holder measures nothing.
	stats() (map[wire.Pair]nfqueue.Stat, error)
	// selected returns what a fault with wire.Fault.Selective did since it was injected.
	selected(id string) (nfqueue.Selected, error)
	// number returns the number of the kernel's queue, 0 if the holder does not use one.
	number() uint16
	Close() error
}

type inUserSpace struct{ *nfqueue.Queue }

func (h inUserSpace) set(_ wire.Topology, d directory, effects map[wire.Pair]wire.Effect) error {
	return h.Set(effects, d.subnets)
}
func (h inUserSpace) stats() (map[wire.Pair]nfqueue.Stat, error)   { return h.Stats() }
func (h inUserSpace) selected(id string) (nfqueue.Selected, error) { return h.Selected(id) }
func (h inUserSpace) number() uint16                               { return h.Number() }

type inKernel struct{ *netem.Lanes }

func (h inKernel) set(t wire.Topology, _ directory, effects map[wire.Pair]wire.Effect) error {
	return h.Set(t, effects)
}
func (inKernel) stats() (map[wire.Pair]nfqueue.Stat, error) { return nil, nil }
func (inKernel) selected(string) (nfqueue.Selected, error)  { return nfqueue.Selected{}, nil }
func (inKernel) number() uint16                             { return 0 }

// probe finds out what the kernel offers. netem is the last choice: docs/adr/0004 gives the reasons.
func probe(machine string) nft.Found {
	if machine != "" {
		return nft.ProbePods() // without netem, which needs the lab's own bridges
	}
	found := nft.Probe()
	if found.Place == nft.NoPlace || found.Means != nft.NoMeans {
		return found
	}
	if err := netem.Probe(); err == nil {
		found.Means = nft.Elsewhere
	} else {
		found.WhyMeans += "; " + err.Error()
	}
	return found
}

// cannotHold returns the error for faults that need packets to wait, on a kernel that offers no way to do it.
func (a *Agent) cannotHold() error {
	const needs = "cut and loss work without it; others need a kernel with NFQUEUE (CONFIG_NFT_QUEUE) " +
		"or netem (CONFIG_NET_SCH_NETEM)"
	return hint.Wrap(errors.New("the engine's kernel cannot delay packets: "+a.found.WhyMeans),
		"%s", diagnosis.KernelAdvice(diagnosis.UnderSELinux(), needs))
}

// queueNumbers is how many of the kernel's queue numbers are tried to find a free one.
const queueNumbers = 64

// queues returns the numbers of the kernel's queues that this lab tries.
func (a *Agent) queues() []uint16 {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(a.topology.Project))
	first := 1 + hash.Sum32()%(1<<16-1-queueNumbers)
	var numbers []uint16
	for i := range uint32(queueNumbers) {
		numbers = append(numbers, uint16(first+i))
	}
	return numbers
}

func (a *Agent) openHolder() error {
	switch a.found.Means {
	case nft.NoMeans:
		return a.cannotHold()
	case nft.Elsewhere:
		lanes, err := netem.Open(a.topology.Project)
		if err != nil {
			return err
		}
		a.holder = inKernel{lanes}
		return nil
	}
	q, err := nfqueue.Open(a.queues(), a.options.Seed)
	if err != nil {
		return err
	}
	a.holder = inUserSpace{q}
	a.openKeeper()
	return nil
}

func (a *Agent) closeHolder() error {
	err := a.holder.Close()
	a.holder = nil
	return errors.Join(err, a.closeIdleKeeper())
}

// openKeeper tells the wires of other labs that packets wait in a queue of this one.
func (a *Agent) openKeeper() {
	if a.keeper != nil {
		return
	}
	var err error
	if a.keeper, err = handover.Listen(); err != nil {
		a.log.Warn("removing another lab will drop the packets that wait", "why", err)
	}
}

func (a *Agent) closeIdleKeeper() error {
	if a.keeper == nil || a.hasQueue() {
		return nil
	}
	err := a.keeper.Close()
	a.keeper = nil
	if err := nft.RemoveRetiredFences(); err != nil {
		a.log.Warn("the empty tables of removed copies stay", "why", err)
	}
	return err
}

func (a *Agent) hasQueue() bool { return a.holder != nil || a.proxy != nil }

func (a *Agent) setHolder(effects map[wire.Pair]wire.Effect) error {
	if a.holder == nil {
		return nil
	}
	return a.holder.set(*a.topology, a.directory, effects)
}

// holdable returns an error if the fault, together with the active ones, can be applied to none of its pairs.
func (a *Agent) holdable(f wire.Fault) error {
	switch {
	case !f.Queued():
		return nil
	case a.found.Means == nft.NoMeans:
		return a.cannotHold()
	case a.found.Means != nft.Elsewhere:
		return nil
	case f.Kind == wire.Reset || f.Selective():
		return hint.Wrap(errors.New("the engine's kernel cannot hand packets to the helper, which would examine them: "+a.found.WhyMeans),
			"cut, loss and delay work without it, for all packets of a link")
	}
	faults := []wire.Fault{f}
	for _, s := range a.faults {
		faults = append(faults, *s.record.Link)
	}
	effects := wire.Effects(*a.topology, faults)
	var why error
	for _, pair := range wire.Pairs(*a.topology, f) {
		if why = netem.Possible(*a.topology, pair, effects[pair]); why == nil {
			return nil
		}
	}
	return why
}

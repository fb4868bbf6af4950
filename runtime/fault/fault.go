// Package fault injects faults into a lab and heals them. Link faults (cut, delay, loss, ...) are applied, expired and
// healed by the wire helper. Node faults (kill, pause, cpu, ...) are applied through the engine.
//
//	injector := fault.New(engine, wire.NewClient(client), fault.Options{Project: "sharded-redis"})
//	faults, err := injector.Inject(ctx, fault.Spec{Kind: "kill", Targets: []string{"redis-2"}, For: 10 * time.Second})
//	healed, err := injector.Heal(ctx, faults[0].ID)
//
// Every fault is written to the lab's journal before it is applied, with everything needed to undo it, so any later
// process can heal it. Expired faults on nodes are healed by the process that Inject starts, and by every later
// HealOverdue.
//
// To add a kind, write a file and add a line to Kinds.
package fault

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Spec describes a fault to inject.
type Spec struct {
	// ID lets a node fault that is injected again keep its ID. "" means a new one.
	ID   string `json:"id,omitempty"`
	Kind string `json:"kind"`
	// Targets are nodes, services, patterns such as redis-*, or labels such as label:tier=cache. Link faults also accept a->b (one
	// direction), a<->b, and a,b|c,d for partitions.
	Targets []string `json:"targets"`
	// For is the duration of the fault. 0 means until it is healed.
	For time.Duration `json:"for_ns,omitempty"`
	// Backstop means that the caller will heal the fault, and For only ends it if the caller is killed first. The
	// caller can renew For like a lease, with Injector.Extend.
	Backstop bool `json:"backstop,omitempty"`
	// Params contains the parameters of the kind, by name.
	Params Params `json:"params,omitempty"`
	// Random applies the fault to one of the nodes in Targets, or of all nodes of the lab if Targets is empty, chosen
	// with Seed.
	Random bool   `json:"random,omitempty"`
	Seed   uint64 `json:"seed,omitempty"`
	// Share is the fraction of the targets that a random fault is applied to, above 0 and at most 1, but at least one target. 0 means a single one.
	Share float64 `json:"share,omitempty"`
}

// Kind is a kind of fault. It also implements LinkKind or NodeKind.
type Kind interface {
	Help() Help
	Traits() Traits
}

// Help describes a kind.
type Help struct {
	Name    string  `json:"name"`
	Summary string  `json:"summary"`
	On      string  `json:"on"` // links or nodes
	Params  []Param `json:"params"`
	Example string  `json:"example"` // the arguments of `ddsctl fault inject`
	// Presets are parameters that are useful to choose from, as arguments. The dashboard offers them.
	Presets [][]string `json:"-"`
}

// Param is a parameter of a kind.
type Param struct {
	Name     string `json:"name"`
	Usage    string `json:"usage"`
	Default  string `json:"default,omitempty"`
	Required bool   `json:"required,omitempty"`
	// List means that the value can be a list with commas. FaultEach means that each of several values can get a fault
	// of its own, which is impossible if a node has at most one fault of the kind.
	List      bool `json:"-"`
	FaultEach bool `json:"-"`
}

// The kinds of targets.
const (
	OnLinks = "links"
	OnNodes = "nodes"
)

// LinkKind is a kind of fault that the wire helper applies to links.
type LinkKind interface {
	Kind
	// Faults translates targets into requests for the wire helper.
	Faults(targets []string, p Params) ([]wire.Fault, error)
}

// NodeKind is a kind of fault that the engine applies to nodes.
type NodeKind interface {
	Kind
	// Before returns what Undo needs to know about the node, or an error if the fault cannot be applied to it. standing
	// contains the active faults on the node, oldest first. Before changes nothing.
	Before(node engine.Detail, p Params, standing []Standing) (Before, error)
	// Apply applies the fault to the node. standing contains the other active faults on it.
	Apply(ctx context.Context, e Engine, node engine.Detail, p Params, before Before, standing []Standing) error
	// Undo restores the node's previous state as far as the other active faults allow. It returns nil if there is
	// nothing to undo.
	Undo(ctx context.Context, e Engine, node engine.Detail, p Params, before Before, standing []Standing) error
	// Holds reports whether the fault has an effect, as far as the node's details show. A setting alone is no effect.
	Holds(node engine.Detail, p Params, before Before) wire.Verdict
}

// Before is the state of a node before any fault of its kind, which Undo restores.
type Before struct {
	Running  bool   `json:"running,omitempty"`
	Paused   bool   `json:"paused,omitempty"`
	NanoCPUs int64  `json:"nano_cpus,omitempty"`
	Memory   int64  `json:"memory,omitempty"`
	Path     string `json:"path,omitempty"` // of the file that fills a disk, or of the link to a process
	// Swap is the node's engine.Detail.SwapBytes.
	Swap int64 `json:"swap,omitempty"`
	// OOMKilled and Throttled are what the node's limits had done to it already. Throttled is nil if it is unknown.
	OOMKilled bool   `json:"oom_killed,omitempty"`
	Throttled *int64 `json:"throttled,omitempty"`
	// Started is the time of the node's last start.
	Started time.Time `json:"started,omitzero"`
	// For is the duration of the fault. 0 means until it is healed.
	For time.Duration `json:"for_ns,omitempty"`
}

// Standing is another active fault on a node.
type Standing struct {
	Kind   string
	Params Params
	Before Before
}

// Engine contains the engine's methods that node faults need.
type Engine interface {
	State(ctx context.Context, project string) (engine.State, error)
	Detail(ctx context.Context, id string) (engine.Detail, error)
	Exec(ctx context.Context, id string, spec engine.ExecSpec) (int, error)
	UpdateContainer(ctx context.Context, id string, r engine.Resources) error
	Life
}

// Life contains the methods that start, stop and freeze containers.
type Life interface {
	StartContainer(ctx context.Context, id string) error
	StopContainer(ctx context.Context, id string, grace *time.Duration) error
	RestartContainer(ctx context.Context, id string, grace *time.Duration) error
	KillContainer(ctx context.Context, id, signal string) error
	WaitContainer(ctx context.Context, id string) (int, error)
	PauseContainer(ctx context.Context, id string) error
	UnpauseContainer(ctx context.Context, id string) error
}

// Kinds returns all kinds in the order in which the help lists them.
func Kinds() []Kind {
	return []Kind{
		kill{}, stop{}, restart{}, pause{}, cpu{}, memory{}, disk{}, fileIO{ioRole}, stress{}, dns{dnsRole}, clock{clockRole},
		cut{}, isolate{}, partition{}, delay{}, loss{}, rate{}, reorder{}, duplicate{}, reset{}, corrupt{}, slowClose{},
		request{},
	}
}

// Lookup returns the kind with the given name.
func Lookup(name string) (Kind, error) {
	var names []string
	for _, k := range Kinds() {
		if k.Help().Name == name {
			return k, nil
		}
		names = append(names, k.Help().Name)
	}
	return nil, hint.Wrap(fmt.Errorf("unknown fault %q", name), "the faults are: %s", strings.Join(names, ", "))
}

// Validate checks everything that can be checked without a running lab.
func (s Spec) Validate() error {
	kind, err := Lookup(s.Kind)
	if err != nil {
		return err
	}
	help := kind.Help()
	if err := s.Params.check(help); err != nil {
		return err
	}
	if s.For < 0 {
		return fmt.Errorf("%s: invalid duration %v", s.Kind, s.For)
	}
	if s.Share != 0 && (!s.Random || !(s.Share > 0 && s.Share <= 1)) {
		return fmt.Errorf("%s: a share of %g is not above 0 and at most 1, or the fault is not random", s.Kind, s.Share)
	}
	if err := checkTargets(s.Targets); err != nil {
		return err
	}
	if len(s.Targets) == 0 && !s.Random {
		return hint.Wrap(fmt.Errorf("%s: no target", s.Kind), "name %s, or use --random; for example: ddsctl fault inject %s", targetWords(help.On), help.Example)
	}
	targets := s.Targets
	if s.Random {
		targets = []string{"anybody"}
	}
	switch k := kind.(type) {
	case LinkKind:
		if k.Traits().Scope == ScopeGroups && s.Random {
			return hint.Wrap(fmt.Errorf("%s: --random cannot choose groups of nodes", s.Kind),
				"use isolate with --random")
		}
		_, err = k.Faults(targets, s.Params)
	case NodeKind:
		for _, target := range targets {
			if strings.ContainsAny(target, "<>|") {
				return hint.Wrap(fmt.Errorf("%s: %q is a link, but %s applies to nodes", s.Kind, target, s.Kind), "ddsctl fault inject %s", help.Example)
			}
		}
		if v, ok := k.(interface{ validate(Params) error }); ok {
			err = v.validate(s.Params)
		}
	}
	return err
}

func targetWords(on string) string {
	if on == OnNodes {
		return "a node or a service"
	}
	return "a node or a link a->b"
}

// undo is what the journal stores about a node fault. Params and Backstop have the same keys as in a Spec, so
// that it can be decoded into one.
type undo struct {
	Params   Params       `json:"params,omitempty"`
	Nodes    []undoNode   `json:"nodes"`
	Verified wire.Verdict `json:"verified,omitempty"`
	Backstop bool         `json:"backstop,omitempty"`
}

type undoNode struct {
	Name   string `json:"name"`
	ID     string `json:"id"`
	Before Before `json:"before"`
	// Sharing contains the IDs of containers that were running and used a namespace of the node.
	Sharing []string `json:"sharing,omitempty"`
}

func (u undo) encode() json.RawMessage {
	raw, err := json.Marshal(u)
	if err != nil {
		panic(err) // strings, numbers and maps of strings can always be encoded
	}
	return raw
}

func undoOf(r wire.Record) (undo, error) {
	var u undo
	if err := json.Unmarshal(r.Undo, &u); err != nil {
		return u, fmt.Errorf("fault %s in the journal: %w", r.ID, err)
	}
	return u, nil
}

// of returns the faults of one kind.
func of(kind string, all []Standing) []Standing {
	return slices.DeleteFunc(slices.Clone(all), func(s Standing) bool { return s.Kind != kind })
}

// standing returns the recorded faults on a container, without the one whose ID is except.
func standing(records []wire.Record, id, except string) []Standing {
	var all []Standing
	for _, r := range records {
		if r.Link != nil || r.ID == except {
			continue
		}
		u, err := undoOf(r)
		if err != nil {
			continue // written by another version: it cannot be combined with other faults, but List still shows it
		}
		for _, n := range u.Nodes {
			if n.ID == id {
				all = append(all, Standing{Kind: r.Kind, Params: u.Params, Before: n.Before})
			}
		}
	}
	return all
}

package action

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/tui/act"
)

// Inject injects faults.
type Inject struct {
	Opaque

	// Spec has only its Kind if a shell computes the rest.
	Spec fault.Spec
}

// lasts reports whether there is a fault afterwards. A restart ends by itself.
func (i Inject) lasts() bool { return !fault.TraitsOf(i.Spec.Kind).Instant }

// named reports whether Snapshots can show that a fault has the targets of this one. They have no labels, and do not
// say from which links a random one was chosen.
func (i Inject) named() bool {
	kind, err := fault.Lookup(i.Spec.Kind)
	_, onLinks := kind.(fault.LinkKind)
	labelled := slices.ContainsFunc(i.Spec.Targets, func(t string) bool { return strings.Contains(t, "label:") })
	return err == nil && len(i.Spec.Targets) > 0 && !labelled && (!onLinks || !i.Spec.Random)
}

// Reversible reports whether there is something to heal, or a declared way back.
func (i Inject) Reversible() bool { return i.lasts() || i.Back != nil }

// Observable reports whether the faults can be recognized.
func (i Inject) Observable() bool { return i.lasts() && i.named() }

// InEffect reports whether each target has the fault, whoever has injected it.
func (i Inject) InEffect(s telemetry.Snapshot) State {
	if !i.Observable() || s.Time.IsZero() {
		return Unknown
	}
	_, complete := i.find(s)
	return stateOf(complete)
}

// Undo heals the faults that the targets have. If those are not known, it heals all of this kind.
func (i Inject) Undo(s telemetry.Snapshot, l act.Lab) Change {
	if i.Back != nil {
		return i.Back
	}
	if ids, _ := i.find(s); len(ids) > 0 {
		return NewHeal(l, ids...)
	}
	return nil
}

// find returns the IDs of the faults that this change would inject, and whether none is missing.
func (i Inject) find(s telemetry.Snapshot) (ids []string, complete bool) {
	faults := slices.DeleteFunc(slices.Clone(s.Faults), func(f telemetry.Fault) bool { return f.Kind != i.Spec.Kind })
	wanted := i.wanted(s.Nodes)
	for _, f := range faults {
		if slices.ContainsFunc(wanted, func(is matcher) bool { return is(f) }) {
			ids = append(ids, f.ID)
		}
	}

	missing := slices.ContainsFunc(wanted, func(is matcher) bool { return !slices.ContainsFunc(faults, is) })
	return ids, len(ids) > 0 && (i.Spec.Random || !missing)
}

// matcher recognizes the fault on one link or node, among those of the right kind.
type matcher = func(telemetry.Fault) bool

func (i Inject) wanted(nodes []telemetry.Node) (all []matcher) {
	if !i.named() {
		return []matcher{func(telemetry.Fault) bool { return true }}
	}

	kind, _ := fault.Lookup(i.Spec.Kind)
	if onLinks, ok := kind.(fault.LinkKind); ok {
		links, _ := onLinks.Faults(i.Spec.Targets, i.Spec.Params) // the command reports its mistakes
		for _, l := range links {
			all = append(all, func(f telemetry.Fault) bool { return f.Target == l.Target() && f.Detail == l.Detail() })
		}
		return all
	}

	targets := strings.Join(i.Spec.Targets, ",")
	for _, n := range nodes {
		if slices.ContainsFunc(strings.Split(targets, ","), func(target string) bool { return names(target, n) }) {
			all = append(all, func(f telemetry.Fault) bool {
				return f.Target == targets || slices.Contains(f.Nodes, n.Name)
			})
		}
	}
	return all
}

// names reports whether a target is a node's name, its service, or a pattern for one of them.
func names(target string, n telemetry.Node) bool {
	if n.Role == engine.HelperClient { // it has to be named
		return target == n.Name
	}
	all := []string{n.Name, n.Service, engine.ReplicaName(n.Service, n.Number)}
	return slices.ContainsFunc(all, func(name string) bool {
		matches, _ := wire.Match(target, name) // an invalid pattern matches nothing
		return matches
	})
}

// Heal heals faults.
type Heal struct {
	Opaque

	IDs []string
	All bool
}

// NewHeal returns the change that heals one or more faults.
func NewHeal(l act.Lab, ids ...string) Heal {
	h := Heal{IDs: ids,
		Act: l.Heal(ids[0])}
	h.Args = append(h.Args, ids[1:]...)
	return h
}

// NewHealAll returns the change that heals all faults.
func NewHealAll(l act.Lab) Heal {
	h := Heal{All: true,
		Act: l.HealAll()}
	return h
}

// Heals reports whether the change ends a fault.
func (h Heal) Heals(f telemetry.Fault) bool { return h.All || slices.Contains(h.IDs, f.ID) }

// Observable returns true.
func (Heal) Observable() bool { return true }

// InEffect reports whether the faults are gone.
func (h Heal) InEffect(s telemetry.Snapshot) State {
	return stateOf(!slices.ContainsFunc(s.Faults, h.Heals))
}

package action

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/tui/act"
)

// Inject injects faults.
type Inject struct {
	Opaque

	// Spec has only its Kind if a shell computes the rest.
	Spec fault.Spec
}

// Lasts reports whether there is a fault to heal afterwards. A restart ends by itself.
func (i Inject) Lasts() bool { return i.Spec.Kind != "restart" }

// Heal heals faults.
type Heal struct {
	Opaque

	IDs []string
	All bool
}

// NewHeal returns the change that heals one or more faults.
func NewHeal(l act.Lab, ids ...string) Heal {
	h := Heal{IDs: ids}
	h.Act = l.Heal(ids[0])
	h.Args = append(h.Args, ids[1:]...)
	return h
}

// NewHealAll returns the change that heals all faults.
func NewHealAll(l act.Lab) Heal {
	h := Heal{All: true}
	h.Act = l.HealAll()
	return h
}

// Heals reports whether the change ends a fault.
func (h Heal) Heals(id string) bool { return h.All || slices.Contains(h.IDs, id) }

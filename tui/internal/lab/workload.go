package lab

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	drawn "github.com/ddsctl/ddsctl/scenarios/diagram"
)

// Workload is the workload whose results the panels show.
type Workload struct {
	Name string

	pinned string // the one that the user has chosen
}

// Choose shows a workload for as long as it runs.
func (w *Workload) Choose(name string) { w.Name, w.pinned = name, name }

// follow selects a workload that reaches the selected node, unless the user has chosen one. It prefers one that
// is harmed, then the one on display, and then the busiest.
func (w *Workload) follow(s telemetry.Snapshot, selected string) {
	named := func(name string) func(telemetry.Traffic) bool {
		return func(t telemetry.Traffic) bool { return t.Workload == name }
	}
	unharmed := func(t telemetry.Traffic) bool {
		const minErrors = 0.05
		return t.Steadied().ErrorRate() < minErrors && !drawn.Stalled(t)
	}

	candidates := s.Traffic
	if slices.ContainsFunc(candidates, named(w.pinned)) {
		w.Name = w.pinned
		return
	}
	if reaching := drawn.Reaching(s, selected); len(reaching) > 0 {
		candidates = reaching
	}
	if harmed := slices.DeleteFunc(slices.Clone(candidates), unharmed); len(harmed) > 0 {
		candidates = harmed
	}

	if len(candidates) > 0 && !slices.ContainsFunc(candidates, named(w.Name)) {
		byRate := func(a, b telemetry.Traffic) int { return cmp.Compare(a.Asked, b.Asked) }
		w.Name = slices.MaxFunc(candidates, byRate).Workload
	}
}

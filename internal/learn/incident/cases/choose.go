package cases

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Order returns the cases of a level, or of all levels for "", in the order of a seed. A case with that seed comes first.
// The order of two cases does not depend on the others, so most seeds keep their case when cases are added.
func Order(all []Case, level Level, seed uint64) []Case {
	all = slices.DeleteFunc(slices.Clone(all), func(c Case) bool { return level != "" && c.Level != level })
	rank := func(c Case) []byte {
		if c.Seed == seed && !c.Generated {
			return nil
		}
		cause := c.Fault
		if cause == nil {
			cause = []string{fmt.Sprint(c.Seed)}
		}
		sum := sha256.Sum256(fmt.Appendf(nil, "%d %q", seed, cause))
		return sum[:]
	}
	slices.SortStableFunc(all, func(a, b Case) int { return bytes.Compare(rank(a), rank(b)) })
	return all
}

// Machine is what an engine offers.
type Machine struct {
	engine.Info
	// Wire is nil until a lab runs, because only its wire can find that out.
	Wire *wire.Capabilities
}

// Runs reports whether the faults of a case can be injected.
func (m Machine) Runs(c Case) bool {
	return (c.Fault == nil || m.injects(c.Fault)) && (c.Decoy == nil || m.injects(c.Decoy))
}

// Optional returns the cases that need an x86-64 processor, as LAB/EXERCISE in a class.
func Optional(all []Case) (names []string) {
	arm := Machine{Arch: "aarch64"}
	for _, c := range all {
		if !arm.Runs(c) {
			names = append(names, c.Progress()+"/"+c.Exercise().ID)
		}
	}
	return names
}

func (m Machine) injects(words []string) bool {
	spec, _ := fault.Parse(words) // it was validated
	switch traits := fault.TraitsOf(spec.Kind); {
	case traits.Traces:
		return m.Arch == "amd64" || m.Arch == "x86_64"
	case traits.NeedsCgroups():
		return !m.Rootless || m.CgroupVersion == "2"
	}
	kind, _ := fault.Lookup(spec.Kind)
	onLinks, ok := kind.(fault.LinkKind)
	if !ok || m.Wire == nil {
		return true
	}
	faults, _ := onLinks.Faults(spec.Targets, spec.Params)
	return !slices.ContainsFunc(faults, func(f wire.Fault) bool { return !m.offers(f).Available() })
}

// offers returns the capability that a fault on links needs.
func (m Machine) offers(f wire.Fault) wire.Capability {
	switch {
	case f.Kind == wire.Request:
		return m.Wire.Proxy
	case f.Selective(), f.Kind == wire.Reset:
		return m.Wire.Reset
	case f.Kind == wire.Cut:
		return m.Wire.Cut
	case f.Kind == wire.Loss:
		return m.Wire.Loss
	case f.Kind == wire.Duplicate:
		return m.Wire.Duplicate
	}
	return m.Wire.Delay
}

// Generate returns cases for a lab that has none, from its healthy topology. A fault two or more links behind the node
// that the users call is hard. Users may not feel them.
func Generate(lab string, seed uint64, s telemetry.Snapshot) (all []Case) {
	hops := distances(s)
	add := func(level Level, node, cause string, words ...string) {
		if hops[node] > 2 && level == Medium {
			level = Hard
		}
		all = append(all, Case{Lab: lab, Seed: seed, Level: level, Fault: words, Cause: cause, Generated: true})
	}
	for _, n := range s.Nodes {
		if hops[n.Name] > 0 && n.Phase == engine.PhaseRunning {
			add(Easy, n.Name, n.Name+" had crashed.", "kill", n.Name)
			add(Easy, n.Name, n.Name+" was frozen: its connections stayed open, but it answered nothing.", "pause", n.Name)
		}
	}
	for _, l := range links(s) {
		if from, to := l[0], l[1]; hops[from] > 0 {
			link, packets := from+"->"+to, "The packets from "+from+" to "+to
			add(Medium, to, packets+" arrived late.", "delay", link, "--delay", "400ms")
			add(Medium, to, packets+" were often lost, and had to be sent again.", "loss", link, "--probability", "25%")
			add(Medium, to, packets+" did not arrive.", "cut", link)
		}
	}
	return all
}

// distances returns the number of links from the users to each node that their requests can reach.
func distances(s telemetry.Snapshot) map[string]int {
	hops, all := map[string]int{}, links(s)
	for changed := true; changed; {
		changed = false
		for _, l := range all {
			from, reached := hops[l[0]]
			if known, ok := hops[l[1]]; (reached || isClient(l[0], s)) && (!ok || from+1 < known) {
				hops[l[1]], changed = from+1, true
			}
		}
	}
	return hops
}

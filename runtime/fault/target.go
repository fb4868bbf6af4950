package fault

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// labelPrefix starts a target label:KEY=VALUE, which stands for all nodes with this label. VALUE may be a pattern.
const labelPrefix = "label:"

// IsTarget reports whether a word can only be a target, and not the name of a lab.
func IsTarget(word string) bool {
	return strings.HasPrefix(word, labelPrefix) || wire.IsPattern(word) || word == wire.Any ||
		strings.ContainsAny(word, ">,|")
}

// checkTargets checks the form of patterns and labels.
func checkTargets(all []string) error {
	for _, target := range all {
		for _, name := range strings.FieldsFunc(target, func(r rune) bool { return strings.ContainsRune("<>|, ", r) }) {
			pattern := name
			if label, ok := strings.CutPrefix(name, labelPrefix); ok {
				key, value, both := strings.Cut(label, "=")
				if !both || key == "" {
					return hint.Wrap(fmt.Errorf("target %q: a label needs a key and a value", target), "write label:KEY=VALUE, for example label:tier=cache")
				}
				pattern = value
			}
			if _, err := wire.Match(pattern, ""); err != nil {
				return fmt.Errorf("target %q: %w", target, err)
			}
		}
	}
	return nil
}

// targets returns the containers with the given names, by node name. A name is a node, a service for all its nodes, or a pattern.
// Without names, it returns all nodes of the lab. It never returns the wire helper, which keeps the journal.
func targets(state engine.State, lists []string) (map[string]engine.Container, error) {
	nodeNames := engine.NodeNames(state.Containers)
	named, nodes := map[string][]engine.Container{}, map[string]engine.Container{}
	add := func(name string, c engine.Container) { named[name] = append(named[name], c) }
	for _, c := range state.Containers {
		if c.Helper() != engine.HelperWire {
			nodes[nodeNames[c.ID]] = c
		}
	}
	for name, c := range nodes {
		add(name, c)
		if nodes[c.Service].ID == "" {
			add(c.Service, c)
		}
	}
	for _, c := range nodes {
		if numbered := engine.ReplicaName(c.Service, c.Number); len(named[numbered]) == 0 {
			add(numbered, c) // the only replica is called SERVICE
		}
	}
	wanted := []string{wire.Any}
	if len(lists) > 0 {
		var err error
		if wanted, err = names(lists); err != nil {
			return nil, err
		}
	}
	chosen := map[string]engine.Container{}
	for _, name := range wanted {
		found := named[name]
		if name == wire.Any || wire.IsPattern(name) {
			for other, containers := range named {
				ok, err := wire.Match(name, other)
				if err != nil {
					return nil, err
				}
				if ok { // the traffic client has to be named
					found = append(found, slices.DeleteFunc(slices.Clone(containers), func(c engine.Container) bool { return c.Helper() != "" })...)
				}
			}
		}
		if len(found) == 0 && len(lists) > 0 {
			all := strings.Join(slices.Sorted(maps.Keys(nodes)), ", ")
			return nil, hint.Wrap(fmt.Errorf("no node or service %q: %w", name, engine.ErrNotFound), "the nodes are %s", cmp.Or(all, "none: is the lab running?"))
		}
		for _, c := range found {
			chosen[nodeNames[c.ID]] = c
		}
	}
	return chosen, nil
}

// unlabelled replaces labels in targets by the names of the nodes that have them.
func unlabelled(state engine.State, texts []string) ([]string, error) {
	nodeNames := engine.NodeNames(state.Containers)
	var failed error
	replace := func(names []string) []string {
		var all []string
		for _, name := range names {
			label, ok := strings.CutPrefix(name, labelPrefix)
			if !ok {
				all = append(all, name)
				continue
			}
			key, pattern, _ := strings.Cut(label, "=")
			before := len(all)
			for _, c := range state.Containers {
				value, has := c.Labels[key]
				if ok, err := wire.Match(pattern, value); err == nil && ok && has && c.Helper() == "" {
					all = append(all, nodeNames[c.ID])
				}
			}
			if len(all) == before {
				failed = hint.Wrap(fmt.Errorf("no node has the label %s: %w", label, engine.ErrNotFound), "labels are in the Compose file: services.NAME.labels")
			}
		}
		return all
	}
	resolved := make([]string, len(texts))
	for i, text := range texts {
		resolved[i] = text
		if !strings.Contains(text, labelPrefix) {
			continue
		}
		f, err := wire.ParseTarget(text)
		if err != nil {
			return nil, err
		}
		f.From, f.To = replace(f.From), replace(f.To)
		for n := range f.Sets {
			f.Sets[n] = replace(f.Sets[n])
		}
		if failed != nil {
			return nil, failed
		}
		resolved[i] = f.Target()
	}
	return resolved, nil
}

// Choose picks the targets of a random fault: one of the nodes or links that its targets stand for, or Share of them. expand
// returns the names of the running nodes that a list of names stands for; without names, those of all nodes. The same Seed picks the same targets.
func (s Spec) Choose(expand func(names []string) ([]string, error)) ([]string, error) {
	type link struct{ from, arrow, to string } // a node has only from
	var all []link
	if len(s.Targets) == 0 {
		nodes, err := expand(nil)
		if err != nil {
			return nil, err
		}
		for _, node := range nodes {
			all = append(all, link{from: node})
		}
	}
	side := func(names []string) ([]string, error) {
		var nodes []string
		for _, name := range names {
			switch name {
			case wire.Host, wire.Outside:
				nodes = append(nodes, name)
				continue
			}
			of := []string{name}
			if name == wire.Any {
				of = nil
			}
			found, err := expand(of)
			if err != nil {
				return nil, err
			}
			nodes = append(nodes, found...)
		}
		return nodes, nil
	}
	for _, target := range s.Targets {
		f, err := wire.ParseTarget(target)
		if err != nil {
			return nil, err
		}
		from, err := side(f.From)
		if err != nil {
			return nil, err
		}
		if f.Target() == strings.Join(f.From, ",") {
			for _, node := range from {
				all = append(all, link{from: node})
			}
			continue
		}
		to, err := side(f.To)
		if err != nil {
			return nil, err
		}
		arrow := "->"
		if f.Both {
			arrow = "<->"
		}
		for _, a := range from {
			for _, b := range to {
				if a != b {
					all = append(all, link{a, arrow, b})
				}
			}
		}
	}
	slices.SortFunc(all, func(a, b link) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.arrow, b.arrow), cmp.Compare(a.to, b.to))
	})
	all = slices.Compact(all)
	if len(all) == 0 {
		return nil, fmt.Errorf("%s: no running node to choose from", s.Kind)
	}
	random := rand.New(rand.NewPCG(s.Seed, 0))
	if s.Share == 0 {
		one := all[random.IntN(len(all))]
		return []string{one.from + one.arrow + one.to}, nil
	}
	count := max(1, int(math.Round(s.Share*float64(len(all)))))
	picked := random.Perm(len(all))[:count]
	slices.Sort(picked)
	// Nodes become one target, and so do links from the same node.
	var chosen []string
	for i, n := range picked {
		one := all[n]
		last := link{arrow: "none"}
		if i > 0 {
			last = all[picked[i-1]]
		}
		switch {
		case one.arrow == "" && last.arrow == "":
			chosen[len(chosen)-1] += "," + one.from
		case one.arrow != "" && one.arrow == last.arrow && one.from == last.from:
			chosen[len(chosen)-1] += "," + one.to
		default:
			chosen = append(chosen, one.from+one.arrow+one.to)
		}
	}
	return chosen, nil
}

package design

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/fault"
)

// addressPlaceholder in the command of a step is the address of the node that the check's fault hits.
const addressPlaceholder = "{address}"

// placeholder in a fault repeats its check for each victim that it selects.
var placeholder = lazyre.New(`\{([\w=-]+)\}`)

// victim is a node, or a group of nodes that fail together.
type victim struct {
	placeholder string
	group       string // the name of a group
	nodes       []node
}

func (v victim) names() (names []string) {
	for _, n := range v.nodes {
		names = append(names, n.name)
	}
	return names
}

func (v victim) String() string {
	if v.group == "" {
		return v.nodes[0].String()
	}
	return fmt.Sprintf("%s (%s)", v.group, strings.Join(v.names(), ", "))
}

// victims returns the victims of a check's faults, and reports whether it has a placeholder for any.
func (b *Brief) victims(d design, c format.Check) (all []victim, selects bool) {
	for _, step := range c.Steps {
		for _, found := range placeholder.FindAllStringSubmatch(strings.Join(step.Inject, " "), -1) {
			if all, selects = b.selected(d, found[1]); selects {
				for i := range all {
					all[i].placeholder = found[0]
				}
				return all, true
			}
		}
	}
	return nil, false
}

// selected returns the victims for the word in a placeholder, and reports whether it knows that word.
func (b *Brief) selected(d design, word string) (all []victim, known bool) {
	each := func(wanted func(node) bool) []victim {
		for _, n := range d.nodes() {
			if wanted(n) {
				all = append(all, victim{nodes: []node{n}})
			}
		}
		return all
	}
	setting, item, isSetting := strings.Cut(word, "=")
	switch {
	case word == "node":
		return each(func(node) bool { return true }), true
	case slices.ContainsFunc(b.Format.Design.Parts, func(p format.Part) bool { return p.Name == word }):
		return each(func(n node) bool { return n.part == word }), true
	case word == "backend":
		return each(func(n node) bool { return !strings.HasPrefix(n.name, frontPrefix) }), true
	case word == "rack":
		all = []victim{{group: "rack A"}, {group: "rack B"}}
		for i, n := range d.nodes() {
			all[i%2].nodes = append(all[i%2].nodes, n)
		}
	case isSetting:
		all = []victim{{group: fmt.Sprintf("all nodes with %s in %s", item, setting)}}
		for _, s := range d.services {
			if s.lists(setting, item) {
				all[0].nodes = append(all[0].nodes, s.nodes()...)
			}
		}
	default:
		return nil, false
	}
	return slices.DeleteFunc(all, func(v victim) bool { return len(v.nodes) == 0 }), true
}

// suspects returns the victims with a node of a service, or all of them if there are none.
func (d design) suspects(all []victim, name string) []victim {
	at := slices.IndexFunc(d.services, func(s service) bool { return s.name == name })
	if at < 0 {
		return all
	}
	own := func(n node) bool { return slices.Contains(d.services[at].nodes(), n) }
	hit := slices.DeleteFunc(slices.Clone(all), func(v victim) bool { return !slices.ContainsFunc(v.nodes, own) })
	if len(hit) == 0 {
		return all
	}
	return hit
}

// aim returns a check as it runs for the victim. A word with the placeholder is repeated for each node of a group.
func (v victim) aim(c format.Check, address string) format.Check {
	c.Steps = slices.Clone(c.Steps)
	for i, step := range c.Steps {
		c.Steps[i].Inject = nil
		for _, word := range step.Inject {
			names := v.names()
			if !strings.Contains(word, v.placeholder) {
				names = names[:1]
			}
			for _, name := range names {
				c.Steps[i].Inject = append(c.Steps[i].Inject, strings.ReplaceAll(word, v.placeholder, name))
			}
		}
		if needsAddress(step) {
			run := *step.Run
			run.Run = slices.Clone(run.Run)
			run.Run[slices.Index(run.Run, addressPlaceholder)] = address
			c.Steps[i].Run = &run
		}
	}
	return c
}

func needsAddress(s format.Step) bool {
	return s.Run != nil && slices.Contains(s.Run.Run, addressPlaceholder)
}

func injects(s format.Step) bool { return s.Inject != nil }

// withoutFaults returns a check without its faults, and without the steps that prepare a victim for them.
func withoutFaults(c format.Check) format.Check {
	c.Steps = slices.DeleteFunc(slices.Clone(c.Steps), func(s format.Step) bool {
		return injects(s) || needsAddress(s) || s.Await != ""
	})
	return c
}

// damagedBy begins the sentence about the data that a check's fault has damaged.
func (v victim) damagedBy(c format.Check) string {
	kind := c.Steps[slices.IndexFunc(c.Steps, injects)].Inject[0]
	return fmt.Sprintf("when %s %s", v, cmp.Or(fault.TraitsOf(kind).Verb, "had the fault "+kind))
}

package namecheck

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Known contains the names that a lab has.
type Known struct {
	Services       map[string]int // number of nodes
	Workloads      []string
	OtherWorkloads bool     // there may be more workloads
	Others         []string // further names for the ends of a link, besides the client, the host and so on
}

// Mistake is a name that the lab does not have. That of a pattern is never strict.
type Mistake struct {
	Use
	Name    string
	Message string
}

const client = "client"

var (
	// between separates the nodes in the target of a fault, such as a->b or a,b|c.
	between = lazyre.New(`<->|->|[,|]`)
	// label matches a label that has a name as its value, in an expectation or a series.
	label = lazyre.New(`[{,]\s*(workload|node|service|from|to|from_service|to_service)\s*!?=([^,}]*)`)
)

// Check returns the mistakes in some uses. It leaves it to others to report a text that cannot be parsed.
func (k Known) Check(uses ...Use) (all []Mistake) {
	for _, u := range uses {
		all = append(all, k.check(u)...)
	}
	return all
}

func (k Known) check(u Use) (all []Mistake) {
	services := slices.Collect(maps.Keys(k.Services))
	switch u.Kind {
	case Node:
		return u.among(k.nodes(), "node", u.Text)
	case Service:
		return u.among(services, "service", u.Text)
	case Target:
		return u.among(append(services, k.nodes()...), "node or service", u.Text)
	case Caller:
		return u.among(append(services, client, wire.Host), "service", u.Text)
	case Workload:
		return k.workload(u, u.Text)
	case Address:
		target, err := workload.ParseTarget(u.Text)
		if err == nil && !strings.ContainsAny(target.Host, ".:") { // other hosts are outside the lab
			return u.among(append(services, k.nodes()...), "service", target.Host)
		}
	case Link:
		return k.link(u, u.Text)
	case Fault:
		spec, _ := fault.Parse(u.Words)
		for _, target := range spec.Targets {
			word := u
			if i := slices.Index(u.Words, target); i >= 0 {
				word.Path = fmt.Sprintf("%s[%d]", u.Path, i)
			}
			all = append(all, k.link(word, target)...)
		}
	case Expectation, Condition, Value, Series:
		for _, found := range label.FindAllStringSubmatch(u.Text, -1) {
			all = append(all, k.label(u, found[1], strings.TrimSpace(found[2]))...)
		}
	default:
		panic(fmt.Sprintf("%s has the unknown tag names:%q", u.Path, u.Kind))
	}
	return all
}

// nodes returns the names of the lab's containers: SERVICE, or SERVICE-NUMBER if there are several.
func (k Known) nodes() []string {
	nodes := []string{client}
	for name, replicas := range k.Services {
		if replicas <= 1 {
			nodes = append(nodes, name)
			continue
		}
		for number := 1; number <= replicas; number++ {
			nodes = append(nodes, engine.ReplicaName(name, number))
		}
	}
	return nodes
}

// ends returns everything that can be the end of a link.
func (k Known) ends() []string {
	others := []string{wire.Host, wire.Outside, wire.Any}
	return slices.Concat(k.nodes(), slices.Collect(maps.Keys(k.Services)), k.Others, others)
}

func (k Known) workload(u Use, name string) []Mistake {
	if k.OtherWorkloads || (name == wire.Any && !u.Strict) {
		return nil
	}
	return u.among(k.Workloads, "workload", name)
}

func (k Known) link(u Use, target string) (all []Mistake) {
	for _, name := range between.Split(target, -1) {
		name = strings.TrimSpace(name)
		switch {
		case strings.HasPrefix(name, "label:"): // only containers have labels
		case name == "{caller}", name == "{node}": // only known during the run
		case name == target && strings.HasSuffix(name, "-1") && k.IsReplica(name): // even if it is the only one
		case wire.IsPattern(name):
			all = append(all, u.matching(k.ends(), "node or service", name)...)
		default:
			all = append(all, u.among(k.ends(), "node or service", name)...)
		}
	}
	return all
}

func (k Known) label(u Use, key, value string) (all []Mistake) {
	known, what := k.ends(), "node or service"
	switch {
	case key == "workload" && k.OtherWorkloads:
		return nil
	case key == "workload":
		known, what = k.Workloads, key
	case u.Kind == Series: // each of its other labels matches nodes and services
	case key == "service":
		known, what = slices.Collect(maps.Keys(k.Services)), key
	case key == "node":
		known, what = slices.AppendSeq(k.nodes(), maps.Keys(k.Services)), key
	}

	if u.Kind != Series {
		return u.among(known, what, strings.Trim(value, `"'`))
	}
	for name := range strings.SplitSeq(value, "|") {
		if strings.Contains(name, "*") {
			all = append(all, u.matching(known, what, name)...)
		} else {
			all = append(all, u.among(known, what, name)...)
		}
	}
	return all
}

func (u Use) among(known []string, what, name string) []Mistake {
	if name == "" || slices.Contains(known, name) {
		return nil
	}

	known = slices.Compact(slices.Sorted(slices.Values(known)))
	known = slices.DeleteFunc(known, func(other string) bool { return other == wire.Any })
	next := "it has " + cmp.Or(strings.Join(known, ", "), "none")
	if near := spelling.Nearest(name, known); near != "" {
		next = fmt.Sprintf("did you mean %q?", near)
	}
	return []Mistake{{u, name, fmt.Sprintf("the lab has no %s %q; %s", what, name, next)}}
}

func (u Use) matching(known []string, what, pattern string) []Mistake {
	matches := func(name string) bool {
		ok, err := wire.Match(pattern, name)
		return ok || err != nil
	}
	if slices.ContainsFunc(known, matches) {
		return nil
	}

	u.Strict = false
	return []Mistake{{u, pattern, fmt.Sprintf("no %s of the lab matches %q", what, pattern)}}
}

var replicaNumber = lazyre.New(`-[1-9]\d*$`)

// IsReplica reports whether a name is that of a node at some scale of its service.
func (k Known) IsReplica(name string) bool {
	_, ok := k.Services[replicaNumber.ReplaceAllString(name, "")]
	return ok
}

package fault

import "sync"

// Traits are what the rest of ddsctl knows about a kind. Code outside this package asks for a trait, and never compares
// the kind's name, so that a new kind is treated correctly everywhere.
type Traits struct {
	// Scope is what the kind's targets stand for.
	Scope Scope
	// Instant means that the fault is over once it has been injected, so there is nothing to heal or to expire.
	Instant bool
	// EndsProcess means that the node loses its memory and its connections, and may come back with another address.
	// Graceful means that it is asked to shut down first.
	EndsProcess, Graceful bool
	// Freezes means that the node keeps its memory and its connections, but does not run.
	Freezes bool
	// Limits is the resource that the kind sets a limit on, if any.
	Limits Resource
	// Traces means that the kind intercepts a node's system calls. That needs x86-64, and excludes other tracers.
	Traces bool
	// Cuts means that no packet arrives. Delays means that every packet arrives, but late.
	Cuts, Delays bool
	// AltersData means that callers can get a wrong response, and not only a late one or none.
	AltersData bool

	// Effect is a clause about an active fault. NODE stands for its nodes, and LINK for words such as "from a to b".
	Effect string
	// Participle is what was done to a node, such as "killed". Verb is what its users saw, such as "died". Both are ""
	// if the kind has no such word.
	Participle, Verb string
}

// Scope is what the targets of a kind stand for.
type Scope int

// The scopes. All but the first belong to a LinkKind.
const (
	ScopeNodes    Scope = iota // the nodes themselves
	ScopeAllLinks              // all links of the nodes
	ScopeGroups                // the links between groups of nodes
	ScopePackets               // the packets on links
	ScopeRequests              // single requests on links
)

// Resource is something that a node has a limited amount of.
type Resource int

// The resources that a fault can limit.
const (
	NoResource Resource = iota
	CPU
	Memory
)

// TraitsOf returns the traits of the kind with the given name. An unknown kind, such as one in a recording of a later
// version, has the zero Traits.
func TraitsOf(kind string) Traits { return traits()[kind] }

// TraitsOfWords returns the traits of the fault that the words of a step inject. Without words, it returns the zero
// Traits.
func TraitsOfWords(words []string) Traits {
	if len(words) == 0 {
		return Traits{}
	}
	return TraitsOf(words[0])
}

var traits = sync.OnceValue(func() map[string]Traits {
	all := map[string]Traits{}
	for _, kind := range Kinds() {
		all[kind.Help().Name] = kind.Traits()
	}
	return all
})

// KeepsDown reports whether the node's process is gone until the fault is healed.
func (t Traits) KeepsDown() bool { return t.EndsProcess && !t.Instant }

// Halts reports whether the node does not run until the fault is healed, because it is down or frozen.
func (t Traits) Halts() bool { return t.KeepsDown() || t.Freezes }

// NeedsCgroups reports whether the engine needs control groups for the fault.
func (t Traits) NeedsCgroups() bool { return t.Freezes || t.Limits != NoResource }

// Resembles returns the name of the kind that a fault looks like from outside. Most look like their own kind.
func (s Spec) Resembles() string {
	kind, _ := Lookup(s.Kind)
	if k, ok := kind.(interface{ resembles(Params) string }); ok {
		return k.resembles(s.Params)
	}
	return s.Kind
}

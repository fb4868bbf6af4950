package explore

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// sentences collects what is said about nodes. Nodes about which the same is said share a sentence.
type sentences []*sentence

type sentence struct {
	nodes     []string
	one, many string // the predicate for one node, and for several
}

func (s *sentences) add(node, one, many, rest string) {
	i := slices.IndexFunc(*s, func(known *sentence) bool { return known.one == one+rest })
	if i < 0 {
		i, *s = len(*s), append(*s, &sentence{one: one + rest, many: many + rest})
	}
	(*s)[i].nodes = append((*s)[i].nodes, node)
}

func (s *sentences) texts() []string {
	var all []string
	for _, one := range *s {
		predicate := one.one
		if len(one.nodes) > 1 {
			predicate = one.many
		}
		all = append(all, joined(one.nodes)+" "+predicate)
	}
	return all
}

func damageWords(damage []Damage) []string {
	var s sentences
	for _, d := range damage {
		code := ""
		if d.ExitCode != nil {
			code = fmt.Sprintf(" with code %d", *d.ExitCode)
		}
		if d.Sporadic {
			code += " in one of two tries"
		}
		switch d.Kind {
		case Exited:
			s.add(d.Node, "exits"+code+" and stays", "exit"+code+" and stay", " down")
		case Restarted:
			s.add(d.Node, "exits"+code+" and is", "exit"+code+" and are", " restarted")
		case Unhealthy:
			s.add(d.Node, "does", "do", " not become ready again")
		case Silent:
			s.add(d.Node, "does", "do", " not connect to "+d.Peer+" again")
		}
	}
	return s.texts()
}

// causeWords describes the causes during a fault, or the lasting ones.
func causeWords(causes []Cause, lasting bool) []string {
	causes = slices.DeleteFunc(slices.Clone(causes), func(c Cause) bool { return c.Lasting != lasting })
	var s sentences
	for _, c := range causes {
		if c.Status != "" {
			s.add(c.Node, "answers", "answer", " with status "+c.Status)
			continue
		}
		seconds := c.Seconds
		for _, other := range causes {
			if other.Peer == c.Peer {
				seconds = min(seconds, other.Seconds)
			}
		}
		s.add(c.Node, "waits", "wait", fmt.Sprintf(" for %s for at least %d s", c.Peer, int(seconds)))
	}
	return s.texts()
}

// errorWords names the kinds of errors that make up a tenth or more, the most frequent first.
func errorWords(kinds map[string]float64) []string {
	const minShare = 0.1
	var words []string
	for _, kind := range slices.SortedFunc(maps.Keys(kinds), func(a, b string) int { return cmp.Or(cmp.Compare(kinds[b], kinds[a]), cmp.Compare(a, b)) }) {
		if kinds[kind] >= minShare {
			words = append(words, strings.ReplaceAll(kind, "_", " "))
		}
	}
	return words
}

// aftermathWords describes what remains after a fault, in sentences that start with ". ".
func (o Outcome) aftermathWords() string {
	var text strings.Builder
	restarted := slices.DeleteFunc(slices.Clone(o.Damage), Damage.lasting)
	if len(restarted) > 0 {
		text.WriteString(". " + joined(damageWords(restarted)))
	}
	if o.broken() {
		fmt.Fprintf(&text, ". Afterwards, the lab does not recover within %.0f s", o.Recovery)
		reasons := damageWords(slices.DeleteFunc(slices.Clone(o.Damage), func(d Damage) bool { return !d.lasting() }))
		if o.Storm != nil {
			reasons = slices.Insert(reasons, 0, fmt.Sprintf("%s sends %.0f times as many requests as before, because failed ones are repeated", o.Storm.Node, o.Storm.Factor))
		}
		if len(reasons) == 0 {
			reasons = causeWords(o.Causes, true)
		}
		if len(reasons) > 0 {
			text.WriteString(": " + strings.Join(reasons, "; "))
		}
	}
	for _, v := range o.Violations {
		fmt.Fprintf(&text, ". Afterwards, %q does not hold (measured: %s)", v.Invariant, v.Measured)
	}
	return text.String()
}

// blamed returns the nodes that the description of an outcome names, the damaged ones first.
func (o Outcome) blamed() []string {
	var nodes []string
	add := func(node string) {
		if !slices.Contains(nodes, node) {
			nodes = append(nodes, node)
		}
	}
	for _, d := range o.Damage {
		add(d.Node)
	}
	if o.Storm != nil {
		add(o.Storm.Node)
	}
	explained := o.Storm != nil || len(o.brokenNodes()) > 0
	for _, c := range o.Causes {
		if !c.Lasting || !explained {
			add(c.Node)
		}
	}
	return nodes
}

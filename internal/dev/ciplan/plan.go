package main

import (
	"cmp"
	"slices"
	"time"
)

// candidate is a suite that some changed files trigger.
type candidate struct {
	*suite
	rank   rank
	weight int
	reason string
	used   []string // the changed files of the roles and images that it uses
}

// plan is what CI runs for a change.
type plan struct {
	limit    time.Duration
	duration time.Duration // of the chosen suites and their prerequisites
	needs    []prerequisite
	chosen   []candidate
	leftOut  []candidate
}

func newPlan(suites []*suite, changed changeSet, limit time.Duration) *plan {
	p := &plan{limit: limit}
	p.add(suites, changed.files, limit, "")
	p.add(suites, changed.earlier, min(limit, minutes(guessLimit)), "in an earlier commit, ")
	return p
}

// add chooses the suites that some files trigger, the most important first, as long as the plan stays within a limit.
// The note precedes their reasons.
func (p *plan) add(suites []*suite, files []string, limit time.Duration, note string) {
	var waiting []candidate
	for _, s := range suites {
		if c, triggered := candidateOf(s, files); triggered && !p.mentions(s) {
			c.reason = note + c.reason
			waiting = append(waiting, c)
		}
	}
	slices.SortStableFunc(waiting, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(labsFirst(a), labsFirst(b)), cmp.Compare(b.weight, a.weight))
	})
	for r := fixedSet; r <= importer; r++ {
		if r == importer {
			limit = min(limit, minutes(guessLimit))
		}
		var rest []candidate
		for _, c := range waiting {
			due := c.rank == r || r == firstUser && c.rank > r && p.lacksUserOf(c.used)
			if !due || !p.choose(c, limit) {
				rest = append(rest, c)
			}
		}
		waiting = rest
	}
	p.leftOut = append(p.leftOut, waiting...)
}

// candidateOf returns a suite with its most important reason, and reports whether there is one.
func candidateOf(s *suite, files []string) (c candidate, triggered bool) {
	c.suite = s
	for _, t := range s.triggers {
		for _, file := range files {
			if !t.matches(file) {
				continue
			}
			if t.rank == otherUser {
				c.used = append(c.used, file)
			}
			if !triggered || t.rank < c.rank || t.rank == c.rank && t.weight > c.weight {
				c.rank, c.weight, c.reason = t.rank, t.weight, t.subject+": "+file
			}
			triggered = true
		}
	}
	return c, triggered
}

// choose adds a candidate and its missing prerequisites if they fit, and reports whether they do.
func (p *plan) choose(c candidate, limit time.Duration) bool {
	duration, needs := p.duration+c.duration, slices.Clone(p.needs)
	for _, need := range c.needs {
		if !slices.Contains(needs, need) {
			needs = append(needs, need)
			duration += need.duration
		}
	}
	if duration > limit {
		return false
	}
	p.duration, p.needs, p.chosen = duration, needs, append(p.chosen, c)
	return true
}

// lacksUserOf reports whether no chosen suite uses one of the files.
func (p *plan) lacksUserOf(files []string) bool {
	return slices.ContainsFunc(files, func(file string) bool {
		return !slices.ContainsFunc(p.chosen, func(c candidate) bool { return slices.Contains(c.used, file) })
	})
}

func (p *plan) mentions(s *suite) bool {
	return slices.ContainsFunc(slices.Concat(p.chosen, p.leftOut), func(c candidate) bool { return c.suite == s })
}

// labsFirst is a sort key. A lab is quick, and tests a role more thoroughly than a pattern or a brief does.
func labsFirst(c candidate) int {
	if c.kind == labKind {
		return 0
	}
	return 1
}

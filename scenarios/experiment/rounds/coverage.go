package rounds

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

// limitShare is the share of its worst possible value from which a figure is at its limit.
const limitShare = 0.9

// Coverage is what the rounds could not show.
type Coverage struct {
	// Unexercised are the changed services that have done no work in any round of the change.
	Unexercised []string `json:"unexercised_services"`
	// Unrecovered are the links, and the single calls on other links, that the change was not seen to resume.
	Unrecovered []Gap `json:"links_not_seen_to_recover"`
	// AtLimit are the names of the figures that were so bad in the control that they could hardly get worse.
	AtLimit []string `json:"figures_at_their_limit"`
}

// Gap is a call of either side that the change was not seen to make after the fault.
type Gap struct {
	work.Call

	Why string `json:"why"`
}

func (g Gap) String() string { return g.Call.String() + ": " + g.Why }

func (p Plan) coverage(control, own Side) Coverage {
	idle := slices.DeleteFunc(slices.Clone(p.Changed), own.exercises)
	return Coverage{Unexercised: idle, Unrecovered: gapsOf(control, own), AtLimit: p.atLimit(control)}
}

func (s Side) exercises(service string) bool {
	return s.count(func(r Round) bool { return r.use.Exercised(service) }) > 0
}

// unexercised returns the changed services that have done no work, unless they are declared optional.
func (p Plan) unexercised(own Side) (idle []string) {
	for _, name := range p.Changed {
		if !own.exercises(name) && own.count(func(r Round) bool { return r.use.Optional(name) }) == 0 {
			idle = append(idle, name)
		}
	}
	return idle
}

// absences returns the number of rounds in which a call is absent in some way.
func (s Side) absences(c work.Call, is func(work.Absence) bool) int {
	matches := func(a work.Absence) bool { return a.Call == c && is(a) }
	return s.count(func(r Round) bool { return slices.ContainsFunc(r.absent, matches) })
}

// absentCalls returns the calls that are absent in any round, in order.
func (s Side) absentCalls() (calls []work.Call) {
	for _, r := range s.Rounds {
		for _, a := range r.absent {
			calls = append(calls, a.Call)
		}
	}
	return slices.Compact(slices.SortedFunc(slices.Values(calls), work.Call.Compare))
}

func (s Side) makesAgain(c work.Call) bool {
	return s.count(func(r Round) bool { return r.use.MadeAgain(c) }) > 0
}

func (s Side) madeBefore(c work.Call) bool {
	return s.count(func(r Round) bool { return r.use.MadeBefore(c) || r.lacks(c) }) > 0
}

// gapsOf leaves out the single calls on a link that is a gap for the same reason.
func gapsOf(control, own Side) (gaps []Gap) {
	for _, c := range own.absentCalls() {
		why := whyUnrecovered(c, control, own)
		isListed := slices.ContainsFunc(gaps, func(g Gap) bool {
			return g.Call == c.Link() && (g.Why == why || !own.makesAgain(c.Link()))
		})
		if why != "" && !isListed {
			gaps = append(gaps, Gap{c, why})
		}
	}
	return gaps
}

// whyUnrecovered returns "" if the change has made a call again, and has never missed it.
func whyUnrecovered(c work.Call, control, own Side) string {
	switch missed := own.absences(c, isMissed); {
	case missed > 0:
		return fmt.Sprintf("only the control resumed it in %d of %d rounds", missed, len(own.Rounds))
	case own.makesAgain(c):
		return ""
	case !own.madeBefore(c):
		return "only the control uses it"
	case !control.madeBefore(c) && !control.makesAgain(c):
		return "not checked, because the control never uses it"
	case !control.makesAgain(c):
		return "not checked, because the control did not resume it either"
	}
	return "not checked, because it is optional or rare with the change"
}

// atLimit returns the figures that were at their limit in most rounds of the control.
func (p Plan) atLimit(control Side) (names []string) {
	timeout := 0.0
	for _, w := range p.Workloads {
		timeout = max(timeout, w.WithDefaults().Timeout.Std().Seconds())
	}

	add := func(m metric, isAtLimit func(Round) bool) {
		if 2*control.count(isAtLimit) > len(control.Rounds) {
			names = append(names, m.name)
		}
	}
	add(failures, func(r Round) bool { return r.failedShare() >= limitShare })
	add(slowest, func(r Round) bool { return timeout > 0 && r.Slowest >= limitShare*timeout })
	add(recoveryTime, Round.isBroken)
	return names
}

// coverageNotes rules out a pass if the rounds have not tested a changed service, or if a link has fallen out of use
// without a sign that this is intended.
func (p Plan) coverageNotes(control, own Side) (notes []Note) {
	if idle := p.unexercised(own); idle != nil {
		names := strings.Join(idle, ", ")
		notes = append(notes, Note{doubt: "the test never exercised " + names, Text: fmt.Sprintf(
			"The change affects %s, which neither answered a call nor got an answer to one in any round. Add a "+
				"workload that reaches it. If it need not be tested, declare that in lab.yaml: "+
				"`services: {%s: {role: optional}}`.", names, idle[0])})
	}

	for _, link := range own.absentCalls() {
		dropped := own.absences(link, func(a work.Absence) bool { return a.IsDropped && a.Missed > 0 })
		if dropped < 2 || own.makesAgain(link) {
			continue
		}

		notes = append(notes, Note{
			doubt: link.From + " no longer calls " + link.To, isOpen: dropped < len(own.Rounds),
			Text: fmt.Sprintf("In %s, %s calls %s. With the change, it does not, even without the fault. If that is "+
				"intended, remove the link from depends_on and lab.yaml, and remove a service that nothing uses any "+
				"more, or give it `role: optional` in lab.yaml.", control.Label, link.From, link.To),
		})
	}
	return notes
}

// unreadNotes names the links on which one kind of call could stop unnoticed while others go on.
func unreadNotes(own Side) []Note {
	var links []string
	for _, r := range own.Rounds {
		for _, c := range r.use.Calls() {
			if c.IsLink() && r.use.Unread(c) {
				links = append(links, c.String())
			}
		}
	}
	if links == nil {
		return nil
	}

	slices.Sort(links)
	return []Note{{Text: fmt.Sprintf("Not checked: whether each kind of call has resumed on %s. ddsctl could not tell "+
		"the calls apart, and only saw traffic again.", strings.Join(slices.Compact(links), "; "))}}
}

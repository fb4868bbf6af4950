package calls

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Quoted lists the names of invariants.
func Quoted(names []string) string { return `"` + strings.Join(names, `", "`) + `"` }

// listed joins the first few of some names.
func listed(names []string) string {
	const named = 4
	if len(names) <= named {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s, and %d more", strings.Join(names[:named-1], ", "), len(names)-named+1)
}

func countTries(n int) string { return fmt.Sprintf("%d %s", n, plural.Form(n, "try", "tries")) }

// phrase describes what a try with a violation does.
func (v Violation) phrase() string {
	if service := v.crashedService(); service != "" {
		return "crashes " + service
	}
	if v.isRule() {
		return rulePhrases[v.Invariant]
	}
	return fmt.Sprintf("breaks %q", v.Invariant)
}

// Breaks describes the violations of a try.
func (o Outcome) Breaks() string {
	var phrases []string
	for _, v := range o.Violations {
		phrases = append(phrases, v.phrase())
	}
	return strings.Join(phrases, ", and ")
}

// Story describes a try that has a verdict, such as "the user gets 201, and the fault makes a write twice".
func (o Outcome) Story() string {
	var parts []string
	if o.User != nil {
		parts = append(parts, "the user gets "+o.User.gist())
	}
	for _, v := range o.Violations {
		part := "the fault " + v.phrase()
		if v.comparesWrites() {
			part += ": " + v.Measured
		}
		parts = append(parts, part)
	}
	return cmp.Or(strings.Join(parts, ", and "), "no finding")
}

// Label describes a try briefly. It names the action if there are several.
func (r Result) Label(t Try) string { return r.within(t.Action, t.Words()) }

func (r Result) within(a Action, words string) string {
	if len(r.Actions) > 1 {
		return a.Name + ": " + words
	}
	return words
}

// Gaps returns what a sweep could not judge, apart from single tries.
func (r Result) Gaps() (all []string) {
	for _, a := range r.Actions {
		switch name := a.Action.Name; {
		case a.Error != "":
			all = append(all, fmt.Sprintf("%s: %s", name, a.Error))
		case a.Redirect != "":
			all = append(all, fmt.Sprintf("the page behind %s, which only redirects to %s", name, a.Redirect))
		}
		if a.Stuck != "" && a.Stuck != r.Stopped {
			all = append(all, "the tries of an action ended early: "+a.Stuck)
		}
		if len(a.Unread) > 0 {
			all = append(all, "links whose requests cannot be read: "+strings.Join(a.Unread, ", "))
		}
	}
	if len(r.Unchecked) > 0 {
		all = append(all, "invariants that cannot be measured without traffic: "+Quoted(r.Unchecked))
	}
	all = append(all, r.UncountedWords()...)
	for _, v := range r.Unexplained {
		text := fmt.Sprintf("the cause of something that %s (%s)", v.phrase(), v.Measured)
		if !slices.Contains(all, text) {
			all = append(all, text)
		}
	}
	if r.Stopped != "" {
		all = append(all, "the sweep ended early: "+r.Stopped)
	}
	return all
}

// TLSAdvice says for each link with TLS how its calls become readable.
func (r Result) TLSAdvice() (all []string) {
	for _, a := range r.Actions {
		all = append(all, a.Advice...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// UncountedWords describes each invariant that is left out because it is broken and has no number.
func (r Result) UncountedWords() (all []string) {
	for _, v := range r.Uncounted {
		const text = "not checked, because it is broken already and has no `number`: %q (measured: %s)"
		all = append(all, fmt.Sprintf(text, v.Invariant, v.Measured))
	}
	return all
}

// NotExamined returns what the sweep says nothing about, the largest gaps first.
func (r Result) NotExamined() []string {
	lines := r.Gaps()
	var untouched []string
	for _, a := range r.Actions {
		if a.Error == "" && a.Redirect == "" && len(a.Calls)+len(a.Unread) == 0 {
			lines = append(lines, a.Action.Name+" makes no call that can be broken")
		}
		for _, c := range a.Calls {
			if !slices.ContainsFunc(r.Outcomes, func(o Outcome) bool { return o.Action == a.Action && o.Call == c }) {
				untouched = append(untouched, r.within(a.Action, c.Words()))
			}
		}
	}
	if len(untouched) > 0 {
		lines = append(lines, "calls without any try: "+listed(untouched))
	}
	lines = append(lines, r.triesWithoutVerdict()...)
	if len(r.Background) > 0 {
		lines = append(lines, "calls that also happen without a user: "+listed(r.Background))
	}
	if len(r.Timers) > 0 {
		lines = append(lines, "calls that a timer makes: "+listed(r.Timers))
	}
	if len(r.Others) > 0 {
		lines = append(lines, "calls that prepare, follow a fault, or happen only now and then: "+listed(r.Others))
	}
	for _, a := range r.Actions {
		if len(a.Irregular) > 0 {
			lines = append(lines, "calls that do not happen each time: "+listed(a.Irregular))
		}
		if len(a.Uneven) > 0 {
			lines = append(lines, r.within(a.Action, unevenText+listed(a.Uneven)))
		}
	}
	if len(r.Invariants) == 0 {
		lines = append(lines, "lost or repeated work that no response or call shows: that needs invariants")
	} else {
		lines = append(lines, "lost or repeated work that no response, call or invariant shows")
	}
	return lines
}

// triesWithoutVerdict describes the tries that are unknown or were not made, by their reasons.
func (r Result) triesWithoutVerdict() (lines []string) {
	var unknown, untried, hangs reasons
	for _, o := range r.Outcomes {
		if o.Verdict == expect.Unknown {
			unknown.add(o.Why, r.Label(o.Try))
		}
	}
	for _, u := range r.Untried {
		if u.Kind == hang {
			hangs.add(u.Why, r.within(u.Action, u.Call.Words()))
		}
		if u.Kind != hang || r.wasPossible(u) {
			untried.add(u.Why, r.Label(u.Try))
		}
	}
	for _, why := range unknown.order {
		lines = append(lines, fmt.Sprintf("? %s (%s)", listed(unknown.tries[why]), why))
	}
	for _, why := range untried.order {
		lines = append(lines, countTries(len(untried.tries[why]))+": "+r.briefly(why))
	}
	for _, why := range hangs.order {
		const text = "calls not tested for a missing timeout (%s): %s"
		lines = append(lines, fmt.Sprintf(text, r.briefly(why), listed(hangs.tries[why])))
	}
	return lines
}

// briefly shortens the reason why a try was not made, if Gaps has it already.
func (r Result) briefly(why string) string {
	if why == r.Stopped {
		return "the sweep ended early"
	}
	if at := slices.IndexFunc(r.Actions, func(a Recording) bool { return a.Stuck == why }); at >= 0 {
		return r.Actions[at].Action.Name + " stayed broken"
	}
	return why
}

// Usual describes what the user of each action gets without a fault.
func (r Result) Usual() (all []string) {
	for _, a := range r.Actions {
		if a.User == nil {
			continue
		}
		name, got := a.Action.Name, a.User.Status
		if len(r.Actions) == 1 {
			name = "the user"
		}
		if a.User.Bytes > 0 {
			got += " with " + numfmt.Bytes(float64(a.User.Bytes))
		}
		took := numfmt.Seconds(a.User.Seconds)
		all = append(all, fmt.Sprintf("Without a fault, %s gets %s after %s.", name, got, took))
	}
	return all
}

// Summary describes the coverage and the outcome of the sweep. NotExamined belongs before it.
func (r Result) Summary() string {
	judged, failed := 0, 0
	for _, o := range r.Outcomes {
		if o.Verdict == expect.Unknown {
			continue
		}
		judged++
		if o.User.Failed() {
			failed++
		}
	}
	const counts = "%d of %d faults were judged, and the user's request failed with %d of them."
	left := slices.DeleteFunc(slices.Clone(r.Untried), func(u Untried) bool { return !r.wasPossible(u) })
	text := fmt.Sprintf(counts, judged, len(r.Outcomes)+len(left), failed)
	switch {
	case len(r.Findings) == 1:
		text += " 1 finding."
	case len(r.Findings) > 1:
		text += fmt.Sprintf(" %d findings.", len(r.Findings))
	case !r.HasJudged():
		text = "Nothing was found out: no fault at a call between two services could be judged."
	case len(r.Unexplained) > 0 || r.Down != "":
		text += " Something broke, but no try repeats it."
	default:
		text += " No finding."
	}
	if r.Down != "" {
		text += fmt.Sprintf(" %s is left broken: %s.", r.Project, r.Down)
	}
	return text
}

// Notes returns what is worth knowing besides the findings.
func (r Result) Notes() (lines []string) {
	var remarks reasons
	for _, o := range r.Outcomes {
		for _, remark := range o.Remarks {
			remarks.add(r.within(o.Action, remark), o.Words())
		}
	}
	for _, remark := range remarks.order {
		lines = append(lines, remark+": "+listed(remarks.tries[remark]))
	}
	for _, v := range r.BrokenBefore {
		const text = "%q did not hold in the beginning (measured: %s), so faults were judged by the change"
		lines = append(lines, fmt.Sprintf(text, v.Invariant, v.Measured))
	}
	if len(r.Restarted) > 0 {
		lines = append(lines, "restarted, because a fault had left the system broken: "+strings.Join(r.Restarted, ", "))
	}
	return lines
}

// Others describes how sure a finding is, and its further tries.
func (f Finding) Others() (lines []string) {
	const named = 3
	if !f.Repeated {
		lines = append(lines, "unconfirmed: it was seen once, and the try could not be repeated")
	}
	for _, t := range f.Also[:min(len(f.Also), named)] {
		line := "also if " + t.Situation()
		if slices.ContainsFunc(f.Unconfirmed, func(other Try) bool { return other.place() == t.place() }) {
			line += " (unconfirmed)"
		}
		lines = append(lines, line)
	}
	if len(f.Also) > named {
		lines = append(lines, fmt.Sprintf("and with %d more in the table", len(f.Also)-named))
	}
	return lines
}

// reasons groups tries by a text.
type reasons struct {
	order []string
	tries map[string][]string
}

func (r *reasons) add(why, try string) {
	if r.tries == nil {
		r.tries = map[string][]string{}
	}
	if r.tries[why] == nil {
		r.order = append(r.order, why)
	}
	r.tries[why] = append(r.tries[why], try)
}

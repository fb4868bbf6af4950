package outcome

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Statement is one fact about the outcome, as a clause in three lengths. It claims no cause.
type Statement struct {
	State State
	// Short is the fact alone. Usual compares it with before, and Long adds details.
	Long, Usual, Short string
}

func statement(state State, fact, comparison, details string) Statement {
	return Statement{State: state, Long: fact + comparison + details, Usual: fact + comparison, Short: fact}
}

// Statements describes the outcome, the most important fact first. It omits good news while there is trouble.
func (t *Tracker) Statements() []Statement {
	const outage = 0.25 // the fraction of failed requests that matters more than any figure
	var all []Statement
	for _, f := range t.figures {
		if s, worthIt := f.statement(); worthIt {
			all = append(all, s)
		}
	}

	r := t.users.now
	switch isBad := func(s Statement) bool { return s.State == Bad }; {
	case len(r.stalled) > 0 || r.Failed >= outage:
		all = slices.Insert(all, 0, r.Statement())
	case r.State == Degraded && slices.ContainsFunc(all, isBad): // a figure may be the same latency
	default:
		all = append(all, r.Statement())
	}

	slices.SortStableFunc(all, func(a, b Statement) int { return cmp.Compare(b.State, a.State) })
	if all[0].State.Troubled() {
		return slices.DeleteFunc(all, func(s Statement) bool { return !s.State.Troubled() })
	}
	return all
}

// statement describes the figure. It reports false if there is nothing to tell.
func (f *Figure) statement() (Statement, bool) {
	switch f.State() {
	case Bad:
		return statement(Bad, f.fill(f.declared.Bad), f.comparison(), ""), true
	case Good: // it may be about to turn bad
		return statement(Good, f.fill(f.declared.Good), "", ""), f.declared.Good != "" && f.since.IsZero()
	}

	state := Unmeasured
	if f.value != nil && f.value.silent { // it may be bad, so good news is omitted
		state = Degraded
	}
	return statement(state, f.Name+": "+NotMeasured, "", ""), !f.idle
}

// fill replaces the placeholders in a figure's words.
func (f *Figure) fill(words string) string {
	value := f.number(f.current())
	return format.Placeholder.ReplaceAllStringFunc(words, func(found string) string {
		switch one, many, isChoice := strings.Cut(strings.Trim(found, "{}"), "|"); {
		case isChoice && value == "1":
			return one
		case isChoice:
			return many
		case one == "time":
			return numfmt.Duration(f.now.Sub(cmp.Or(f.since, f.now)))
		}
		return value
	})
}

// number formats a value. It omits a unit that is a word, because the figure's own words have their noun.
func (f *Figure) number(value float64) string {
	if slices.Contains([]string{"/s", "s", "B", "B/s", "%"}, f.Unit) {
		return numfmt.WithUnit(value, f.Unit)
	}
	return numfmt.ExactCount(value)
}

// comparison returns the period of an increase, or else the value from before the trouble if that is known.
func (f *Figure) comparison() string {
	now, before := f.current(), f.before.value
	switch {
	case f.value.Increase && f.total == nil:
		return " within " + numfmt.Duration(f.window)
	case !f.before.known || !strings.Contains(f.declared.Bad, "{value}") || f.number(now) == f.number(before):
		return ""
	case now < before:
		return ", down from " + f.number(before)
	}
	return ", up from " + f.number(before)
}

// Statement describes the requests alone.
func (r Requests) Statement() Statement {
	var s Statement
	switch {
	case r.Unknown:
		return statement(Unmeasured, "requests are "+NotMeasured, "", "")
	case len(r.workloads) == 0 && !r.partial:
		return statement(Unmeasured, "no workload is running", "", "")
	case r.State == Unmeasured && r.open > 0:
		return statement(Unmeasured, "no request has ended yet", "", "")
	case r.State == Unmeasured:
		return statement(Unmeasured, "users send no requests", "", "")
	case len(r.stalled) > 0:
		s = r.stalledStatement()
	case r.Failed > badShare:
		s = r.failedStatement()
	case r.waiting > 0:
		s = statement(r.State, plural.Count(r.waiting, "request")+" wait", " for a response", "")
	case r.slow.now > 0:
		s = r.slowStatement()
	case r.Failed > 0:
		s = r.failedStatement()
	case r.limited:
		s = statement(r.State, "requests are held up", "", "")
	default:
		return r.goodStatement()
	}

	if r.limited {
		const note = " (" + telemetry.ClientLimit + ")"
		s.Long, s.Usual, s.Short = s.Long+note, s.Usual+note, s.Short+note
	}
	return s
}

// of names some workloads, unless they are all that are running.
func (r Requests) of(workloads ...string) string {
	if len(workloads) == len(r.workloads) && !r.partial {
		return ""
	}
	return " of " + strings.Join(workloads, ", ")
}

func (r Requests) stalledStatement() Statement {
	fact := "requests" + r.of(r.stalled...) + " get no response"
	s := statement(Bad, fact, "; "+strconv.Itoa(r.waiting)+" are waiting", "")
	if len(r.stalled) > 1 && r.of(r.stalled...) != "" {
		s.Short = plural.Count(len(r.stalled), "workload") + " get no response"
	}
	return s
}

func (r Requests) failedStatement() Statement {
	fact := numfmt.Percent(r.Failed) + " of requests fail"
	if r.Failed >= 1 {
		fact = "all requests fail"
	}

	var comparison, details string
	const longCalm = 9 * time.Second
	isProven := r.before.known && (r.Failed >= smallShare || r.before.lasted >= longCalm)
	if before := r.before.value; isProven && before <= r.Failed/2 {
		comparison = ", up from " + numfmt.Percent(before)
	}
	if r.unsent > r.Rate*badShare && !r.limited { // these errors are on no link
		comparison += " (" + numfmt.Percent(r.unsent/r.Rate) + " unsent)"
	}
	if len(r.failing) <= 2 && len(r.failing) < len(r.workloads) {
		details = "; only in the " + plural.Noun(len(r.failing), "workload") + " " + strings.Join(r.failing, " and ")
	}
	return statement(r.State, fact, comparison, details)
}

func (r Requests) slowStatement() Statement {
	who, verb := "the slowest requests", " take "
	if r.slow.median {
		who, verb = "the median request", " takes "
	}

	takes := verb + numfmt.Seconds(r.slow.now)
	s := statement(Degraded, who+r.of(r.slow.workload)+takes, ", up from "+numfmt.Seconds(r.slow.before), "")
	s.Short = who + takes
	return s
}

func (r Requests) goodStatement() Statement {
	whose := r.of(r.workloads...)
	fact := "all " + numfmt.Count(r.Rate) + " requests/s" + whose + " succeed"
	if r.Rate < 2 {
		fact = "all requests" + whose + " succeed, " + numfmt.Rate(r.Rate)
	}

	s := statement(Good, fact, "", "")
	if r.P99 > 0 {
		p99 := ", p99 " + numfmt.Seconds(r.P99)
		if len(r.workloads) > 1 {
			p99 = ", p99 up to " + numfmt.Seconds(r.P99)
		}
		s.Long += p99
		s.Usual += p99
	}
	s.Short = "all requests" + whose + " succeed"
	return s
}

package explore

import (
	"cmp"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// asRun returns an exploration as a run without expectations, for JUnit.
func asRun(r explore.Result) record.Record {
	end := r.Start.Add(time.Duration(r.Seconds * float64(time.Second)))
	return record.Record{Scenario: "explore", Lab: r.Lab, Start: r.Start, End: end, Refused: r.Refused}
}

// weakPointOf returns the weak point that a trial has shown, and its evidence. They are "" if there is none.
func weakPointOf(r explore.Result, t explore.Trial) (text, evidence string) {
	for _, f := range r.Findings {
		if sameTrial(f.Trial, t) {
			lines := []string{f.Command(r.Project)}
			for _, line := range f.Logs {
				lines = append(lines, line.Node+" | "+line.Text)
			}
			return f.Text, strings.Join(lines, "\n")
		}
	}
	return "", ""
}

// WeakPointCases returns a run with an expectation for each fault. It fails if the fault has shown a weak point.
func WeakPointCases(r explore.Result) record.Record {
	run := asRun(r)
	for _, o := range r.Outcomes {
		e := expect.Result{Text: o.Words(), Verdict: expect.Holds, Expected: "no weak point"}
		if e.Measured, e.Why = weakPointOf(r, o.Trial); e.Measured != "" {
			e.Verdict = expect.Fails
		} else if o.Error != "" || o.Worst() == explore.Unknown {
			e.Verdict = expect.Unknown
			e.Why = cmp.Or(o.Error, "the fault was not verified, or there were too few requests")
		} else if len(o.Unchecked) > 0 {
			e.Verdict, e.Why = expect.Unknown, "not checked: "+strings.Join(o.Unchecked, ", ")
		}
		run.Expectations = append(run.Expectations, e)
	}
	run.Error = r.Stopped
	if len(r.Outcomes) == 0 {
		run.Error = cmp.Or(r.Stopped, "no fault was tried")
	}
	return run
}

// ChangeCases returns a run with an expectation for each fault that was compared. It fails if something has become
// worse.
func ChangeCases(r explore.Result, c explore.Comparison) record.Record {
	run := asRun(r)
	for _, t := range append([]explore.Trial{{Kind: "none"}}, c.Compared...) {
		e := expect.Result{Text: t.Words(), Verdict: expect.Holds, Expected: "no change for the worse"}
		if t.Target == "" {
			e.Text = "without faults"
		}
		if worse := Worse(c, t); len(worse) > 0 {
			text, evidence := weakPointOf(r, t)
			e.Verdict, e.Measured, e.Why = expect.Fails, strings.Join(worse, "; "), text+"\n"+evidence
		} else if names := unmeasured(r, t); len(names) > 0 {
			e.Verdict, e.Why = expect.Unknown, "not checked: "+strings.Join(names, ", ")
		}
		run.Expectations = append(run.Expectations, e)
	}
	if len(c.Compared) == 0 {
		run.Error = NothingCompared
	}
	return run
}

// sweepAsRun is like asRun for a sweep of calls.
func sweepAsRun(r calls.Result) record.Record {
	end := r.Start.Add(time.Duration(r.Seconds * float64(time.Second)))
	return record.Record{Scenario: "explore --calls", Lab: r.Lab, Start: r.Start, End: end, Refused: r.Refused}
}

// ComparedTryCases returns a run that passes exactly if a comparison does. It has an expectation for each change that
// fails it, and for each other try with a verdict.
func ComparedTryCases(r calls.Result, c calls.Comparison) record.Record {
	run := sweepAsRun(r)
	listed := map[string]bool{}
	add := func(e expect.Result) {
		e.Expected = "no regression"
		listed[e.Text] = true
		run.Expectations = append(run.Expectations, e)
	}

	for _, change := range c.Changes {
		if change.Kind == calls.Unjudged {
			add(expect.Result{Text: change.Subject, Verdict: expect.Unknown, Why: change.Detail})
		} else if change.Kind.Fails() {
			add(expect.Result{Text: change.Subject, Verdict: expect.Fails, Measured: change.Detail})
		}
	}
	for _, o := range r.Outcomes {
		if o.Verdict != expect.Unknown && !listed[o.Title()] {
			add(expect.Result{Text: o.Title(), Verdict: expect.Holds, Measured: o.Story()})
		}
	}
	return run
}

// TryCases returns a run with an expectation for each try, for JUnit. A try that the budget has left out is unknown.
func TryCases(r calls.Result) record.Record {
	run := sweepAsRun(r)
	result := func(t calls.Try, verdict expect.Verdict, why string) expect.Result {
		const expected = "the system is as healthy as before"
		return expect.Result{Text: t.Title(), Verdict: verdict, Expected: expected, Why: why}
	}
	for _, o := range r.Outcomes {
		e := result(o.Try, o.Verdict, o.Why)
		if o.Verdict == expect.Fails {
			e.Measured = o.Breaks()
		} else if o.User != nil {
			e.Measured = "the user gets " + o.User.Words()
		}
		run.Expectations = append(run.Expectations, e)
	}
	for _, u := range r.Untried {
		if u.Why == calls.OverBudget {
			run.Expectations = append(run.Expectations, result(u.Try, expect.Unknown, u.Why))
		}
	}
	if gaps := r.Gaps(); len(gaps) > 0 {
		run.Error = "not examined: " + strings.Join(gaps, "; ")
	}
	if len(r.Outcomes) == 0 {
		run.Error = cmp.Or(run.Error, "no fault was tried")
	}
	return run
}

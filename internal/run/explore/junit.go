package explore

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
	"github.com/ddsctl/ddsctl/scenarios/explore/gate"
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
			if len(f.PrivateLogs) > 0 {
				lines = append(lines, r.LogNote)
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
			e.Why = cmp.Or(o.Error, explore.NoEvidence)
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

// changeCases returns a run that passes exactly if a comparison does. Its failures have the evidence of their faults.
func changeCases(r explore.Result, c gate.Comparison) record.Record {
	run := asRun(r)
	run.Expectations = c.Cases()
	for i, e := range run.Expectations {
		at := slices.IndexFunc(r.Findings, func(f explore.Finding) bool { return f.Trial.Words() == e.Text })
		if at >= 0 && e.Verdict == expect.Fails {
			text, evidence := weakPointOf(r, r.Findings[at].Trial)
			run.Expectations[i].Why = strings.TrimSpace(e.Why + "\n" + text + "\n" + evidence)
		}
	}
	return run
}

// sweepAsRun is like asRun for a sweep of calls.
func sweepAsRun(r calls.Result) record.Record {
	end := r.Start.Add(time.Duration(r.Seconds * float64(time.Second)))
	return record.Record{Scenario: "explore --calls", Lab: r.Lab, Start: r.Start, End: end, Refused: r.Refused}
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

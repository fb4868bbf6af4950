package runs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

func sameTrial(a, b explore.Trial) bool { return a.Kind == b.Kind && a.Target == b.Target }

func trialWords(t explore.Trial) string { return strings.TrimSpace(t.Words()) }

// tellComparison prints the changes, and the weak points that have become worse.
func tellComparison(con *console.Console, r explore.Result, c explore.Comparison) error {
	rows := [][]string{}
	for _, change := range c.Changes {
		verdict := "better"
		if change.Worse {
			verdict = "worse"
		}
		rows = append(rows, []string{trialWords(change.Trial), change.About, change.Was, change.Now, verdict})
	}
	if err := con.Print(c.Changes, []string{"FAULT", "WHAT", "BEFORE", "NOW", ""}, rows); err != nil {
		return err
	}
	if con.Format == output.Table {
		tellFindings(con, r.Project, slices.DeleteFunc(slices.Clone(r.Findings), func(f explore.Finding) bool { return len(worseFor(c, f.Trial)) == 0 }))
	}
	if len(c.Changes) == 0 && len(c.Compared) > 0 {
		con.Say("nothing has changed noticeably in %s; %s now", console.Count(len(c.Compared), "fault"), console.Count(len(r.Findings), "weak point"))
	}
	return nil
}

// worseFor describes what has become worse about a fault.
func worseFor(c explore.Comparison, t explore.Trial) []string {
	var texts []string
	for _, change := range c.Changes {
		if change.Worse && sameTrial(change.Trial, t) {
			texts = append(texts, fmt.Sprintf("%s: %s (before: %s)", change.About, change.Now, change.Was))
		}
	}
	return texts
}

const nothingCompared = "no fault was measured both times, so nothing could be compared: use the same lab, --only and --skip as for the earlier result"

// unmeasured returns the invariants that could not be measured after a fault. Those that another fault has broken
// were not checked either, but that is a finding of its own.
func unmeasured(r explore.Result, t explore.Trial) (names []string) {
	broken := map[string]bool{}
	for _, o := range r.Outcomes {
		for _, v := range o.Violations {
			broken[v.Invariant] = true
		}
		if sameTrial(o.Trial, t) {
			names = append(names, o.Unchecked...)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return broken[name] })
}

// judgeComparison prints what could not be compared. If gate is set, it returns the status Unmet unless the lab is known to be
// no worse.
func judgeComparison(con *console.Console, r explore.Result, c explore.Comparison, gate bool) error {
	if len(c.Compared) == 0 {
		con.Say(nothingCompared)
	} else if len(c.Uncompared) > 0 {
		var words []string
		for _, t := range c.Uncompared {
			words = append(words, t.Words())
		}
		con.Say("not compared, because only one of the results has them: %s", strings.Join(words, ", "))
	}
	worse := slices.ContainsFunc(c.Changes, func(change explore.Change) bool { return change.Worse })
	unknown := slices.ContainsFunc(c.Compared, func(t explore.Trial) bool { return len(unmeasured(r, t)) > 0 })
	if unknown {
		con.Say("it is unknown whether the lab got worse, because an invariant could not be measured")
	}
	return exit.UnmetUnless(!gate || !worse && !unknown && len(c.Compared) > 0)
}

// asRun returns an exploration as a run without expectations, for JUnit.
func asRun(r explore.Result) record.Record {
	return record.Record{Scenario: "explore", Lab: r.Lab, Start: r.Start, End: r.Start.Add(time.Duration(r.Seconds * float64(time.Second)))}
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

// weakPointCases returns a run with an expectation for each fault. It fails if the fault has shown a weak point.
func weakPointCases(r explore.Result) record.Record {
	run := asRun(r)
	for _, o := range r.Outcomes {
		e := expect.Result{Text: o.Words(), Verdict: expect.Holds, Expected: "no weak point"}
		if e.Measured, e.Why = weakPointOf(r, o.Trial); e.Measured != "" {
			e.Verdict = expect.Fails
		} else if o.Error != "" || o.Worst() == explore.Unknown {
			e.Verdict = expect.Unknown
			e.Why = cmp.Or(o.Error, "the fault was not effective, or there were too few requests")
		} else if len(o.Unchecked) > 0 {
			e.Verdict, e.Why = expect.Unknown, "not checked: "+strings.Join(o.Unchecked, ", ")
		}
		run.Expectations = append(run.Expectations, e)
	}
	if run.Error = r.Stopped; len(r.Outcomes) == 0 {
		run.Error = cmp.Or(r.Stopped, "no fault was tried")
	}
	return run
}

// changeCases returns a run with an expectation for each fault that was compared. It fails if something has become worse.
func changeCases(r explore.Result, c explore.Comparison) record.Record {
	run := asRun(r)
	for _, t := range append([]explore.Trial{{Kind: "none"}}, c.Compared...) {
		e := expect.Result{Text: t.Words(), Verdict: expect.Holds, Expected: "no change for the worse"}
		if t.Target == "" {
			e.Text = "without faults"
		}
		if worse := worseFor(c, t); len(worse) > 0 {
			text, evidence := weakPointOf(r, t)
			e.Verdict, e.Measured, e.Why = expect.Fails, strings.Join(worse, "; "), text+"\n"+evidence
		} else if names := unmeasured(r, t); len(names) > 0 {
			e.Verdict, e.Why = expect.Unknown, "not checked: "+strings.Join(names, ", ")
		}
		run.Expectations = append(run.Expectations, e)
	}
	if len(c.Compared) == 0 {
		run.Error = nothingCompared
	}
	return run
}

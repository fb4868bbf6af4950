package implement

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// failed is a check that did not hold, with its evidence.
type failed struct {
	check   format.Check
	sample  exercise.Sample
	grade   exercise.Check
	program []string // the services that run the program
	printed string   // by the rules, if they have failed instead of a check
}

// ruleNumber finds the rule in the output of a command, or in the text of a check.
var ruleNumber = lazyre.New(`(?m)^\{"rule": ?(\d+)\}$|\(rule (\d+)\)\z`)

// rule returns the number of the contract's rule that is broken, or 0.
func (f failed) rule(t recording) int {
	found := ruleNumber.FindStringSubmatch(cmp.Or(f.printed, t.printed) + "\n" + f.check.Text)
	if found == nil || f.grade.Verdict == expect.Unknown {
		return 0
	}
	number, _ := strconv.Atoi(found[1] + found[2])
	return number
}

// failure classifies what a tester has reported. A failure of another kind was weighed when it was graded.
func (f failed) failure(t recording) hostload.Failure {
	kind := kindOf(cmp.Or(f.printed, t.printed))
	if f.sample.Late || check.TimedOut(f.sample.Problem) {
		kind = hostload.Late
	}
	return hostload.Failure{Kind: kind, Waits: f.sample.Disturbance}
}

// wasRejected reports whether the command of a check has run to its end, and had another result than it should.
func (f failed) wasRejected() bool {
	out := check.Output{Exit: f.sample.Exit, Text: f.sample.Output}
	return f.sample.Ran && f.sample.Problem == "" && check.Judge(*f.check.Command, out).Verdict == expect.Fails
}

// explain returns why a check failed, and the calls that show it.
func (f failed) explain(t recording) (why string, culprits []culprit) {
	switch {
	case f.grade.Verdict == expect.Unknown:
		return fmt.Sprintf("the rule \"%s\" could not be checked: %s", f.check.Text, f.grade.Why), nil
	case f.printed != "" || t.printed != "":
		return printedCalls(cmp.Or(f.printed, t.printed))
	case f.sample.Recorded:
		if why, culprits = f.violation(t); why != "" {
			return why, culprits
		}
	case f.check.Expect != "":
		culprits = f.worstRequests(t)
	}
	why = "the rule \"" + f.check.Text + "\" is broken"
	if f.grade.Measured != "" {
		why += ": " + check.Contrast(f.grade.Expected, f.grade.Measured)
	} else if f.grade.Why != "" {
		why += ": " + f.grade.Why
	}
	return why, culprits
}

// violation describes the first violation in a history, or returns "" if there is none.
func (f failed) violation(t recording) (why string, calls []culprit) {
	events := f.sample.History
	result, err := history.Check(events, history.Model(f.check.History.Model), history.Options{})
	if err != nil || result.First == nil || len(result.First.Calls) == 0 {
		return "", nil
	}
	began, caller := f.sample.From, format.ClientName
	if events[0].Began != 0 {
		began = time.Unix(0, events[0].Began)
	}
	if command := f.check.History.Command; command != nil {
		caller = command.Node
	}
	for _, c := range result.First.Calls {
		calls = append(calls, culprit{From: cmp.Or(c.By, caller), To: cmp.Or(c.Node, f.program[0]),
			Start: began.Add(c.Start), Duration: max(c.End-c.Start, 0),
			Request:  strings.TrimSpace(string(c.Asked.Function) + " " + valueOf(c.Asked)),
			Response: strings.TrimSpace(string(c.Outcome) + " " + valueOf(c.Got)),
			Failed:   c.Outcome == history.Fail, Unanswered: c.Outcome == history.Info})
	}
	return findingWords(result) + lastNodeFault(t), calls
}

func valueOf(o history.Operation) string {
	switch {
	case o.Value != nil:
		return *o.Value
	case o.Token != 0:
		return fmt.Sprint("token ", o.Token)
	}
	return ""
}

// findingWords describes the first violation of a history.
func findingWords(r history.Result) string {
	first, last := r.First.Calls[0], r.First.Calls[len(r.First.Calls)-1]
	owner := func(c history.Call) string { return cmp.Or(c.Node, fmt.Sprint("client ", c.Client)) }
	item := cmp.Or(valueOf(first.Asked), valueOf(first.Got))
	if more := r.Counts[r.First.Kind] - 1; more > 0 {
		item += fmt.Sprintf(", and %d more like it,", more)
	}
	switch kind := r.First.Kind; {
	case kind == "overlaps" && r.First.Lasted > 0:
		return fmt.Sprintf("%s and %s both held the lock for %s",
			owner(first), owner(last), numfmt.Seconds(r.First.Lasted.Seconds()))
	case kind == "overlaps":
		return fmt.Sprintf("%s and %s both hold the lock", owner(first), owner(last))
	case kind == "tokens":
		return fmt.Sprintf("%s got the token %d after %s had got %d",
			owner(last), last.Got.Token, owner(first), first.Got.Token)
	case kind == "lost":
		return item + " went in and never came out"
	case kind == "duplicated":
		return item + " went in once and came out several times"
	case kind == "unexpected":
		return item + " came out but never went in"
	}
	return r.Why[0]
}

// lastNodeFault returns words such as ", after a was paused", or "".
func lastNodeFault(t recording) string {
	for _, f := range slices.Backward(t.faults) {
		if verb := fault.TraitsOf(f.Kind).Participle; verb != "" {
			return fmt.Sprintf(", after %s was %s", strings.Join(f.Targets, " and "), verb)
		}
	}
	return ""
}

// timeLimit finds the time in an expectation such as p99 < 1s or slower{than=400ms} < 10%.
var timeLimit = lazyre.New(`(?:than=|<=?)\s*([\d.]+[µum]?s)\b`)

// breakerOf returns the rule for the requests that break an expectation.
func breakerOf(expectation string) func(telemetry.Exchange) bool {
	if found := timeLimit.FindStringSubmatch(expectation); found != nil {
		limit, _ := time.ParseDuration(found[1]) // the expectation was compiled
		return func(e telemetry.Exchange) bool { return e.Duration > limit }
	}
	if e, err := expect.Compile(expectation); err == nil && e.Dimension() == expect.Rate {
		return func(telemetry.Exchange) bool { return true } // each request adds its calls, even one that succeeds
	}
	return func(e telemetry.Exchange) bool { return e.Failed }
}

// worstRequests returns the two slowest requests to the program that have broken an expectation.
func (f failed) worstRequests(t recording) (calls []culprit) {
	breaks := breakerOf(f.check.Expect)
	candidates := slices.DeleteFunc(slices.Clone(t.exchanges), func(e telemetry.Exchange) bool {
		inWindow := within(e.Time, f.sample.From, f.sample.To.Sub(f.sample.From))
		return !slices.Contains(f.program, e.To) || !inWindow || !breaks(e)
	})
	slices.SortStableFunc(candidates, func(a, b telemetry.Exchange) int { return cmp.Compare(b.Duration, a.Duration) })
	for _, e := range candidates[:min(len(candidates), 2)] {
		calls = append(calls, culpritOf(e))
	}
	return calls
}

package implement

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// The lines with which a command classifies its failure.
const (
	lateMark    = `{"late": true}`
	unclearMark = `{"unclear": true}`
)

// kindOf classifies the output of a command that has rejected the program. A failure that ends with a failed request
// needs no mark to be Unclear: the program's own timeouts expire in a stall, too.
func kindOf(printed string) hostload.Kind {
	lines := strings.Split(printed, "\n")
	_, calls := printedCalls(printed)
	failed := func(c culprit) bool { return c.Failed || c.Unanswered }
	switch {
	case slices.Contains(lines, lateMark):
		return hostload.Late
	case slices.Contains(lines, unclearMark), len(calls) > 0 && failed(calls[len(calls)-1]):
		return hostload.Unclear
	}
	return hostload.Wrong
}

// waitsFor returns the disturbance with the longest wait before now, or before the end of any culprit. The rules can
// find a failure long after it has happened.
func (t *tester) waitsFor(culprits []culprit) hostload.Disturbance {
	worst := t.lab.disturbance(time.Now())
	for _, c := range culprits {
		if d := t.lab.disturbance(c.Start.Add(c.Duration + wireLag)); d.Longest > worst.Longest {
			worst = d
		}
	}
	return worst
}

// weighed returns a failure in the light of the machine's load.
func (o outcome) weighed(f hostload.Failure) outcome {
	o.failure, o.weight = f, hostload.Weigh(f)
	if o.weight == hostload.Excused || o.weight == hostload.Doubtful {
		return o.inDoubt(hostload.Mark)
	}
	return o
}

// inDoubt turns a failure into an unknown verdict, which blames no rule and no fault.
func (o outcome) inDoubt(reason string) outcome {
	o.verdict = expect.Unknown
	o.why += "; but " + reason
	o.rule, o.rows, o.advice = 0, "", ""
	return o
}

// Outcome returns what a run says about the program.
func (o outcome) Outcome() hostload.Outcome {
	switch {
	case o.verdict == expect.Holds:
		return hostload.Held
	case o.verdict == expect.Fails && o.weight != hostload.Missed:
		return hostload.Failed
	}
	return o.weight
}

// sayAgain announces a repetition. again is "" in the first try.
func (t *tester) sayAgain(again string) {
	if again != "" && t.disturbed != "" {
		again += " (" + t.disturbed + ")"
	}
	if again != "" {
		t.con.Say("measuring again: %s", again)
	}
}

package implement

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/judge/load"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// lateMark is the line with which a command reports that the program may only have been too slow.
const lateMark = `{"late": true}`

// someSeconds matches a duration in the reason of a failure.
var someSeconds = regexp.MustCompile(`\d m?s\b`)

// kindOf classifies the output of a command that has rejected the program. Without lateMark, a failure is Unclear if
// it is about a time, or ends with a request that has failed: the program's own timeouts expire in a stall, too.
func kindOf(printed string) load.Kind {
	why, calls := printedCalls(printed)
	failed := func(c culprit) bool { return c.Failed || c.Unanswered }
	switch {
	case slices.Contains(strings.Split(printed, "\n"), lateMark):
		return load.Late
	case someSeconds.MatchString(why), len(calls) > 0 && failed(calls[len(calls)-1]):
		return load.Unclear
	}
	return load.Wrong
}

// weighed returns a failure in the light of the machine's load.
func (o outcome) weighed(f load.Failure) outcome {
	o.failure, o.weight = f, load.Weigh(f)
	if o.weight == load.Excused || o.weight == load.Doubtful {
		return o.inDoubt(load.Mark)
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
func (o outcome) Outcome() load.Outcome {
	switch {
	case o.verdict == expect.Holds:
		return load.Held
	case o.verdict == expect.Fails && o.weight != load.Missed:
		return load.Failed
	}
	return o.weight
}

// announcing is a lab that tells the learner if a check is repeated.
type announcing struct {
	recordedLab
	say func(again string)
}

// Announce is called by exercise.Collect.
func (a announcing) Announce(again string) { a.say(again) }

// sayAgain announces a repetition. again is "" in the first try.
func (t *tester) sayAgain(again string) {
	if again != "" {
		t.con.Say("measuring again: %s", again)
	}
}

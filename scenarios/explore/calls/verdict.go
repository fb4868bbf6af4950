package calls

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// The rules that hold for every system. Each takes the place of the invariant in a finding.
const (
	WorksAgain    = "the action works again after a fault"
	OptionalCall  = "an optional call does not fail the user's request"
	FallsBack     = "a call with a fallback does not fail the user's request"
	Answered      = "the user gets a response"
	NotHidden     = "a failed call does not look like a result"
	NotCached     = "a failure is not cached"
	OwnData       = "users get their own data"
	ReadsWhole    = "a response is read to its end"
	NoticesCut    = "a response that breaks off is not taken for a whole one"
	KeepsOut      = "a failed call does not grant access"
	DoneOnce      = "a retry does not repeat an effect"
	FewRetries    = "retries do not multiply"
	NoLostWrite   = "no write is missing"
	NoDoubleWrite = "no write is made twice"
)

// rulePhrases describe a try that breaks a rule.
var rulePhrases = map[string]string{
	WorksAgain:    "leaves the action broken",
	OptionalCall:  "fails the user's request, although the call is optional",
	FallsBack:     "fails the user's request, although there is a fallback",
	Answered:      "leaves the user waiting",
	NotHidden:     "hides the failure from the user",
	NotCached:     "leaves a failure in a cache",
	OwnData:       "gives a user the data of another one",
	ReadsWhole:    "changes what the user gets",
	NoticesCut:    "gives the user a part as if it were the whole",
	KeepsOut:      "lets in a user who is otherwise refused",
	DoneOnce:      "repeats an effect",
	FewRetries:    "multiplies the retries",
	NoLostWrite:   "loses a write",
	NoDoubleWrite: "makes a write twice",
}

// isRule reports whether a violation is not that of one of the lab's invariants.
func (v Violation) isRule() bool { return rulePhrases[v.Invariant] != "" || v.crashedService() != "" }

// maxAttempts is how often a failing call may be made for one user. Two layers with three attempts each exceed it.
const maxAttempts = 8

// accumulating are the commands of Redis that have their effect again each time.
var accumulating = []string{
	"INCR", "INCRBY", "INCRBYFLOAT", "DECR", "DECRBY", "HINCRBY", "HINCRBYFLOAT", "ZINCRBY", "APPEND", "LPUSH", "RPUSH",
}

// evidence is all that is known about one run of a try.
type evidence struct {
	try     Try
	control control // as it was before the run
	known   knowledge
	// checksData is true if there are invariants. checks has those with a command.
	checksData bool
	checks     []dataCheck
	userNode   string
	run        run
	next       aftermath
	// retry is the run in which the user has sent their failed request again, or nil.
	retry  *run
	reload reload
}

// flaw is a violation with the words for its finding.
type flaw struct {
	Violation
	effect string
}

// verdict is how a run of a try compares with the healthy system. It is a pass if there is neither a flaw nor a doubt.
type verdict struct {
	user    *Response // nil if the fault did not happen as planned
	flaws   []flaw
	doubt   error
	remarks []string
}

// verdictOf compares a run of a try with the healthy system.
func verdictOf(e evidence) verdict {
	if e.run.err != nil {
		return verdict{doubt: e.run.err}
	}
	if len(e.run.replies) == 0 {
		return verdict{doubt: fmt.Errorf("the user of %s has got nothing", e.try.Action.Name)}
	}
	v := verdict{user: describe(e.run.replies[0], e.difference(), e.run.exchanges, e.userNode), doubt: e.doubt()}
	v.flaws = slices.Concat(
		e.lastingFlaws(), e.crashFlaws(), e.cacheFlaws(*v.user), e.responseFlaws(*v.user), e.stormFlaws())
	for _, broken := range e.run.violations {
		effect := fmt.Sprintf("%q breaks (measured: %s)", broken.Invariant, broken.Measured)
		if e.showsOnRetry(broken) {
			effect = e.userStory() + ", and " + effect
		}
		v.flaws = append(v.flaws, flaw{broken, effect})
	}
	if len(e.run.violations)+len(e.run.unchecked) == 0 { // otherwise, an invariant may be about the same effect
		e.judgeEffect(&v)
	}
	if len(v.flaws) == 0 && v.doubt == nil {
		e.judgeWrites(&v)
	}
	if len(v.flaws) == 0 {
		v.remarks = append(v.remarks, e.remarks(*v.user)...)
	}
	return v
}

func (e evidence) difference() response.Difference { return e.control.usual.Compare(e.run.replies[0]) }

// doubt returns why a run without flaws is not a pass, or nil.
func (e evidence) doubt() error {
	if err := cmp.Or(e.run.restless, e.next.err); err != nil {
		return err
	}
	if !e.next.recovered {
		return fmt.Errorf("%s was not seen to work again", e.try.Action.Name)
	}
	if err := cmp.Or(e.retryError(), e.reload.err); err != nil {
		return fmt.Errorf("the user's second request could not be judged: %w", err)
	}
	if len(e.run.unchecked) > 0 {
		return fmt.Errorf("%s could not be measured, or did not hold before", Quoted(e.run.unchecked))
	}
	return nil
}

// lastingFlaws returns what the users after the fault have suffered.
func (e evidence) lastingFlaws() []flaw {
	switch next := e.next; {
	case next.stuck():
		const text = "%s does not work again: %s later, %s"
		effect := fmt.Sprintf(text, e.try.Action.Name, numfmt.Duration(next.allowed), next.trouble)
		return []flaw{{violationOf(WorksAgain, next.trouble), effect}}
	case next.foreign:
		return []flaw{{violationOf(OwnData, "a later user"), "a later user gets the data of another one"}}
	}
	return nil
}

func (e evidence) crashFlaws() (flaws []flaw) {
	for _, c := range slices.Concat(e.run.crashes, e.next.crashes) {
		v := c.violation()
		if slices.ContainsFunc(flaws, func(f flaw) bool { return f.sameInvariant(v) }) {
			continue
		}
		fate := "its restart policy starts it again"
		if c.staysDown {
			fate = "stays down"
		}
		flaws = append(flaws, flaw{v, fmt.Sprintf("%s exits with %s, and %s", c.service, v.Measured, fate)})
	}
	return flaws
}

// responseFlaws returns what is wrong with the response of the try's own user. An honest error is not.
func (e evidence) responseFlaws(user Response) []flaw {
	kind, d, fallback := e.try.kind, e.difference(), e.known.fallback
	one := func(rule, format string, args ...any) []flaw {
		return []flaw{{violationOf(rule, user.Words()), fmt.Sprintf(format, args...)}}
	}
	took := numfmt.Seconds(user.Seconds)
	timedOut := e.run.replies[0].TimedOut
	crashed := len(e.run.crashes)+len(e.next.crashes) > 0
	switch {
	case e.control.usual.FailsOpen(e.run.replies[0]):
		const text = "the user gets %s, although they are refused without the fault"
		return one(KeepsOut, text, user.Status)
	case kind.Kills, crashed: // the user's error is a matter of course
		return nil
	case e.passesOnAPart():
		const text = "the user gets %s with only %s, although the request fails if this call gets an error"
		return one(NoticesCut, text, user.Status, numfmt.Bytes(float64(user.Bytes)))
	case d.Misleads() && e.wentWithout():
		return one(NotHidden, "the user gets %s, and no error of the server", user.gist())
	case kind.lasting: // its users do not wait for all retries
		return nil
	case d.Outcome == response.WrongUser && !e.next.foreign:
		return one(OwnData, "the user gets the data of another one")
	case d.Failed() && fallback != nil && kind.withholds() && !kind.drops():
		outcome := fmt.Sprintf("the user's request fails (%s after %s)", user.Status, took)
		if timedOut {
			outcome = "the user still waits after " + took
		}
		if fallback.Difference != "" {
			return one(FallsBack, "%s, although it gets %s if this call fails at once", outcome, fallback.gist())
		}
		return one(OptionalCall, "%s, although it can succeed without this call", outcome)
	case timedOut && kind.endless:
		return one(Answered, "the user still waits after %s: no timeout has ended the call", took)
	case timedOut:
		return one(Answered, "the user still waits after %s, although the fault is over", took)
	case e.try.Kind == wire.ActionPieces && !d.Resembles() && e.beforeTimeout(user):
		return one(ReadsWhole, "the user gets %s, although no byte is lost", user.gist())
	}
	return nil
}

// passesOnAPart reports whether the caller has not noticed that a response broke off. A call that the user needs has no
// fallback, so a shorter success can only be made of the part that has arrived.
func (e evidence) passesOnAPart() bool { return e.known.required && e.shortened() }

// shortened reports whether a response has broken off, and the user has got a success that is shorter than usual.
func (e evidence) shortened() bool {
	return e.try.kind.cuts && e.wentWithout() && e.control.usual.Truncated(e.run.replies[0])
}

// beforeTimeout reports whether a response has come well before any caller's timeout could have caused it.
func (e evidence) beforeTimeout(user Response) bool {
	return e.known.held != nil && user.Seconds < e.known.held.Seconds/2
}

// served returns how many calls like the broken one have succeeded without a fault, and how many usually do.
func (e evidence) served() (now, usually int) {
	for i, c := range e.run.calls {
		if x := e.run.exchanges[i]; c.isLike(e.try.Call) && !x.Failed && x.Fault == "" {
			now++
		}
	}
	return now, e.try.Call.countLike(e.control.calls)
}

// wentWithout reports whether the caller had to do without the call's result, and no retry has made up for it. A write
// that has arrived may have been confirmed in another way.
func (e evidence) wentWithout() bool {
	t := e.try
	now, usually := e.served()
	return t.kind.withholds() && !t.Call.Poll && (!t.Call.writes || t.kind.drops()) && now < usually
}

// callFailed reports whether the broken call has ended without its result.
func (e evidence) callFailed() bool {
	hit := e.run.hit(e.try)
	return hit >= 0 && e.run.exchanges[hit].Failed
}

// fellBack reports whether the call has failed, and the user has got a success that is worth having all the same.
func (e evidence) fellBack() bool {
	if e.run.err != nil || len(e.run.replies) == 0 || !e.callFailed() || !e.wentWithout() {
		return false
	}
	worthHaving := e.difference().Outcome <= response.Partial
	return worthHaving && !e.try.kind.lasting && !e.try.kind.cuts && e.next.recovered
}

// executedTwice reports whether the server has carried out a write whose response was lost or late, and also its retry.
func (e evidence) executedTwice() bool {
	t := e.try
	now, usually := e.served()
	// A statement in a transaction is rolled back with its connection.
	undone := t.Call.isSQL() && !strings.HasSuffix(t.Call.Operation, "COMMIT") &&
		slices.ContainsFunc(e.control.calls, func(c Call) bool {
			return c.Link() == t.Call.Link() && strings.HasSuffix(c.Operation, "COMMIT")
		})
	return t.Call.writes && t.kind.withholds() && !t.kind.drops() && !t.Call.Poll && !undone && now >= usually
}

// stormFlaws returns a flaw if the retries multiply during an outage.
func (e evidence) stormFlaws() []flaw {
	call := e.try.Call
	// A worker may rightly retry one job for as long as the outage lasts.
	if !e.try.kind.lasting || slices.Contains(e.control.workers, call.From) {
		return nil
	}

	attempts := 0
	for i, c := range e.run.calls {
		if c.isLike(call) && e.run.exchanges[i].Fault == wire.ActionError {
			attempts++
		}
	}
	_, usually := e.served()
	attempts /= max(e.run.firstUsers*usually, 1)
	if attempts <= maxAttempts {
		return nil
	}

	effect := fmt.Sprintf("it is made %d times for each of them", attempts)
	return []flaw{{violationOf(FewRetries, strconv.Itoa(attempts)), effect}}
}

// accumulates reports whether the broken call happens once in the action, and cannot be repeated without an effect.
func (e evidence) accumulates() bool {
	call := e.try.Call
	return call.Protocol == "redis" && call.countLike(e.control.calls) == 1 &&
		slices.Contains(accumulating, call.Operation)
}

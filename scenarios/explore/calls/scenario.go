package calls

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

const (
	// briefPhase is the length of a phase that lasts until its steps have ended.
	briefPhase = 100 * time.Millisecond
	// crashWithin is how long a saved scenario waits for a node to exit.
	crashWithin = 3 * time.Second
)

// Scenario returns a scenario that repeats the finding, and fails until its cause is fixed. The other arguments are
// those of explore.ScenarioHead.
func (f Finding) Scenario(lab, variant string, workloads []workload.Spec) string {
	var b strings.Builder
	b.WriteString("# Made by ddsctl explore --calls. It fails until the system survives this fault.\n")
	b.WriteString(explore.ScenarioHead(fmt.Sprintf("If %s: %s", f.Situation(), f.Invariant), lab, variant, workloads))
	b.WriteString("settle: 1s\nphases:\n")
	phase := func(name string, length time.Duration, steps string) {
		fmt.Fprintf(&b, "  - name: %s\n    for: %v\n", name, length)
		if strings.Contains("\n"+steps, "\n      - ") {
			b.WriteString("    steps:\n")
		}
		b.WriteString(steps)
	}
	pause := "      - {traffic: {pause: true}}\n"
	if f.Call.Poll { // a fault only hits a poll that was sent while the scenario was watching
		pause += text(f.users(1, format.AwaitResponse))
	}
	phase("quiet", wholeSeconds(f.quiet), pause)
	if f.needsControl() {
		// The first user may fill a cache. The pause lets a clock in the page move on.
		half, pause := f.users(roundWriters, step.AwaitUsual), []step.Step{{Wait: workload.Duration(time.Second)}}
		healthy := slices.Concat(f.users(1, format.AwaitResponse), half, pause, half, pause)
		phase("healthy", lengthOf(healthy), text(healthy))
	}
	phase("before", briefPhase, f.checks(slices.DeleteFunc(slices.Clone(f.invariants), func(i format.Invariant) bool {
		return i.Command == nil && i.Name != f.Invariant
	})))
	during, later := slices.Concat(f.coldStart(hitTimeout), f.faultSteps()), f.laterUsers()
	phase("fault", lengthOf(during), text(during))
	phase("aftermath", f.aftermathLength(), "")
	if f.evidence.showsOnRetry(f.Violation) {
		retry := f.retrySteps()
		phase("retry", lengthOf(retry), text(retry))
	}
	phase("after", lengthOf(later), f.checks(f.invariants)+text(later))
	return b.String()
}

// HasScenario reports whether a scenario can check the finding. Only a sweep compares writes, and repeats a request
// that has succeeded.
func (f Finding) HasScenario() bool { return !f.comparesWrites() && f.Invariant != NotCached }

// retrySteps let the user try again, after as long as the system has needed to recover.
func (f Finding) retrySteps() []step.Step {
	e := f.evidence
	wait := func(d time.Duration) []step.Step { return []step.Step{{Wait: workload.Duration(wholeSeconds(d))}} }
	return slices.Concat(wait(e.next.waited*3/2+f.quiet), f.Action.again(e.control.timeout(usualTimeout)),
		wait(e.retry.active.Sub(e.retry.stepsEnd)*3/2+f.quiet))
}

// lengthOf returns the length of a phase with some steps.
func lengthOf(steps []step.Step) time.Duration {
	length := briefPhase
	for _, s := range steps {
		length += s.Wait.Std()
	}
	return length
}

func text(steps ...[]step.Step) (lines string) {
	for _, s := range slices.Concat(steps...) {
		lines += explore.ScenarioStep(s)
	}
	return lines
}

func (f Finding) users(n int, await string) []step.Step {
	return f.Action.users(n, await, f.evidence.control.timeout(usualTimeout))
}

// crashes reports whether a node has exited in the finding's try. Its scenario fails as long as that happens.
func (f Finding) crashes() bool { return len(f.evidence.run.crashes)+len(f.evidence.next.crashes) > 0 }

// needsControl reports whether the scenario compares responses with healthy ones.
func (f Finding) needsControl() bool {
	return f.crashes() || f.isRule() && !f.countsCalls() && f.userCheck() != step.AwaitSuccess
}

// countsCalls reports whether the finding is about how often its call is made.
func (f Finding) countsCalls() bool {
	return f.Invariant == FewRetries || f.Invariant == DoneOnce && f.evidence.accumulates()
}

// userCheck returns the value of await for the user whose call is broken.
func (f Finding) userCheck() string {
	switch f.Invariant {
	case OptionalCall, FallsBack:
		return step.AwaitSuccess
	case ReadsWhole:
		return step.AwaitUsual
	case NoticesCut:
		return step.AwaitWhole
	case Answered, NotHidden, KeepsOut, OwnData, DoneOnce:
		return step.AwaitAnswer
	}
	return format.AwaitResponse
}

// faultSteps returns the steps of the try, with the check that its user or its call has failed.
func (f Finding) faultSteps() []step.Step {
	if f.countsCalls() {
		return f.afterPreparation(f.countingSteps())
	}
	steps := f.steps(f.timing)
	if f.kind.lasting && (f.Invariant == NotHidden || f.Invariant == KeepsOut) { // one user shows that
		hit := step.Step{Await: format.AwaitHit, Within: workload.Duration(hitTimeout)}
		steps = slices.Concat(steps[:1], f.users(1, format.AwaitResponse), []step.Step{hit})
	}
	for i, s := range steps {
		if s.Await == format.AwaitResponse {
			steps[i].Await = f.userCheck()
		}
	}
	if !f.kind.holds() {
		steps = append(steps, step.Step{Release: true})
	}
	steps = slices.Repeat(f.afterPreparation(steps), f.times)
	for i := len(steps) / f.times; i < len(steps); i++ {
		if steps[i].Name == breakStep { // a name is unique
			steps[i].Name = ""
		}
	}
	return steps
}

// afterPreparation lets the users of some steps prepare first, and waits for the calls that this causes.
func (f Finding) afterPreparation(steps []step.Step) []step.Step {
	if f.Action.preparing == 0 {
		return steps
	}
	return f.Action.prepared(append([]step.Step{{Wait: workload.Duration(wholeSeconds(f.quiet))}}, steps...))
}

// countingSteps lets the call fail each time for one user, and counts the attempts.
func (f Finding) countingSteps() []step.Step {
	each, limit := f.Try, maxAttempts*f.Call.countLike(f.evidence.control.calls)
	if f.Invariant == DoneOnce {
		each.kind, limit = Kind{Action: wire.ActionLoseResponse, lasting: true}, 1
		if f.kind.holds() { // the caller may only retry after a timeout
			each.kind.Action = f.kind.Action
		}
	}
	return slices.Concat([]step.Step{{Name: breakStep, Inject: each.fault()}}, f.users(1, format.AwaitResponse),
		[]step.Step{
			{Wait: workload.Duration(wholeSeconds(f.quiet))},
			{Await: format.AwaitHit, Within: workload.Duration(hitTimeout), MaxHits: limit},
			{Release: true},
		})
}

func (f Finding) aftermathLength() time.Duration {
	length := wholeSeconds(f.aftermath*3/2 + f.quiet)
	switch {
	case f.Invariant == WorksAgain:
		return max(length, f.recovery)
	case f.crashes():
		return max(length, crashWithin)
	}
	return length
}

// laterUsers returns the steps that check the action after the fault.
func (f Finding) laterUsers() []step.Step {
	switch {
	case f.Invariant == OwnData:
		return f.users(roundReaders, step.AwaitAnswer)
	case f.Invariant == WorksAgain, f.crashes(): // each connection of a pool may fail once
		return slices.Concat(
			f.users(roundReaders/2, format.AwaitResponse), f.users(roundReaders, step.AwaitUsual), f.laterCalls())
	}
	return nil
}

// laterCalls returns the steps that check what no user sees: that a worker makes its calls again, or that the retries
// of the broken call have ended. They count with a fault that does no harm.
func (f Finding) laterCalls() []step.Step {
	next, usual := f.evidence.next, f.evidence.control.calls
	harmless := Kind{Action: wire.ActionHoldRequest, Flags: []string{"--delay", "1ms"}, lasting: true}
	counter := Try{Call: f.Call, kind: harmless}
	await := step.Step{Await: format.AwaitHit, Within: workload.Duration(f.recovery)}
	idle := slices.IndexFunc(usual, func(c Call) bool { return c.From == next.idle && !c.Poll })
	switch {
	case f.Invariant != WorksAgain:
		return nil
	case idle >= 0:
		counter.Call = usual[idle]
	case next.restless:
		await.MaxHits = f.Call.countLike(usual)
	default:
		return nil
	}
	return slices.Concat([]step.Step{{Inject: counter.fault()}}, f.users(1, format.AwaitResponse),
		[]step.Step{{Wait: workload.Duration(wholeSeconds(f.quiet))}, await, {Release: true}})
}

// checks returns the steps that check invariants.
func (f Finding) checks(invariants []format.Invariant) (text string) {
	for _, i := range invariants {
		within := f.recovery
		if i.Within > 0 {
			within = i.Within.Std()
		}
		if i.Command != nil {
			text += explore.CommandStep(i, within)
		} else {
			text += explore.ScenarioStep(step.Step{Until: i.Expect, Within: workload.Duration(within)})
		}
	}
	return text
}

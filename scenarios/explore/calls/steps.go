package calls

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// The names of the steps that inject faults.
const (
	breakStep   = "break"
	deathStep   = "death"
	restartStep = "restart"
)

// How much longer than in the recording a call may take to happen: in the first attempt of a try, and after that.
const (
	quickHitTimeout = time.Second
	hitTimeout      = 5 * time.Second
)

// outageUsers is how many users get each kind of failure of an outage. It is more than the connections of the usual
// pools, so that one which loses a connection with each failure runs empty.
const outageUsers = 12

// timing is how long the steps of a try wait.
type timing struct {
	hit  time.Duration // for the call, in addition to the time that it usually needs
	user time.Duration // for the response
	// crowd ends an outage with many users at once whose calls time out. That is only possible for a caller with a
	// timeout, and would mix races into the judgment of invariants.
	crowd bool
}

// send returns the step that starts the action of a user who waits for some time.
func (a Action) send(timeout time.Duration) step.Step {
	a.Timeout = workload.Duration(timeout)
	return step.Step{Send: &a.Send}
}

// prepared puts a step before others that lets all of their users send the steps that only prepare, if there are any.
func (a Action) prepared(steps []step.Step) []step.Step {
	if a.preparing == 0 {
		return steps
	}
	for _, s := range steps {
		if s.Send != nil {
			a.Prepare++
		}
	}
	return append([]step.Step{a.send(firstTimeout)}, steps...)
}

// awaitUser returns the step that waits for a user with a timeout. await is the value of its key.
func awaitUser(await string, timeout time.Duration) step.Step {
	const requests = 3 // that may each take that long
	if requests*timeout <= time.Minute {
		return step.Step{Await: await}
	}
	return step.Step{Await: await, Within: workload.Duration(requests * timeout)}
}

// steps returns the steps that run the action as its user would.
func (a Action) steps(timeout time.Duration) []step.Step {
	return a.users(1, format.AwaitResponse, timeout)
}

// users returns the steps that run the action for one user after another.
func (a Action) users(n int, await string, timeout time.Duration) []step.Step {
	return slices.Repeat([]step.Step{a.send(timeout), awaitUser(await, timeout)}, n)
}

// steps returns the steps up to the end of the user's request. The faults on requests may still be active then.
func (t Try) steps(times timing) []step.Step {
	within := workload.Duration(times.hit + wholeSeconds(2*(t.Call.after+t.Call.took)))
	begin := []step.Step{{Name: breakStep, Inject: t.fault()}, t.Action.send(times.user)}
	hit, held := step.Step{Await: format.AwaitHit, Within: within}, step.Step{Await: format.AwaitHeld, Within: within}
	response, release := awaitUser(format.AwaitResponse, times.user), step.Step{Release: true}
	switch {
	case t.kind.lasting:
		lost, late := t, t
		lost.kind.Action, late.kind.Action = wire.ActionLoseResponse, wire.ActionHoldResponse
		steps := slices.Concat(
			begin, []step.Step{response, hit}, t.Action.users(outageUsers-1, format.AwaitResponse, times.user),
			[]step.Step{release, {Inject: lost.fault()}}, t.Action.users(outageUsers, format.AwaitResponse, times.user))
		if times.crowd {
			steps = append(steps, release, step.Step{Inject: late.fault()})
			steps = append(append(steps, slices.Repeat(begin[1:], outageUsers)...), response)
		}
		return steps
	case !t.kind.holds(): // however long the user takes, the fault has had its chance by then
		return append(begin, response, hit)
	case t.kind.endless:
		return append(begin, held, response, release)
	case t.kind.Kills:
		kill := step.Step{Name: deathStep, Inject: []string{"kill", t.victim()}}
		return slices.Concat(begin, []step.Step{held, kill}, t.kind.Meanwhile,
			[]step.Step{release, {Heal: deathStep}, response})
	}
	return slices.Concat(begin, []step.Step{held}, t.kind.Meanwhile, []step.Step{release, response})
}

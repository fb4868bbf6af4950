package calls

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// At returns the try of a kind at the next call with an operation, whichever user causes it. from and to can be
// patterns.
func (k Kind) At(from, to, operation string) Try {
	return Try{Call: Call{From: from, To: to, Operation: operation, Number: 1, replicas: true}, Kind: k.Name, kind: k}
}

// AmidUsers returns the steps of a try for a lab whose users act all the time. The steps of cause may be needed to
// bring the call about, and timeout is how long it may take to happen. Faults are still active afterwards.
func (t Try) AmidUsers(timeout time.Duration, cause ...step.Step) []step.Step {
	inject := step.Step{Inject: t.fault()}
	await := step.Step{Await: format.AwaitHit, Within: workload.Duration(timeout)}
	rest := t.kind.Meanwhile
	switch {
	case t.kind.Kills:
		await.Await = format.AwaitHeld
		rest = []step.Step{{Inject: []string{"kill", t.victim()}}, {Release: true}}
	case t.kind.holds(): // the wire keeps the time more exactly than a step
		inject.Inject = append(inject.Inject, "--delay", rest[0].Wait.Std().String())
	}
	return slices.Concat([]step.Step{inject}, cause, []step.Step{await}, rest)
}

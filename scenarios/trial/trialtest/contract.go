// Package trialtest is the contract of all runners: nothing passes unless it was really tested. Each runner has a test
// that calls Contract with its own fake lab, and a test of the repository fails if a runner has none.
package trialtest

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// Runner measures a lab that passes, with at least one fault. It must reach that lab through Lab.Around. It returns the
// verdict, which is unknown after an error, and what the user is told.
type Runner func(t *testing.T, lab *Lab) (verdict expect.Verdict, told string)

// Contract plays each disturbance against a runner, in the virtual time of testing/synctest.
func Contract(t *testing.T, run Runner) {
	play := func(name string, d disturbance, check func(*testing.T, *Lab, expect.Verdict, string)) {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				lab := &Lab{disturbance: d}
				verdict, told := run(t, lab)
				check(t, lab, verdict, told)
				assert.Zero(t, lab.reservations, "the lab is still reserved")
			})
		})
	}

	play("an undisturbed run passes", disturbance{}, passes)
	play("a slow laptop passes", disturbance{waited: 0.01}, passes)
	play("a short stall passes", disturbance{unseenFor: 3 * time.Second}, passes)
	play("a starved machine is not blamed on the lab", disturbance{waited: 0.2}, passesOrNamesTheMachine)

	play("the fault is healed", disturbance{heals: true}, isSpoilt("ended before the measurement did"))
	play("the fault has no effect", disturbance{blunts: true}, isSpoilt(`no effect|"verified":"no"`))
	play("another fault is injected", disturbance{addsFault: true}, isSpoilt("another fault: pause stranger"))
	play("the traffic is changed", disturbance{changesTraffic: true}, isSpoilt("the traffic was changed"))
	play("a node is replaced", disturbance{replacesNodes: true}, isSpoilt("nodes were changed"))
	play("ddsctl is suspended", disturbance{unseenFor: 50 * time.Second}, isSpoilt("did not see the lab for"))

	play("the lab cannot be reserved", disturbance{refusal: errors.New("in use, or unreadable")}, isRefused)
}

func passes(t *testing.T, lab *Lab, verdict expect.Verdict, told string) {
	require.Equal(t, expect.Holds, verdict, told)
	require.NotEmpty(t, lab.injected, "the runner has injected no fault")
	assert.False(t, lab.wasUnreserved, "a fault was injected while another trial could begin")
	for _, spec := range lab.injected {
		assert.True(t, spec.Backstop && spec.For == trial.Lease, "%s has no lease", spec.Kind)
	}
}

func passesOrNamesTheMachine(t *testing.T, _ *Lab, verdict expect.Verdict, told string) {
	if verdict != expect.Holds {
		assert.Equal(t, expect.Unknown, verdict, told)
		assert.Contains(t, told, hostload.Mark)
	}
}

func isSpoilt(why string) func(*testing.T, *Lab, expect.Verdict, string) {
	return func(t *testing.T, _ *Lab, verdict expect.Verdict, told string) {
		assert.Equal(t, expect.Unknown, verdict, told)
		assert.Regexp(t, why, told)
	}
}

func isRefused(t *testing.T, lab *Lab, verdict expect.Verdict, told string) {
	isSpoilt(lab.refusal.Error())(t, lab, verdict, told)
	assert.Zero(t, lab.changes, "the runner has changed the lab")
}

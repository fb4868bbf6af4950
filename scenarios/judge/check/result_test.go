package check

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

var bestFirst = []expect.Verdict{expect.Holds, expect.Unknown, expect.Fails}

func TestAFailureOutweighsTheUnknownWhichOutweighsAPass(t *testing.T) {
	for i, a := range bestFirst {
		for k, b := range bestFirst {
			assert.Equal(t, bestFirst[max(i, k)], Worse(a, b), "%s and %s", a, b)
			assert.Equal(t, i+k == 0, Hold(Result{Verdict: a}, Result{Verdict: b}), "%s and %s", a, b)
		}
	}
}

func TestAFailureOfDdsctlIsNeverHeldAgainstTheLab(t *testing.T) {
	for _, err := range []error{
		Unmeasured(engine.ErrNotFound), observe.ErrLost, observe.ErrSilent, engine.ErrUnreachable, engine.ErrPermission,
		engine.ErrLost, control.ErrClosed, helper.ErrAbsent, context.Canceled, errors.ErrUnsupported,
	} {
		assert.Equal(t, expect.Unknown, VerdictOf(fmt.Errorf("step 2: %w", err)), err)
	}
	for _, err := range []error{engine.ErrNotFound, observe.ErrTimeout, context.DeadlineExceeded} {
		assert.Equal(t, expect.Fails, VerdictOf(err), err)
	}
	assert.ErrorIs(t, Unmeasured(engine.ErrNotFound), engine.ErrNotFound)
}

func TestAResultKeepsItsVerdictAndReasonAsAnError(t *testing.T) {
	for _, verdict := range bestFirst {
		err := Err(Result{Verdict: verdict, Why: "the reason"})
		assert.Equal(t, verdict, VerdictOf(err))
		if verdict != expect.Holds {
			assert.EqualError(t, err, "the reason")
		}
	}
}

package implement

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// twoOwnersOnce is late in its first run, in which the rules have also recorded a second owner.
type twoOwnersOnce struct{ *racy }

func (r twoOwnersOnce) judge() (ruling, error) {
	if r.runs == 1 {
		return ruling{Exit: 1, Output: "b got the lock while a owned it"}, nil
	}
	return ruling{}, nil
}

func TestALateCheckDoesNotHideABrokenRule(t *testing.T) {
	for name, exit := range map[string]int{"the check is in time": 0, "the check is late": programFails} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f, test := newTester(t)
				r := twoOwnersOnce{&racy{fakeProgram: f, stall: 0.3, exit: exit}}
				if exit != 0 {
					r.wrong = "no answer after 4 s\n" + lateMark
				}
				r.stallsAt = time.Now().Add(2 * time.Second)
				test.program, test.lab = r, r
				test.pattern.Format.Implement.Rules = &format.Command{}
				result, err := test.all(t.Context(), false)
				require.NoError(t, err)
				require.Equal(t, expect.Fails, result.Stages[0].Verdict, f.shown.String())
			})
		})
	}
}

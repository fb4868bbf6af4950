package search

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

func TestOnlyLatenessIsNoVerdictIfItsControlCannotBeMeasured(t *testing.T) {
	for want, control := range map[string]error{
		"has not passed either: rule 1":   broken{rule: 1, doubtful: true},
		"has not passed either: no reply": errors.New("no reply"),
	} {
		for late, doubt := range map[bool]string{true: want, false: "^$"} {
			r := schedule(t, &fakeLab{calm: func(faults string) error {
				if faults == "" {
					return control
				}
				return broken{rule: 2, late: late}
			}}, 1)
			require.Equal(t, 2, r.Violation.Rule())
			require.Regexp(t, doubt, r.Doubt)
			require.False(t, r.HeldWithout)
		}
	}
}

func TestANarrowViolationCountsOnlyIfItRepeats(t *testing.T) {
	for rounds, want := range map[int]string{1: hostload.NotRepeated, 2: ""} {
		lab := &fakeLab{}
		lab.calm = func(string) error {
			if len(lab.rounds) <= rounds {
				return broken{rule: 2, weight: hostload.Missed}
			}
			return nil
		}
		r := schedule(t, lab, 1)
		require.Equal(t, 2, r.Violation.Rule())
		require.Equal(t, want, r.Doubt)
	}
}

package design

import (
	"fmt"
	"testing"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/trial/trialtest"
)

type (
	disturbed struct {
		*trialtest.Lab
		inner
	}
	inner struct{ *fakeSite }
)

func TestADesignKeepsTheContractOfTrials(t *testing.T) {
	s := sessionOf(t, &fakeSite{}, "shop", Example{Folder: "solution/edge-cache"})
	survives := format.Check{
		Steps:   []format.Step{{Inject: []string{"kill", "db-1"}}},
		Command: &format.Command{Node: "tester", Run: []string{"check", "survived"}},
	}

	trialtest.Contract(t, func(t *testing.T, lab *trialtest.Lab) (expect.Verdict, string) {
		fake := &trialtest.Fake{}
		s.site = disturbed{lab.Around(fake, fake.Snapshots), inner{&fakeSite{}}}

		m, err := s.measure(t.Context(), survives)
		if err != nil {
			return expect.Unknown, err.Error()
		}
		return m.Verdict, fmt.Sprint(m.Objective)
	})
}

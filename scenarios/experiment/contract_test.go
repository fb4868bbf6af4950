package experiment

import (
	"testing"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/trial/trialtest"
)

type (
	disturbed struct {
		*trialtest.Lab
		inner
	}
	inner struct{ *shop }
)

func TestAnExperimentKeepsTheContractOfTrials(t *testing.T) {
	trialtest.Contract(t, func(t *testing.T, lab *trialtest.Lab) (expect.Verdict, string) {
		fake, e := newShop(), deadShard()
		e.Lasts = false
		around := disturbed{lab.Around(fake, fake.Snapshots), inner{fake}}
		seen := observe.Watch(t.Context(), around, observe.Options{})
		defer seen.Close()

		trial, _ := Run(t.Context(), around, seen, Order{Experiment: e}, func(Trial) {}) // an error is its problem
		if !trial.Valid() {
			return expect.Unknown, trial.Problem
		}
		return expect.Holds, ""
	})
}

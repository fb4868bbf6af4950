package implement

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/implement/search"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
	"github.com/ddsctl/ddsctl/scenarios/trial/trialtest"
)

type (
	disturbed struct {
		*trialtest.Lab
		inner
	}
	inner struct{ *fragileLock }
)

// apply lets the containers inject a kill in place of each fault of a search.
func (disturbed) apply(ctx context.Context, t *trial.Trial, _ search.Fault) error {
	kill := search.Fault{Steps: []step.Step{{Inject: []string{"kill", "etcd"}}}}
	return new(containers).apply(ctx, t, kill)
}

func TestAProgramKeepsTheContractOfTrials(t *testing.T) {
	f, test := newTester(t)
	var err error
	test.pattern, err = Open(t.Context(), "etcd-locks")
	require.NoError(t, err)
	test.forAuthor = true

	survives := format.Check{
		Steps:   []format.Step{{Inject: []string{"kill", "etcd"}}},
		Command: &format.Command{Node: "tester", Run: []string{"check", "survived"}},
	}
	scripted := format.Exercise{ID: "scripted", Do: &format.Do{Checks: []format.Check{survives}}}
	searched := format.Exercise{ID: test.pattern.Format.Implement.Search.Schedule.Stage, Do: &format.Do{}}

	for _, stage := range []format.Exercise{scripted, searched} {
		t.Run(stage.ID, func(t *testing.T) {
			trialtest.Contract(t, func(t *testing.T, lab *trialtest.Lab) (expect.Verdict, string) {
				fake := &trialtest.Fake{}
				around := disturbed{lab.Around(fake, fake.Snapshots), inner{&fragileLock{fakeProgram: f}}}
				test.program, test.lab = around, around

				o, err := test.run(t.Context(), stage, func(string) {})
				if err != nil {
					return expect.Unknown, err.Error()
				}
				return o.verdict, o.why
			})
		})
	}
}

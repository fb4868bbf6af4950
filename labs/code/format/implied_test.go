package format

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAReleasedExperimentMayDoWhatItsFiguresImply(t *testing.T) {
	machines, share := &Price{Value: "nodes_ready"}, &Price{Value: "share{workload=users,by=v2}"}
	cheaper := []Candidate{{}, {Should: EffectHarm, Costs: CostLess}}

	for name, c := range map[string]struct {
		experiment Experiment
		want       *Permissions
	}{
		"an ordinary one": {Experiment{Value: "failed", Price: machines}, nil},
		"no price":        {Experiment{Value: "p99"}, &Permissions{Harm: true}},
		"words":           {Experiment{Value: "p99", PriceInWords: "A second machine."}, nil},
		"a health check": {
			Experiment{Value: "avg(status{code=2xx, workload=my-probe})", Price: machines},
			&Permissions{Fail: []string{"my-probe"}},
		},
		"a rollback": {
			Experiment{Value: "failed", Price: share},
			&Permissions{Bypass: []string{"*"}, Change: []string{"*"}},
		},
		"failures for a lower price": {
			Experiment{Value: "failed", Price: machines, Designs: cheaper},
			&Permissions{Reject: []string{"*"}},
		},
		"one that declares": {Experiment{Value: "status{code=200}", Must: []Requirement{{}}}, nil},
	} {
		SupplyImplied(&c.experiment)
		assert.Equal(t, c.want, c.experiment.May, name)
	}
}

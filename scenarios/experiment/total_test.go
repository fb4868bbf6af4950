package experiment

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestACountHasItsTotal(t *testing.T) {
	failed := format.Experiment{Value: "failed{workload=shop}"}
	lost := format.Experiment{Figure: "lost updates, out of 300", Command: &format.Command{}}
	for _, c := range []struct {
		e    format.Experiment
		r    Result
		want string
	}{
		{failed, Result{Value: 187, Failed: 187, Requests: 1129}, "187 of 1,129"},
		{failed, Result{Value: 64, Failed: 64, Requests: 64}, "all 64"},
		{failed, Result{Requests: 64}, "0 of 64"},
		{failed, Result{Value: 70, Failed: 60, Requests: 64}, "70"}, // they were not all due in the window
		{lost, Result{Value: 257, Requests: 1000}, "257 of 300"},
		{lost, Result{Value: 301}, "301"},
		{format.Experiment{Value: "last(stat:waiting)"}, Result{Value: 35, Failed: 35, Requests: 70}, "35"},
	} {
		assert.Equal(t, c.want, c.r.Text(c.e))
	}
	assert.Equal(t, "lost updates", Title(lost))
}

func TestATotalIsMeasuredInTheWindowOfItsCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab, ticks := deadShard(), newShop(), 0.0
		e.Value, e.Total = "increase(stat:duplicates)", "increase(stat:emails)"
		e.Price = &format.Price{Value: e.Value, Total: "increase(stat:unknown)"}
		lab.alter = func(s *telemetry.Snapshot) {
			ticks++
			s.Nodes[0].Stats = map[string]float64{"duplicates": ticks, "emails": 5 * ticks}
		}

		trial := lab.try(t, Order{Experiment: e}, nil) // its window has 20 Snapshots
		assert.Equal(t, "19 of 95", trial.Text(e))
		assert.InDelta(t, 95, trial.Whole(e), 0)
		assert.Equal(t, "19", trial.Price.Text(PriceOf(e)), "its total was not measured")

		trial.Seen = Basis(e, trial)
		assert.Equal(t, "19 of 95", Judge(e, trial).Text(e), "a recording keeps the total")
	})
}

func TestAFullBarIsTheTotalOfItsOwnRow(t *testing.T) {
	failing := func(design string, failed, requests uint64) Trial {
		trial := measured(outage, design, float64(failed))
		trial.Failed, trial.Requests = failed, requests
		return trial
	}

	table := Table{Experiment: outage}.With(failing("a fixed ring", 1000, 1000))
	drawn := shown(table.With(failing("eject dead shards", 505, 1010)), 73)
	assert.Regexp(t, `a fixed ring +▇{20} all 1,000 `, drawn)
	assert.Regexp(t, `eject dead shards +▇{10} 505 of 1,010 `, drawn)

	table = Table{Experiment: outage}.With(failing("a fixed ring", 100, 1000))
	assert.Regexp(t, `a fixed ring +▇{2} 100 of 1,000 `, shown(table, 73))
}

package exercise

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// printing returns a question of the catalogue whose measurement is the output of a command.
func printing(t *testing.T, name string) format.Exercise {
	ex := today(t, name)
	ex.Predict.Number.Measure = format.Measure{Command: &format.Command{}}
	return ex
}

// a137bd69 gave full points for these answers. The measurements are those of testdata/recordings.
func TestReleasedPointsSurviveTheControl(t *testing.T) {
	for _, c := range []struct{ lab, id, answer, measured string }{
		{"hot-shard", "its-share", "60", "53.49"},
		{"circuit-breaker", "hasty", "28", "44.25"},
		{"model-serving", "loading", "99", "84.38"},
		{"join-barrier", "pile-up", "10", "18"},
	} {
		ex := printing(t, c.lab+"/"+c.id)
		e := Evidence{Lab: c.lab, Exercise: c.id, Answer: c.answer, Measure: &Sample{Ran: true, Output: c.measured}}
		r := Grade(ex, e)
		assert.Equal(t, expect.Holds, r.Verdict, "%s/%s: %+v", c.lab, c.id, r.Checks[0])
		e.Criteria = fingerprintOf(ex)
		assert.NotEqual(t, expect.Holds, Grade(ex, e).Verdict, "%s/%s: new evidence has the control", c.lab, c.id)
	}
}

// Either the measurement grades nobody, or the measured number itself is a right answer.
func TestWhoPredictsTheMeasuredNumberIsNeverWrong(t *testing.T) {
	for name, measured := range map[string]string{"etcd-leases/cut-off": "2000", "thundering-herd/herd": "597"} {
		r := Grade(printing(t, name), Evidence{Answer: measured, Measure: &Sample{Ran: true, Output: measured}})
		assert.NotEqual(t, expect.Fails, r.Verdict, "%s: %+v", name, r.Checks[0])
	}
}

// 3000 ms is the typical mistake that the question names.
func TestAMeasurementOfTheWrongNumberDoesNotConfirmTheRightOne(t *testing.T) {
	e := Evidence{Answer: "750", Measure: &Sample{Ran: true, Output: "3000"}}
	r := Grade(printing(t, "etcd-leases/cut-off"), e)
	assert.Equal(t, expect.Unknown, r.Verdict, "%+v", r.Checks[0])
	e = Evidence{Answer: "25", Measure: &Sample{Ran: true, Output: "24.5"}} // it is shown as that mistake
	assert.Equal(t, expect.Unknown, Grade(printing(t, "signup-flow/letters-too-many"), e).Verdict)
}

func TestTheNumberOnTheScreenIsRightWithAnyTolerance(t *testing.T) {
	ex := withControl(t, printing(t, "hot-shard/its-share"), "")
	ex.Predict.Number.Tolerance = format.Tolerance{Absolute: 0.1}
	r := Grade(ex, Evidence{Answer: "53", Measure: &Sample{Ran: true, Output: "53.4"}})
	assert.Equal(t, []any{expect.Holds, "53 %"}, []any{r.Verdict, r.Checks[0].Measured})
}

func TestOnAStarvedMachineRequestsThatAllTimeOutProveNothing(t *testing.T) {
	verdict := func(waited float64, kind string) expect.Verdict {
		users := telemetry.Traffic{Asked: 20, Achieved: 20, Completed: 20, Failed: 20}
		users.Errors = map[string]float64{kind: 20}
		shots := []telemetry.Snapshot{{
			Time: time.Unix(1, 0), Waited: waited, Traffic: []telemetry.Traffic{users},
			Faults: []telemetry.Fault{{Kind: "delay"}},
		}}
		s := Sample{From: time.Unix(0, 0), To: shots[0].Time, Snapshots: shots, Disturbance: hostload.Of(shots)}
		return gradeCheck(format.Check{Expect: "errors < 3%"}, s, 1).Verdict
	}
	assert.Equal(t, expect.Unknown, verdict(0.1, "timeout"))
	assert.Equal(t, expect.Fails, verdict(0.1, "refused"))
	assert.Equal(t, expect.Fails, verdict(0, "timeout"))
}

package exercise

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

func withControl(t *testing.T, ex format.Exercise, control string) format.Exercise {
	require.NoError(t, ex.Predict.Control.UnmarshalText([]byte(control)))
	return ex
}

// The file has the traffic of a real measurement on a busy machine: 65 % of the requests failed instead of 17 %.
func TestAMeasurementFarFromTheAuthorsNumberGradesNobody(t *testing.T) {
	text, err := os.ReadFile("testdata/one-less-busy.json")
	require.NoError(t, err)
	var e Evidence
	require.NoError(t, json.Unmarshal(text, &e))
	e.Criteria = fingerprintOf(today(t, "replicated-service/one-less"))
	for _, e.Answer = range []string{"17", "55", "100"} {
		r := Grade(today(t, "replicated-service/one-less"), e)
		assert.Equal(t, expect.Unknown, r.Verdict, e.Answer)
		assert.Equal(t, []string{"65 %", whyUnlike}, []string{r.Checks[0].Measured, r.Checks[0].Why})
		assert.Contains(t, r.Strain, hostload.Mark)
	}
}

func TestTheRightNumberPassesAndATypicalMistakeFailsWhateverIsMeasured(t *testing.T) {
	ex := printing(t, "faas-2fa/too-many")
	verdict := func(answer string, measured int) expect.Verdict {
		sample := &Sample{Ran: true, Output: fmt.Sprint(measured), Disturbance: hostload.Starving}
		return Grade(ex, Evidence{Answer: answer, Measure: sample}).Verdict
	}
	for measured := range 140 {
		right, wrong := expect.Unknown, expect.Unknown
		if measured >= 26 && measured <= 40 {
			right, wrong = expect.Holds, expect.Fails
			assert.Equal(t, expect.Holds, verdict(fmt.Sprint(measured), measured), "the measurement itself")
		}
		assert.Equal(t, right, verdict("33", measured), measured)
		assert.Equal(t, right, verdict("33.3", measured), measured)
		assert.Equal(t, wrong, verdict("25", measured), measured)
		assert.Equal(t, wrong, verdict("133", measured), measured)
	}
}

func TestPointsForAReleasedToleranceStay(t *testing.T) {
	e := Evidence{Lab: "git-paas", Exercise: "how-long", Answer: "2.5", Measure: &Sample{Ran: true, Output: "1.3 s"}}
	ex := today(t, "git-paas/how-long")
	e.Criteria = "bb5e775eb0f7b3ec"
	require.True(t, Grade(ex, e).Passed())
	e.Criteria = fingerprintOf(ex)
	require.Equal(t, expect.Fails, Grade(ex, e).Verdict)
}

func TestAMeasurementThatIsFarOffIsRepeated(t *testing.T) {
	for name, c := range map[string]struct {
		lab     *crowded
		control string
		verdict expect.Verdict
		tries   int
		strain  string
	}{
		"the machine calms down": {&crowded{waited: 0.04, lasts: 12 * time.Second}, "100", expect.Holds, 2, "^$"},
		"it stays busy":          {&crowded{waited: 0.04, lasts: time.Hour}, "100", expect.Unknown, 3, hostload.Mark},
		"the lab is another one": {&crowded{}, "500", expect.Unknown, 3, "not busy.*afresh"},
	} {
		result, _ := timed(t, c.lab, withControl(t, latency(), c.control), c.control, Options{})
		assert.Equal(t, c.verdict, result.Verdict, name)
		assert.Equal(t, c.tries, strings.Count(strings.Join(c.lab.said, " "), "inject"), name)
		assert.Regexp(t, c.strain, result.Strain, name)
	}
}

func TestAPersonalQuestionHasItsOwnControl(t *testing.T) {
	ex, err := today(t, "etcd-locks/holder-dies").With(map[string]string{"orders": "200"})
	require.NoError(t, err)
	ex.Predict.Number.Measure.Command = &format.Command{}
	for milliseconds, want := range map[string]expect.Verdict{"2800": expect.Holds, "9000": expect.Unknown} {
		e := Evidence{Answer: "550", Measure: &Sample{Ran: true, Output: milliseconds}}
		assert.Equal(t, want, Grade(ex, e).Verdict, milliseconds)
	}
}

func TestTheUsualMistakesOfTheCataloguesQuestionsFail(t *testing.T) {
	for _, c := range []struct {
		question     string
		parameters   map[string]string
		right, wrong string
		measured     []string // in the unit of the measurement, before its scale
	}{
		{"faas-2fa/too-many", map[string]string{"people": "1500"}, "500", "375", []string{"27", "33", "40"}},
		{"doc-search/four-words", map[string]string{"delay": "15"}, "58", "155", []string{"0.05", "0.08"}},
		{"faas-signup/at-once-errors", nil, "64", "80", []string{"57", "71"}},
		{"signup-flow/letters-too-many", nil, "20", "25", []string{"16", "24.4"}},
		{"thundering-herd/herd", nil, "540", "600", []string{"490", "590"}},
	} {
		ex := today(t, c.question)
		if c.parameters != nil {
			var err error
			ex, err = ex.With(c.parameters)
			require.NoError(t, err)
		}
		measure := &ex.Predict.Number.Measure
		measure.Value, measure.Command = "", &format.Command{}
		verdict := func(answer, measured string) expect.Verdict {
			return Grade(ex, Evidence{Answer: answer, Measure: &Sample{Ran: true, Output: measured}}).Verdict
		}
		for _, measured := range c.measured {
			assert.Equal(t, expect.Holds, verdict(c.right, measured), "%s: %s", c.question, measured)
			assert.Equal(t, expect.Fails, verdict(c.wrong, measured), "%s: %s", c.question, measured)
		}
		assert.Equal(t, expect.Unknown, verdict(c.right, "5000"), "%s has a control", c.question)
	}
}

func TestPointsForAReleasedPersonalToleranceStay(t *testing.T) {
	const name, seed = "faas-2fa/too-many", "lab test" // 1,500 people
	all, err := earlierCriteria()
	require.NoError(t, err)
	then, err := all[name].For(seed)
	require.NoError(t, err)
	now, err := all[name+"@2f5ad40e"].For(seed) // the last version that read its number from Snapshots
	require.NoError(t, err)
	require.Equal(t, now.Drawn.Parameters, then.Drawn.Parameters)

	shot := func(second int64, duplicates float64) telemetry.Snapshot {
		sms := telemetry.Node{Name: "sms", Stats: map[string]float64{"ledger_duplicates": duplicates}}
		return telemetry.Snapshot{Time: time.Unix(second, 0), Nodes: []telemetry.Node{sms},
			Traffic: []telemetry.Traffic{{Workload: "logins", Asked: 10}}}
	}
	e := Evidence{Lab: "faas-2fa", Exercise: now.ID, Seed: seed, Parameters: now.Drawn.Parameters, Answer: "640"}
	e.Measure = &Sample{From: time.Unix(0, 0), To: time.Unix(20, 0),
		Snapshots: []telemetry.Snapshot{shot(1, 0), shot(20, 66)}}
	e.Criteria = fingerprintOf(now)
	require.Equal(t, expect.Fails, Grade(today(t, name), e).Verdict)

	now.Predict.Number.Tolerance.Absolute = 165 // as it was released
	e.Criteria = fingerprintWith(now, "")
	require.Equal(t, expect.Holds, Grade(today(t, name), e).Verdict)
}

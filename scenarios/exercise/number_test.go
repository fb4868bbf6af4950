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

	"github.com/ddsctl/ddsctl/internal/judge/load"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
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
	for _, e.Answer = range []string{"17", "55", "100"} {
		r := Grade(today(t, "replicated-service/one-less"), e)
		assert.Equal(t, expect.Unknown, r.Verdict, e.Answer)
		assert.Equal(t, []string{"64.92 %", whyUnlike}, []string{r.Checks[0].Measured, r.Checks[0].Why})
		assert.Contains(t, r.Strain, load.Mark)
	}
}

func TestTheRightNumberPassesAndATypicalMistakeFailsWhateverIsMeasured(t *testing.T) {
	ex := today(t, "faas-2fa/too-many")
	ex.Predict.Number.Measure = format.Measure{Command: &format.Command{}}
	verdict := func(answer string, measured int) expect.Verdict {
		sample := &Sample{Ran: true, Output: fmt.Sprint(measured), Disturbance: load.Starving}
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
		"it stays busy":          {&crowded{waited: 0.04, lasts: time.Hour}, "100", expect.Unknown, 3, load.Mark},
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

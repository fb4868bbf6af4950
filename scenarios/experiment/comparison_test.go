package experiment

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

var outage = format.Experiment{
	Label: "kill a shard", Figure: "failed requests", Value: "failed",
	Designs: []format.Candidate{{Label: "a fixed ring"}, {Label: "eject dead shards", Should: format.EffectHelp}},
}

func recordedOutage() Comparison {
	trials := []Trial{measured(outage, "a fixed ring", 300), measured(outage, "eject dead shards", 2)}
	return Comparison{Recorded: Table{outage, trials}, Conclusion: "Ejection helps."}
}

func cardText(c Comparison, width int) string {
	return c.Card(time.Time{}).Canvas(width, 14).Encode(&cell.Palette{Plain: true})
}

func TestARecordedTableSaysSoAndFitsOnAPhone(t *testing.T) {
	assert.Regexp(t, `(?s)^─ recorded: kill a shard: failed requests in 10s ─.*`+
		`a fixed ring +▇+ 300 +the control *\n +eject dead shards +▏ 2 +better *\n▶ Ejection helps`,
		cardText(recordedOutage(), 80))
	assert.Regexp(t, `a fixed ring +the control *\n +▇+ 300 *\n +eject dead shards +better *\n +▏ 2`,
		cardText(recordedOutage(), 48))
}

func TestOnlyASolutionThatHelpsGetsTheConclusion(t *testing.T) {
	control, skipped := measured(outage, "a fixed ring", 400), measured(outage, Solution, 0)
	skipped.Problem = "skipped"

	for want, trials := range map[string][]Trial{
		`400 +the control *\n.* 2 +better, recorded *\n +your solution +0 of 1,000 +better *\n▶ Ejection`: {
			control, measured(outage, Solution, 0),
		},
		`300 +the control, recorded *\n.*\n +your solution +0 of 1,000 +better`: {measured(outage, Solution, 0)},
		`390 +no clear difference *\n▶ This single measurement has not`: {
			control, measured(outage, Solution, 390),
		},
		`your solution +no result: skipped *\n▶ This measurement has no`: {control, skipped},
		`your solution +measuring *\n▶ Your solution is being`:           {control, {Design: Solution}},
	} {
		c := recordedOutage()
		c.Subject, c.Measured = Solution, trials
		assert.Regexp(t, want, cardText(c, 80))
		assert.NotContains(t, cardText(c, 80), "recorded: ")
	}
}

func TestARecordedTableNeedsItsEffectForTheConclusion(t *testing.T) {
	c := recordedOutage()
	c.Recorded.Trials[1] = measured(outage, "eject dead shards", 295)
	assert.Regexp(t, `no clear difference *\n▶ These measurements have not shown the expected effect\. *$`,
		cardText(c, 80))
}

func TestATableWithoutARecordingInventsNoRow(t *testing.T) {
	c := Comparison{Recorded: Table{Experiment: outage}, Subject: Solution, Conclusion: "Ejection helps."}
	assert.Nil(t, c.Card(time.Time{}))

	c.Measured = []Trial{measured(outage, Solution, 0)}
	assert.Regexp(t, `a fixed ring +not measured *\n +your solution +0 of 1,000 *\n▶ The control has not`,
		cardText(c, 80))
}

func TestATimeIsNeverComparedWithOneFromAnotherMachine(t *testing.T) {
	timed := outage
	timed.Figure, timed.Value = "median latency", "p50"
	recorded := []Trial{measured(timed, "a fixed ring", 3.2), measured(timed, "eject dead shards", 1.6)}
	c := Comparison{Recorded: Table{timed, recorded}, Subject: "eject dead shards"}
	assert.True(t, c.NeedsNoTrial())
	assert.Regexp(t, `(?s)recorded: .*3.2s.*1.6s`, cardText(c, 80))

	c.Subject, c.Measured = Solution, []Trial{measured(timed, Solution, 5.7)}
	assert.False(t, c.NeedsNoTrial())
	assert.False(t, c.HasControl())
	assert.Regexp(t, `a fixed ring +not measured *\n +your solution +▇+ 5.7s *\n`, cardText(c, 80))

	c.Measured = append(c.Measured, measured(timed, "a fixed ring", 11))
	assert.True(t, c.HasControl())
	assert.Regexp(t, `a fixed ring +▇+ 11s +the control *\n +your solution +▇+ 5.7s +\w`, cardText(c, 80))
}

func TestOnlyAControlFromTheSameMachineMakesResponsesLate(t *testing.T) {
	taking := func(design string, failed, seconds float64) Trial {
		trial := measured(outage, design, failed)
		trial.Service = &Service{Users: []Users{{
			Workload: "shop", Requests: 1200, Unserved: uint64(failed),
			P50: seconds, P75: seconds, P90: seconds, P99: seconds,
		}}}
		return trial
	}
	fast, slow := taking("a fixed ring", 300, 0.002), taking(Solution, 0, 0.9)

	c := Comparison{Recorded: Table{outage, []Trial{fast}}, Subject: Solution, Measured: []Trial{slow}}
	assert.Regexp(t, `the control, recorded *\n +your solution +0 of 1,000 +better *$`, cardText(c, 120))
	assert.Positive(t, fast.Service.Users[0].P99, "the recording is shared")

	c.Measured = []Trial{fast, slow}
	assert.Regexp(t, `your solution +0 of 1,000 +a trade-off: responses take 900ms`, cardText(c, 120))
}

func TestATableWithoutARecordingIsJudgedByItsOwnTrials(t *testing.T) {
	for failed, want := range map[float64]string{2: "▶ Ejection helps", 295: "▶ These measurements have not shown"} {
		c := recordedOutage()
		c.Measured = []Trial{c.Recorded.Trials[0], measured(outage, "eject dead shards", failed)}
		c.Recorded.Trials = nil
		assert.Contains(t, cardText(c, 80), want)
	}
}

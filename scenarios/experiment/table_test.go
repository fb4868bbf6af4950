package experiment

import (
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func measured(e format.Experiment, design string, value float64) Trial {
	t := Trial{Design: design, Ended: time.Unix(1, 0), Value: value, Requests: 1000}
	t.Noise = noise(e, t.Result, 0)
	return t
}

func effectOf(e format.Experiment, control, t Trial) format.Effect {
	if v := Weigh(e, control, t); v.Outcome != Unknown {
		return v.Gain.Effect()
	}
	return ""
}

func TestOnlyADifferenceBeyondTheNoiseIsClear(t *testing.T) {
	failed, slow := format.Experiment{Value: "failed"}, format.Experiment{Value: "p99"}
	for _, c := range []struct {
		e              format.Experiment
		control, trial float64
		want           format.Effect
	}{
		{failed, 200, 210, format.EffectNone},
		{failed, 200, 0, format.EffectHelp},
		{failed, 234, 2, format.EffectHelp},
		{failed, 20, 200, format.EffectHarm},
		{failed, 6, 0, format.EffectNone},
		{failed, 0, 0, format.EffectNone},
		{failed, 20000, 16000, format.EffectNone},
		{format.Experiment{Value: "errors"}, 0.004, 0, format.EffectNone},
		{format.Experiment{Value: "errors"}, 0.04, 0, format.EffectHelp},
		{format.Experiment{Value: "achieved", Better: "higher"}, 3, 15, format.EffectHelp},
		{format.Experiment{Value: "succeeded", Better: "higher"}, 0.2, 0.7, format.EffectNone},
		{slow, 0.001, 0.003, format.EffectNone},
		{slow, 0.3, 0.08, format.EffectHelp},
		{format.Experiment{Value: "last(stat:firing)", Noise: 0.5}, 1, 0, format.EffectHelp},
		{format.Experiment{Value: "failed", Noise: 300}, 200, 0, format.EffectNone},
	} {
		got := effectOf(c.e, measured(c.e, "a", c.control), measured(c.e, "b", c.trial))
		assert.Equal(t, c.want, got, "%s: %v, then %v", c.e.Value, c.control, c.trial)
	}
}

func TestAReasonIsOnlyGivenForTheEffectThatItExplains(t *testing.T) {
	e := format.Experiment{Value: "failed", Designs: []format.Candidate{
		{Label: "plain"}, {Label: "trap", Variant: "trap", Should: format.EffectHarm, Why: "It retries."},
	}}
	table := Table{Experiment: e}.With(measured(e, "trap", 400))
	assert.Empty(t, table.Rows()[1].Why, "there is no control yet")

	assert.Equal(t, "It retries.", table.With(measured(e, "plain", 100)).Rows()[1].Why)
	assert.Empty(t, table.With(measured(e, "plain", 390)).Rows()[1].Why)
}

func TestADesignThatIsFastBecauseItFailsIsCalledOut(t *testing.T) {
	e := format.Experiment{Value: "p99", Designs: []format.Candidate{{Label: "plain"}, {Label: "fix", Variant: "fix"}}}
	refusing := measured(e, "your edit", 0.001)
	refusing.Failed = 800

	rows := Table{Experiment: e}.With(measured(e, "plain", 0.5)).With(refusing).With(measured(e, "fix", 0.1)).Rows()

	assert.Equal(t, "better", rows[1].Verdict.String())
	assert.Equal(t, "worse: 80 % fail", rows[2].Verdict.String())
}

func TestTheVerdictDoesNotDependOnTheWordingOfTheFigure(t *testing.T) {
	wordings := map[string]func(failed float64) (format.Experiment, float64){
		"failures": func(n float64) (format.Experiment, float64) { return format.Experiment{Value: "failed"}, n },
		"errors": func(n float64) (format.Experiment, float64) {
			return format.Experiment{Value: "errors"}, n / 1000
		},
		"successes": func(n float64) (format.Experiment, float64) {
			return format.Experiment{Value: "succeeded", Better: "higher"}, (1000 - n) / 10
		},
		"good statuses": func(n float64) (format.Experiment, float64) {
			return format.Experiment{Value: "status{code=200}", Better: "higher"}, 1 - n/1000
		},
	}

	for want, pairs := range map[string][][2]float64{
		"better":              {{250, 0}, {1000, 650}, {40, 0}},
		"slightly better":     {{570, 430}, {1000, 800}},
		"no clear difference": {{200, 210}, {6, 0}, {1000, 995}},
		"slightly worse":      {{400, 570}, {328, 430}},
		"worse":               {{20, 200}, {650, 1000}},
	} {
		for _, failed := range pairs {
			for name, word := range wordings {
				e, before := word(failed[0])
				_, after := word(failed[1])
				got := Weigh(e, measured(e, "a", before), measured(e, "b", after))
				assert.Equal(t, want, got.String(), "%v of 1000 requests fail, as %s", failed, name)
			}
		}
	}
}

func ejection() format.Experiment {
	return format.Experiment{
		Label: "kill a shard", Figure: "failed requests", Value: "failed", Window: seconds(6),
		Price: &format.Price{Figure: "empty reads", Value: "misses", Worth: "Fine for a cache."},
		Designs: []format.Candidate{
			{Label: "a fixed ring"},
			{Label: "eject dead shards", Variant: "eject", Should: format.EffectHelp, Costs: format.CostMore},
		},
	}
}

func priced(design string, failed, misses float64) Trial {
	t := measured(ejection(), design, failed)
	t.Price = new(measured(PriceOf(ejection()), design, misses).Result)
	return t
}

func shown(table Table, width int) string {
	var lines []string
	for _, spans := range table.Drawn("", time.Unix(2, 0)).Lines(width) {
		line := ""
		for _, s := range spans {
			line += s.Text
		}
		lines = append(lines, strings.TrimRight(line, " "))
	}
	return strings.Join(lines, "\n")
}

func TestATableShowsThePriceBesideTheGain(t *testing.T) {
	edit := priced("timeout: 50", 3, 0.02)
	edit.Base = "eject dead shards"
	table := Table{Experiment: ejection()}.With(priced("a fixed ring", 328, 0)).
		With(priced("eject dead shards", 2, 0.19)).With(edit)

	assert.Equal(t, `
              failed requests in 6s  price: empty reads
a fixed ring       ▇▇▇▇▇▇▇▇▇▇▇▇ 328  0 %                 the control
eject dead shards  ▏ 2               ▇▇ 19 %             a trade-off
timeout: 50        ▏ 3               ▏ 2.0 %             a trade-off:
                                                   beats "eject dead shards"`, "\n"+shown(table, 76))
	assert.Equal(t, "Fine for a cache.", table.Rows()[1].Worth)
}

func TestAFigureOfWhichLessIsWorseIsNotCalledThePrice(t *testing.T) {
	e := ejection()
	e.Price = &format.Price{Figure: "full pages", Value: "stat:full", Better: "higher"}

	table := Table{Experiment: e}.With(priced("a fixed ring", 328, 100))
	assert.Contains(t, shown(table, 76), "failed requests in 6s  full pages (higher is better)\n")

	table.Experiment.Price.Figure = "full pages if mildly slow"
	for _, width := range []int{76, 60} {
		drawn := shown(table, width)
		assert.Contains(t, drawn, "failed requests in 6s")
		assert.Contains(t, drawn, "full pages if mildly slow (higher is better)")
		for line := range strings.SplitSeq(drawn, "\n") {
			assert.LessOrEqual(t, utf8.RuneCountInString(line), width, line)
		}
	}
}

func TestAPriceInWordsExcusesNoHarm(t *testing.T) {
	e := ejection()
	e.Price, e.PriceInWords, e.Designs[1].Costs = nil, "Some keys are lost.", ""
	format.SupplyImplied(&e)
	control, fix := measured(e, "a fixed ring", 328), measured(e, "eject dead shards", 2)
	control.Service, fix.Service = &Service{}, &Service{}

	confirmed, _ := Confirms(e, Designs(e)[1], control, fix)
	assert.True(t, confirmed)

	fix.Service.Backlog = 40
	confirmed, known := Confirms(e, Designs(e)[1], control, fix)
	assert.True(t, known)
	assert.False(t, confirmed)
	assert.Equal(t, "a trade-off: 40 items are unfinished", Weigh(e, control, fix).String())
}

func TestTheVerdictAdmitsBothFigures(t *testing.T) {
	unpriced := priced("b", 0, 0)
	unpriced.Price = &Result{Problem: "nothing was measured"}

	for want, trial := range map[string]Trial{
		"better":                              priced("b", 0, 0.2),
		"better: costs slightly more":         priced("b", 0, 0.28),
		"a trade-off":                         priced("b", 0, 0.6),
		"cheaper":                             priced("b", 300, 0),
		"worse":                               priced("b", 300, 0.6),
		"no clear difference":                 priced("b", 310, 0.21),
		"price unknown: nothing was measured": unpriced,
	} {
		assert.Equal(t, want, Weigh(ejection(), priced("a", 300, 0.2), trial).String())
	}
}

func TestAnEditIsAlsoComparedWithTheDesignThatItStartedFrom(t *testing.T) {
	const ours = "eject dead shards"
	table := Table{Experiment: ejection()}.With(priced("a fixed ring", 328, 0)).With(priced(ours, 60, 0.19))

	for want, edit := range map[string]Trial{
		`beats %q`:      priced("edit", 0, 0.19),
		`level with %q`: priced("edit", 55, 0.2),

		`loses to %q: empty reads: 50 %% against 19 %%`: priced("edit", 60, 0.5),
		`neither beats nor loses to %q`:                 priced("edit", 0, 0.5),
	} {
		edit.Base = ours
		assert.Equal(t, fmt.Sprintf(want, ours), table.With(edit).Rows()[2].Versus)
	}
}

func TestADesignMustHaveItsDeclaredGainAndPrice(t *testing.T) {
	e, control := ejection(), priced("a fixed ring", 328, 0)
	confirms := func(d Design, trial Trial) bool {
		confirmed, known := Confirms(e, d, control, trial)
		return confirmed && known
	}

	assert.True(t, confirms(Designs(e)[1], priced("b", 2, 0.19)))
	assert.False(t, confirms(Designs(e)[1], priced("b", 2, 0)), "it was free")
	assert.False(t, confirms(Designs(e)[1], priced("b", 320, 0.19)), "it has gained nothing")
	assert.False(t, confirms(Designs(e)[1], measured(e, "b", 2)), "its price is unknown")

	assert.True(t, confirms(PlaceboDesign(), priced(Placebo, 340, 0)))
	assert.False(t, confirms(PlaceboDesign(), priced(Placebo, 340, 0.19)))

	harmful := priced(Placebo, 340, 0)
	control.Service, harmful.Service = &Service{}, &Service{Backlog: 40}
	assert.False(t, confirms(PlaceboDesign(), harmful), "it has raised a guardrail")
}

func TestAReleasedExperimentPassesByItsOwnFigure(t *testing.T) {
	e := format.Experiment{Value: "succeeded", Better: "higher"}
	format.SupplyImplied(&e)
	control, fix := measured(e, "a", 3), measured(e, "b", 25)
	fix.Service, control.Service = &Service{Backlog: 40}, &Service{}

	confirmed, known := Confirms(e, Design{Should: format.EffectHelp}, control, fix)

	assert.True(t, confirmed && known)
	assert.Equal(t, SlightlyBetter, Weigh(e, control, fix).Gain, "97 % have failed, and 75 % still do")
}

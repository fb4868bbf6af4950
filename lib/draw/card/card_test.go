package card

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

var failures = &Card{Title: "failed requests", Unit: "%", Sentence: "A shard is dead.", Bars: []Bar{
	Number(Baseline, "before", 0, "%"), Number(Measured, "measured", 50, "%"),
}}

func rowsOf(c *Card, width, height int) (rows []string) {
	for row := range strings.Lines(c.Canvas(width, height).Encode(&cell.Palette{Plain: true})) {
		rows = append(rows, strings.TrimRight(row, " \n"))
	}
	return rows
}

func TestAllBarsShareOneScale(t *testing.T) {
	assert.Equal(t, []string{
		"─ failed requests ───────────",
		"  before:    0 % ··········",
		"  you:      20 % ▇▇········",
		"  measured: 50 % ▇▇▇▇▇·····",
		"▶ A shard is dead.",
	}, rowsOf(failures.Predicting("you", 20), 29, 6))
	assert.Len(t, failures.Bars, 2, "the prediction is on a copy")
}

func TestAWildPredictionDoesNotFlattenTheMeasurement(t *testing.T) {
	for guess, bar := range map[float64]string{1e300: "▇▇▇▇▇▇▇▇▇→", -5: "←·········", 0.01: "▇·········"} {
		rows := rowsOf(failures.Predicting("you", guess), 14, 20)
		assert.Equal(t, "  "+bar, rows[6])
		assert.Equal(t, "  ▇▇▇▇▇·····", rows[9])
	}
}

func TestTheMeasurementIsTheLastThingToGo(t *testing.T) {
	for width := range 60 {
		for height := range 16 {
			rows := rowsOf(failures.Predicting("you", 20), width, height)
			assert.LessOrEqual(t, len(rows), height)
			if width >= 20 && height >= 4 {
				assert.Contains(t, strings.Join(rows, "\n"), "50 %")
			}
		}
	}
}

func TestTheQuestionStandsAboveWhatDecidesIt(t *testing.T) {
	c := Card{Title: "statements", Question: "What fails?", Sentence: "It needs space.", Bars: []Bar{
		{Kind: Quoted, Label: "UPDATE", Text: "rows changed: 1"},
		{Kind: Quoted, Label: "INSERT", Text: "The table 'orders' is full"},
	}}
	answered := c.Answering("only `INSERT`")

	assert.Equal(t, []string{
		"─ statements ─────────────────",
		"  What fails?",
		"  UPDATE: rows changed: 1",
		"  INSERT: The table 'orders'",
		"          is full",
		"  Answer: only INSERT",
		"▶ It needs space.",
	}, rowsOf(answered, 30, answered.MinHeight(30)))

	for width := range 40 {
		assert.LessOrEqual(t, len(rowsOf(answered, width, 5)), 5)
	}
}

func TestOneThingHasASingularUnit(t *testing.T) {
	for unit, want := range map[string]string{
		"slow requests": "1 slow request", "files per second": "1 file per second", "processes": "1 process",
		"ms": "1 ms", "s": "1 s", "requests/s": "1 requests/s", "": "1",
	} {
		assert.Equal(t, want, Number(Measured, "", 1, unit).Text)
	}
	assert.Equal(t, "2 slow requests", Number(Measured, "", 2, "slow requests").Text)
}

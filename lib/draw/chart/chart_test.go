package chart

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/property"
)

func goodput() Chart {
	return Chart{Title: "Goodput", Parameter: "requests per second", Unit: "/s", Lines: []Line{
		{Name: "timeouts", Segments: [][]Point{{{10, 10}, {20, 20}, {25, 0}, {40, 0}}}},
		{Name: "deadlines", Segments: [][]Point{{{10, 10}, {20, 20}, {25, 20}, {40, 20}}}},
		{Name: "half the load", Formula: true, Segments: [][]Point{{{10, 5}, {40, 20}}}},
	}}
}

func drawn(width, height int, charts ...Chart) string {
	canvas := cell.New(width, height)
	return canvas.Rows(0, Draw(canvas.All(), charts)).Encode(&cell.Palette{Plain: true})
}

// rowOf returns the row of a picture that has a label of the y axis, from that axis on.
func rowOf(t *testing.T, picture, label string) string {
	for line := range strings.Lines(picture) {
		if rest, found := strings.CutPrefix(strings.TrimSpace(line), label+" "); found {
			return rest
		}
	}
	require.Fail(t, "no such label", "%s\n%s", label, picture)
	return ""
}

func TestEachPointIsInTheRowOfItsValueWithTheMarkerOfItsLine(t *testing.T) {
	picture := drawn(80, 12, goodput())

	assert.Regexp(t, `^┤[^●○◐]+◐[^●○◐]+○[^●○◐]+○ +● timeouts$`, rowOf(t, picture, "20/s"))
	assert.Regexp(t, `^┤◐`, rowOf(t, picture, "10/s"))
	assert.Regexp(t, `^┼[^●○◐]+●[^●○◐]+●$`, rowOf(t, picture, "0/s"))
	assert.Regexp(t, `10 +20 +25 +40\n +requests per second$`, picture)
	for _, entry := range []string{"○ deadlines", "◐ both", "╌ half the load"} {
		assert.Contains(t, picture, entry)
	}
}

func TestAlmostEqualValuesShareAMarkerEvenAtTheEdgeOfARow(t *testing.T) {
	c := Chart{Lines: []Line{
		{Name: "a", Segments: [][]Point{{{1, 9.9}, {2, 32}}}}, {Name: "b", Segments: [][]Point{{{1, 10.1}, {2, 11}}}},
	}}
	assert.Regexp(t, `^┤◐`, rowOf(t, drawn(80, 12, c), "8"))
}

func TestAChartIsLegibleInASCII(t *testing.T) {
	picture := Canvas([]Chart{goodput()}, 80).Encode(&cell.Palette{Plain: true, ASCII: true})
	assert.NotContains(t, picture, "?")
	assert.Regexp(t, `^\+[^*]+\*\.+\*$`, rowOf(t, picture, "0/s"))
}

func TestNothingIsDrawnBetweenTwoSegments(t *testing.T) {
	c := Chart{Lines: []Line{{Name: "a", Segments: [][]Point{{{1, 4}}, {{3, 4}}}}}}
	assert.Regexp(t, `^┤● +● +● a$`, rowOf(t, drawn(80, 12, c), "4"))

	c.Lines[0].Segments = [][]Point{{{1, 4}, {3, 4}}}
	assert.Regexp(t, `^┤●[^ ]+● +● a$`, rowOf(t, drawn(80, 12, c), "4"))
}

func TestAFormulaIsDashedAndStaysVisibleOnAMeasuredLine(t *testing.T) {
	flat := func(y float64) [][]Point { return [][]Point{{{1, y}, {3, y}}} }
	c := Chart{Lines: []Line{{Name: "a", Segments: flat(4)}, {Name: "f", Formula: true, Segments: flat(2)}}}
	assert.Regexp(t, `^┤╌{50}`, rowOf(t, drawn(80, 12, c), "2"))

	c.Lines[1].Segments = flat(4)
	assert.Regexp(t, `^┤●[^ ╌]{2}(╌[^ ╌]{2}){15}`, rowOf(t, drawn(80, 12, c), "4"))
}

func TestAChartWithoutMeasurementsHasNoAxes(t *testing.T) {
	c := Chart{Title: "Goodput", Lines: goodput().Lines[2:], Remarks: []string{"unknown: nothing was measured"}}
	assert.Equal(t, "  Goodput\n  unknown: nothing was measured", drawn(80, 12, c))
}

func TestAFormulaThatExplodesDoesNotFlattenTheMeasurements(t *testing.T) {
	c := goodput()
	c.Lines[2].Segments = [][]Point{{{10, 5}, {39, 20}, {40, 1e12}}}
	assert.Regexp(t, `^ +Goodput\n +32/s ┤`, drawn(80, 12, c))
}

func TestTwoChartsStandSideBySideIfTheyFit(t *testing.T) {
	other := goodput()
	other.Title = "Other"

	assert.Regexp(t, `^ +Goodput +Other\n`, drawn(80, 12, goodput(), other))
	assert.Regexp(t, `\n  ● timeouts   ○ deadlines   ◐ both$`, drawn(80, 14, goodput(), other), "they share a legend")
	assert.Regexp(t, `(?s)^ +Goodput\n.*\n +Other\n`, drawn(50, 40, goodput(), other))

	assert.Regexp(t, `the rest needs a larger terminal$`, drawn(50, 12, goodput(), other))

	other.Lines[0].Name = "retries"
	assert.Regexp(t, `● timeouts.*● retries`, drawn(80, 20, goodput(), other), "each marker is named below its chart")
}

func TestEveryValueIsOnTheAxesAndEveryLineIsNamed(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		size := math.Pow(10, float64(rapid.IntRange(-4, 6).Draw(t, "size")))
		var points []Point
		for i, y := range rapid.SliceOfN(rapid.IntRange(-100, 1000), 1, 8).Draw(t, "values") {
			points = append(points, Point{float64(i + 1), float64(y) * size})
		}
		c := Chart{Log: rapid.Bool().Draw(t, "log"), Lines: []Line{{Name: "the line", Segments: [][]Point{points}}}}

		width := rapid.IntRange(minWidth, 120).Draw(t, "width")
		picture := drawn(width, MinHeight([]Chart{c}, width)+rapid.IntRange(0, 10).Draw(t, "spare"), c)
		require.Equal(t, len(points)+1, strings.Count(picture, "●"), picture)
		require.Contains(t, picture, "● the line")
	})
}

func TestAbsurdNumbersAndSizesAreSurvived(t *testing.T) {
	points := []Point{{-1e308, 1e308}, {0, -1e308}, {1e308, 5e-324}, {math.Inf(1), math.NaN()}}
	for count := range len(points) {
		c := Chart{Log: true, Lines: []Line{{Segments: [][]Point{points[:count+1]}}}}
		for _, size := range []int{0, 1, 5, 80} {
			assert.NotPanics(t, func() { drawn(size, size, c) })
		}
	}
}

package mechanism

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component/reader"
)

func labelled(name, stat string, values map[string]float64) telemetry.Node {
	n := node(name, "up", 1)
	for label, value := range values {
		n.Series = append(n.Series, telemetry.Series{Name: stat, Labels: map[string]string{"of": label}, Value: value})
	}
	return n
}

var parts = format.View{Widget: format.WidgetShares, Series: []format.Series{{Value: "stat:size", Part: "{of}"}}}

func canvasOf(p Picture, height int) *cell.Canvas {
	canvas := cell.New(80, height)
	p.Draw(canvas.All())
	return canvas
}

func textOf(canvas *cell.Canvas) string { return canvas.Encode(&cell.Palette{Plain: true}) }

// styleOf returns the style of the last place at which a text appears.
func styleOf(t *testing.T, canvas *cell.Canvas, text string) (style cell.Style) {
	require.Contains(t, textOf(canvas), text)
	for y, line := range strings.Split(textOf(canvas), "\n") {
		if before, _, found := strings.Cut(line, text); found {
			style = canvas.At(cell.Width(before), y).Style
		}
	}
	return style
}

func TestAPartKeepsItsColourWhenOthersComeAndGo(t *testing.T) {
	snapshots := run(200, func(second int, s *telemetry.Snapshot) {
		sizes := map[string]float64{"mail": 1, "shard-3": 1, "web": 1}
		if second > 10 {
			sizes = map[string]float64{"api": 1, "shard-3": 1, "web": 1}
		}
		s.Nodes = []telemetry.Node{labelled("a", "size", sizes)}
	})
	early, late := canvasOf(New(parts).At(snapshots[:5]), 3), canvasOf(New(parts).At(snapshots), 3)
	inks := map[cell.Ink]bool{styleOf(t, early, "mail").FG: true, styleOf(t, late, "api").FG: true}
	for _, part := range []string{"shard-3", "web"} {
		assert.Equal(t, styleOf(t, early, part), styleOf(t, late, part), part)
		inks[styleOf(t, late, part).FG] = true
	}
	assert.Len(t, inks, 4)
}

func TestAPartThatIsNamedAfterAColourHasIt(t *testing.T) {
	canvas := canvasOf(New(parts).At(run(1, func(_ int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{labelled("a", "size", map[string]float64{"is blue": 1, "Green": 1, "hired": 1})}
	})), 3)
	colors := theme.New(theme.Options{}).Colors
	blue, green := colors[styleOf(t, canvas, "is blue").FG], colors[styleOf(t, canvas, "Green").FG]
	assert.True(t, blue.B > blue.G && blue.G > blue.R, "%v", blue)
	assert.True(t, green.G > green.R && green.G > green.B, "%v", green)
	assert.NotEqual(t, cell.Bad, styleOf(t, canvas, "hired").FG)
}

func TestPlainColoursResembleNoWarning(t *testing.T) {
	for _, light := range []bool{false, true} {
		colors := theme.New(theme.Options{Light: light}).Colors
		for _, l := range plainLooks {
			c := colors[l.ink]
			assert.GreaterOrEqual(t, c.B, max(c.R, c.G), "ink %d is not on the blue side", l.ink)
			assert.NotContains(t, []rune{toneLooks["warn"].fill, toneLooks["bad"].fill}, l.fill)
		}
	}
}

func TestALegendBeginsWithFailuresAndCountsWhatDoesNotFit(t *testing.T) {
	sizes := map[string]float64{"large": 1000, "refused": 10}
	for i := range 6 {
		sizes[fmt.Sprintf("a small part %c", 'a'+i)] = 1
	}
	declared := parts
	declared.Tones = map[string]string{"refused": "bad"}
	p := New(declared).At(run(1, func(_ int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{labelled("a", "size", sizes)}
	}))
	canvas := canvasOf(p, p.Rows)
	assert.Regexp(t, `\n ▚ refused 1.0 %   . a small part a   . a small part b   . a small part c +\+3$`,
		textOf(canvas))
	assert.Contains(t, textOf(canvasOf(p, p.Rows+1)), "a small part f", "with more room, it has all")

	_, swatchRow := canvas.Size()
	inBar := cell.Width(strings.Split(textOf(canvas), "▚")[0])
	assert.Equal(t, canvas.At(inBar, 0), canvas.At(1, swatchRow-1), "a swatch looks like its bar")
	coloured := canvas.Encode(&theme.New(theme.Options{}).Palette)
	assert.NotRegexp(t, `[█▓▚]`, coloured, "with colours, bars leave a gap between rows")
}

func TestAFailedCallIsNeverFoldedAwaySilently(t *testing.T) {
	fanOut := func(failing int) string {
		all := []telemetry.Exchange{exchange("client", "root", 0, 100, "")}
		for leaf := range 8 {
			e := exchange("root", fmt.Sprint("leaf-", leaf+1), 1, 60+leaf, "")
			if leaf < failing {
				e.Duration, e.Failed, e.Status = e.Duration/20, true, "503"
			}
			all = append(all, e)
		}
		return strings.Join(drawn(waterfall, requests(all...)), "\n")
	}
	assert.Regexp(t, `leaf-1 .*✗ 503`, fanOut(1))
	assert.Regexp(t, `4 others .*✗.* 2 ✗`, fanOut(6))
}

func TestRowsWithFailuresAreLeftOutLast(t *testing.T) {
	p := New(levels).At(run(2, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("a", "keys", 1), node("b", "keys", 1), node("c", "keys", 1),
			node("d", "keys", 1)}
		if second > 0 {
			s.Nodes[2], s.Nodes[3] = down("c"), down("d")
		}
	}))
	assert.Regexp(t, `(?s)^ c .*down.*\n d .*down.*and 2 more`, textOf(canvasOf(p, 3)))
	assert.Contains(t, textOf(canvasOf(p, 2)), "and 3 more, 1 with failures")
}

func TestTheLaneOfARemovedNodeIsLeftOutFirst(t *testing.T) {
	shown := func(scaledAway bool) string {
		return textOf(canvasOf(New(owners).At(run(10, func(second int, s *telemetry.Snapshot) {
			s.Nodes = []telemetry.Node{node("a", "keys", 1), node("b", "keys", 0), node("c", "keys", 0)}
			if second >= 5 {
				s.Nodes[2] = down("c")
			}
			if second > 5 && scaledAway {
				s.Nodes = s.Nodes[:2]
			}
		})), 3))
	}
	assert.Regexp(t, `(?s)^ a .*owner.*and \d more *\n?$`, shown(true))
	assert.NotContains(t, shown(true), " c ")
	assert.Regexp(t, `(?m)^ c .*down`, shown(false))
}

func TestAShortFailureStaysInALane(t *testing.T) {
	declared := format.View{Widget: format.WidgetLanes, Tones: map[string]string{"fails": "bad"},
		Series: []format.Series{{Value: "stat:keys == 1", Row: strings.Repeat("wide ", 5), Part: "fails"},
			{Value: "stat:keys == 0", Row: strings.Repeat("wide ", 5), Part: "works"}}}
	for failure := 20; failure < 30; failure++ { // there are more seconds than columns
		lines := drawn(declared, run(60, func(second int, s *telemetry.Snapshot) {
			s.Nodes = []telemetry.Node{node("a", "keys", map[bool]float64{true: 1}[second == failure])}
		}))
		assert.Contains(t, lines[0], "▚", failure)
	}
}

func TestALevelIsWholeEvenIfNotAllItsValuesAreRead(t *testing.T) {
	var page strings.Builder
	for queue := range 500 {
		fmt.Fprintf(&page, "keys{queue=\"%d\"} 1\n", queue)
	}
	reading, err := reader.ParseSeries(strings.NewReader(page.String()))
	require.NoError(t, err)
	broker := node("broker", "keys", 500)
	for _, s := range reading.Series {
		broker.Series = append(broker.Series, telemetry.Series{Name: s.Name, Labels: s.Labels, Value: s.Value})
	}
	lines := drawn(levels, run(3, func(_ int, s *telemetry.Snapshot) { s.Nodes = []telemetry.Node{broker} }))
	assert.Regexp(t, ` 500$`, lines[0])
	assert.Contains(t, lines[1], fmt.Sprintf("only %d values of broker", len(reading.Series)))
}

func TestANegativeLevelIsNotZero(t *testing.T) {
	lines := drawn(levels, run(3, func(_ int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("stock", "keys", -7), node("other", "keys", 3)}
	}))
	assert.Regexp(t, `stock _+ +-7$`, lines[1])
}

func TestAPictureStaysWhileItsSourceIsDown(t *testing.T) {
	p := New(parts).At(run(10, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{labelled("queue", "size", map[string]float64{"done": 3, "open": 1})}
		if second > 5 {
			s.Nodes[0] = down("queue")
		}
	}))
	assert.Equal(t, "as it was 4s ago", p.Aside)
	assert.Regexp(t, `(?s)done 75 %.*✗ queue down`, textOf(canvasOf(p, p.Rows)))
}

func TestARowThatHadGoneDoesNotReturnWhenItsSourceDies(t *testing.T) {
	declared := format.View{Widget: format.WidgetLevels, Series: []format.Series{{Value: "stat:lag", Row: "{of}"}}}
	lines := drawn(declared, run(10, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{down("a"), labelled("b", "lag", map[string]float64{"steady": 1})}
		if second <= 5 {
			s.Nodes[0] = labelled("a", "lag", map[string]float64{fmt.Sprint("offset-", second): 1})
		}
	}))

	text := strings.Join(lines, "\n")
	assert.Regexp(t, `offset-5 .*✗ a down`, text)
	assert.Equal(t, 1, strings.Count(text, "offset-"), text)
}

func TestFailuresTakeThePlaceOfTheNodeThatIsDown(t *testing.T) {
	declared := format.View{Widget: format.WidgetShares, Unit: "/s", Tones: map[string]string{"failed": "bad"},
		Series: []format.Series{{Value: "stat:keys", Part: "{node}"}, {Value: "failures", Part: "failed"}}}
	lines := drawn(declared, run(30, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("a", "keys", 10), node("b", "keys", 10), node("c", "keys", 10)}
		if second >= 20 {
			s.Nodes[1], s.Traffic = down("b"), []telemetry.Traffic{{Errors: map[string]float64{"refused": 10}}}
		}
	}))
	assert.Regexp(t, `a 33 %.*failed 33 %.*c 33 %`, lines[1])
}

func TestOneThingIsSingular(t *testing.T) {
	for unit, want := range map[string]string{"processes": "1 process", "orders": "1 order", "retries": "1 retry",
		"SMS": "1 SMS", "per call": "1 per call", "packets/s": "1 packets/s"} {
		assert.Equal(t, want, withUnit(1, unit))
	}
}

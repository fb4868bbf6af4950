package sketch

import (
	"encoding/xml"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func parsed(t *testing.T, text string) System {
	t.Helper()
	system, err := Parse(text)
	require.NoError(t, err)
	return system
}

func example(t *testing.T) Comparison {
	t.Helper()
	return Comparison{
		Subject:    "a replica",
		Without:    parsed(t, "users, jobs > !web (dead)"),
		With:       parsed(t, "users > +proxy (checks) > !~web-1 (dead), web-2"),
		Experiment: "kill a server",
		Condition:  "It is under load.",
		Gain:       Measure{Title: "failed requests", Without: Value{300, 0, "300"}, With: Value{1, 0, "1"}},
		Price: Measure{
			Title: "reads <1s old", HigherIsBetter: true,
			Without: Value{0.5, 1, "50 %"}, With: Value{0, 1, "0 %"},
		},
	}
}

func TestTheTextHasBothSystemsAndBothNumbers(t *testing.T) {
	assert.Equal(t, `Without a replica
  users ─┬▶ ✗ web
  jobs  ─┘  dead

With a replica
  users ──▶ [proxy] ─┬╌ ✗ web-1 (dead)
            checks   └▶ web-2

It is under load.
Gain (lower is better): failed requests
  without ▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇ 300
  with    ▇ 1
Price (higher is better): reads <1s old
  without ▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇ 50 %
  with    0 %`, example(t).Text())
}

func TestBarsAreToScaleAndOnlyZeroIsEmpty(t *testing.T) {
	_, svg, err := example(t).SVG()
	require.NoError(t, err)

	var picture struct {
		Rects []struct {
			Class string  `xml:"class,attr"`
			Width float64 `xml:"width,attr"`
		} `xml:"rect"`
		Texts []string `xml:"text"`
	}
	require.NoError(t, xml.Unmarshal([]byte(svg), &picture))

	lengths := map[string][]float64{}
	for _, r := range picture.Rects {
		lengths[r.Class] = append(lengths[r.Class], r.Width)
	}
	assert.Equal(t, []float64{barLength, barLength / 2}, lengths["without"])
	assert.Equal(t, []float64{minBarLength}, lengths["with"])
	assert.Subset(t, picture.Texts, []string{"300", "1", "50 %", "0 %", "reads <1s old", "It is under load."})
}

func TestAPriceInWordsHasNoBars(t *testing.T) {
	c := example(t)
	c.Price = Measure{Unmeasured: "One more part can fail."}
	_, svg, err := c.SVG()
	require.NoError(t, err)

	for _, form := range []string{svg, c.Text()} {
		price := form[strings.LastIndex(form, "not measured"):]
		assert.Contains(t, price, "One more part can fail.")
		assert.NotContains(t, price, "without")
	}
}

func TestASystemThatIsTooWideIsRefused(t *testing.T) {
	c := example(t)
	c.With = parsed(t, "recommendations > recommendations > recommendations")
	_, _, err := c.SVG()
	assert.ErrorContains(t, err, `"With a replica" needs`)
}

func TestWhatCannotBeDrawnIsRefused(t *testing.T) {
	for text, problem := range map[string]string{
		"users > web (slow, dead)": `"web (slow" is not a part`,
		"a, b > c, d":              "would cross",
		"{a} > {b}":                "one pair of braces",
	} {
		_, err := Parse(text)
		assert.ErrorContains(t, err, problem)
	}
}

func TestACountIsDrawnAsAFractionOfItsOwnTotal(t *testing.T) {
	c := example(t)
	c.Gain = Measure{Title: "failed", Without: Value{100, 1000, "100 of 1,000"}, With: Value{64, 64, "all 64"}}
	assert.Regexp(t, `without ▇{3} 100 of 1,000\n  with    ▇{30} all 64\n`, c.Text())

	_, svg, err := c.SVG()
	require.NoError(t, err)
	assert.Regexp(t, `class="without"[^>]* width="16(\.0)?"`, svg)
}

func TestPartsOnOneMachineShareAFrameAndADiagramNeedsNoBars(t *testing.T) {
	c := Comparison{
		Subject: "a sidecar", Without: parsed(t, "etcd > web"),
		With: parsed(t, "etcd > {+config-manager as sidecar > web (reloads)}"),
	}
	assert.Equal(t, `Without a sidecar
  etcd ──▶ web

With a sidecar
  etcd ──▶ [sidecar] ──▶ web
                         reloads
           └ one machine ──────┘`, c.Text())

	systems, bars, err := c.SVG()
	require.NoError(t, err)
	assert.Empty(t, bars)
	assert.Contains(t, systems, "sidecar and web share one machine.")
	assert.Equal(t, 1, strings.Count(systems, ">one machine<"))
}

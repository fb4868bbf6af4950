package sketch

import (
	"encoding/xml"
	"fmt"
	"image"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// series returns points from pairs of x and y.
func series(numbers ...float64) (points []Point) {
	for i := 0; i < len(numbers); i += 2 {
		points = append(points, Point{numbers[i], Value{numbers[i+1], 0, fmt.Sprintf("%g/s", numbers[i+1])}})
	}
	return points
}

func collapse() Curve {
	return Curve{
		Title: "Goodput", Parameter: "requests per second", Unit: "/s",
		Designs: []Line{
			{"without", [][]Point{series(10, 10, 20, 20, 25, 0, 40, 0)}},
			{"with deadlines", [][]Point{series(10, 10, 20, 20), series(30, 20, 40, 20)}},
		},
		Formulas: []Line{{"capacity", [][]Point{series(10, 10, 20, 20, 40, 20)}}},
	}
}

type drawnCurve struct {
	Title string `xml:"title"`
	Paths []struct {
		Class string `xml:"class,attr"`
		D     string `xml:"d,attr"`
	} `xml:"path"`
	Dots []struct {
		X int `xml:"cx,attr"`
		Y int `xml:"cy,attr"`
	} `xml:"circle"`
	Texts []struct {
		X    float64 `xml:"x,attr"`
		Y    float64 `xml:"y,attr"`
		Text string  `xml:",chardata"`
	} `xml:"text"`
}

func drawn(t *testing.T, c Curve) (picture drawnCurve) {
	t.Helper()
	svg, err := c.SVG()
	require.NoError(t, err)
	require.NoError(t, xml.Unmarshal([]byte(svg), &picture))
	return picture
}

func (d drawnCurve) placeOf(t *testing.T, text string) image.Point {
	t.Helper()
	for _, found := range d.Texts {
		if found.Text == text {
			return image.Pt(int(found.X), int(found.Y))
		}
	}
	require.Fail(t, "the picture lacks a text", text)
	return image.Point{}
}

func TestThePointsOfACurveStandAtTheirTicks(t *testing.T) {
	picture := drawn(t, collapse())
	for i, want := range [][2]string{{"10", "10/s"}, {"20", "20/s"}, {"25", "0/s"}, {"40", "0/s"}} {
		assert.Equal(t, picture.placeOf(t, want[0]).X, picture.Dots[i].X)
		assert.InDelta(t, picture.placeOf(t, want[1]).Y, picture.Dots[i].Y, 4)
	}
	assert.Equal(t, "Goodput. The x axis shows requests per second. "+
		"The line 'without' has 10/s at 10, 20/s at 20, 0/s at 25, "+
		"0/s at 40. The line 'with deadlines' has 10/s at 10, 20/s at 20, 20/s at 30, 20/s at 40.", picture.Title)
}

func TestEachNameStandsAtItsOwnLine(t *testing.T) {
	picture := drawn(t, collapse())
	zero, full := picture.placeOf(t, "0/s").Y, picture.placeOf(t, "20/s").Y
	assert.Greater(t, picture.placeOf(t, "without").Y, full+(zero-full)/3)
	assert.InDelta(t, full, picture.placeOf(t, "with deadlines").Y, 20)
}

func TestAMissingMeasurementLeavesAGap(t *testing.T) {
	lines := map[string]string{}
	for _, path := range drawn(t, collapse()).Paths {
		lines[path.Class] = path.D
	}
	assert.Regexp(t, `^M[^M]+$`, lines["curve first"])
	assert.Regexp(t, `^M[^M]+M[^M]+$`, lines["curve second"])
}

func TestALogarithmicAxisSpacesEqualFactorsEqually(t *testing.T) {
	c := Curve{LogScale: true, Designs: []Line{{"latency", [][]Point{series(1, 9, 7, 3, 49, 8)}}}}
	dots := drawn(t, c).Dots
	assert.InDelta(t, dots[1].X-dots[0].X, dots[2].X-dots[1].X, 1)
}

func TestACurveWithoutMeasurementsIsRefused(t *testing.T) {
	c := collapse()
	c.Designs = []Line{{Name: "without"}}
	_, err := c.SVG()
	assert.ErrorContains(t, err, "fewer than two measured points")
}

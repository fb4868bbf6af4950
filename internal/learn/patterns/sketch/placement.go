package sketch

import (
	"image"
	"iter"
	"math"
	"slices"
	"unicode/utf8"
)

// The distances between a name and the lines of a chart, in pixels.
const (
	minClearance = 5
	// ampleClearance is the distance from which another line cannot be mistaken for the name's own.
	ampleClearance = 40
)

// placement contains what is already drawn where a line needs its name.
type placement struct {
	area                  image.Rectangle
	own, others, formulas []image.Point
	names                 []image.Rectangle
}

// label is a name in its place.
type label struct {
	lines []string
	box   image.Rectangle
	score int
}

// place returns the best place for a name, which takes two lines if that is clearly better. It fails if there is none.
func (p placement) place(name string) (best label, found bool) {
	const costOfWrapping = 8
	best.score = math.MinInt
	for i, lines := range [][]string{{name}, wrap(name, utf8.RuneCountInString(name)*3/4)} {
		for box := range p.boxes(lines) {
			if score, isFree := p.score(box); isFree && score-i*costOfWrapping > best.score {
				best, found = label{lines, box, score - i*costOfWrapping}, true
			}
		}
	}
	return best, found
}

// boxes returns the places in the plot that some lines of text fit into, from the right.
func (p placement) boxes(lines []string) iter.Seq[image.Rectangle] {
	const step = 4
	size := image.Pt(0, textSize*len(lines))
	for _, line := range lines {
		size.X = max(size.X, int(textWidth(line, textSize)))
	}

	return func(yield func(image.Rectangle) bool) {
		for x := p.area.Max.X - size.X; x >= p.area.Min.X; x -= step {
			for y := p.area.Min.Y; y+size.Y <= p.area.Max.Y; y++ {
				if !yield(image.Rect(x, y, x+size.X, y+size.Y)) {
					return
				}
			}
		}
	}
}

// score is higher the nearer a box is to its own line, and the farther from the others.
func (p placement) score(box image.Rectangle) (score int, isFree bool) {
	own, others := distance(box, p.own), distance(box, p.others)
	touchesLine := min(own, others, distance(box, p.formulas)) < minClearance
	if touchesLine || slices.ContainsFunc(p.names, box.Inset(-minClearance).Overlaps) {
		return 0, false
	}

	middle := box.Min.Add(box.Size().Div(2))
	return min(others, ampleClearance) - 3*own - distance(image.Rectangle{Min: middle, Max: middle}, p.own)/2, true
}

// distance returns the number of pixels between a box and the nearest of some points.
func distance(box image.Rectangle, points []image.Point) int {
	nearest := math.MaxInt32
	for _, p := range points {
		dx, dy := max(box.Min.X-p.X, p.X-box.Max.X, 0), max(box.Min.Y-p.Y, p.Y-box.Max.Y, 0)
		nearest = min(nearest, dx*dx+dy*dy)
	}
	return int(math.Sqrt(float64(nearest)))
}

package sketch

import "github.com/ddsctl/ddsctl/lib/draw/svg"

// The sizes of a diagram, in pixels.
const (
	boxPadding     = 4.0
	oneLineHeight  = 22.0
	twoLinesHeight = 36.0
	rowGap         = 4.0
	minColumnGap   = 16.0
	maxColumnGap   = 44.0
	arrowLength    = 6.0
	// noteGap is the space between a name and a note in the same line.
	noteGap = 8.0
	// framePadding is the space between the frame of a machine and its parts.
	framePadding = 6.0
)

// box is a part in its place.
type box struct {
	Part
	x, y, w, h float64
}

func (c Comparison) systemsHeight() (height float64) {
	for _, p := range c.panels() {
		height += p.height()
	}
	return height
}

func (p panel) height() float64 { return headingHeight + p.diagram.height() + margin }

// height leaves as much room below a frame as its label takes above, so that all arrows stay on one line.
func (s System) height() float64 {
	from, to := s.machine()
	if from == to {
		return s.tallestColumn()
	}
	return max(s.tallestColumn(), s[from:to].tallestColumn()+2*(framePadding+noteHeight))
}

func (s System) tallestColumn() (height float64) {
	for _, column := range s {
		height = max(height, columnHeight(column))
	}
	return height
}

// hasTwoLines reports whether the notes of a column are below their names. In a tall column, they are beside them.
func hasTwoLines(column []Part) bool { return len(column) <= 2 }

func boxHeight(column []Part) float64 {
	if hasTwoLines(column) {
		return twoLinesHeight
	}
	return oneLineHeight
}

func columnHeight(column []Part) float64 {
	return float64(len(column))*(boxHeight(column)+rowGap) - rowGap
}

func columnWidth(column []Part) (w float64) {
	for _, p := range column {
		name, note := textWidth(p.Name, textSize), textWidth(p.Note, noteSize)
		if hasTwoLines(column) || p.Note == "" {
			w = max(w, name, note)
		} else {
			w = max(w, name+noteGap+note)
		}
	}
	return w + 2*boxPadding
}

func (c Comparison) drawSystems(on *card) {
	top, spare := 0.0, (on.height-c.systemsHeight())/2
	for i, p := range c.panels() {
		if i > 0 {
			on.rule(top)
		}
		on.text("bold", margin, top+21, headingSize, p.heading)
		p.diagram.draw(on, p.heading, top+headingHeight+(spare+p.diagram.height())/2)
		top += p.height() + spare
	}
}

func (s System) draw(on *card, heading string, middle float64) {
	boxes, gaps := 0.0, float64(len(s)-1)
	for _, column := range s {
		boxes += columnWidth(column)
	}
	on.mustFit(heading, boxes+gaps*minColumnGap)

	gap := min(maxColumnGap, float64(int((inner-boxes)/max(gaps, 1))))
	lefts := []float64{(width - boxes - gaps*gap) / 2}
	for i, column := range s {
		lefts = append(lefts, lefts[i]+columnWidth(column)+gap)
	}
	if from, to := s.machine(); from < to {
		on.frame(lefts[from], lefts[to]-gap, middle, s[from:to].tallestColumn())
	}

	var previous []box
	for i, column := range s {
		placed := place(column, lefts[i], middle)
		for _, to := range placed {
			for _, from := range previous {
				on.arrow(from, to)
			}
			on.box(to)
		}
		previous = placed
	}
}

// frame draws a machine behind parts that reach from left to right, and have a height.
func (c *card) frame(left, right, middle, height float64) {
	w := max(right-left, textWidth(machineLabel, noteSize)) + 2*framePadding
	centre, top := (left+right)/2, middle-height/2-framePadding-noteHeight
	c.rect("track", centre-w/2, top, w, height+2*framePadding+noteHeight, 8)
	c.text("middle dim", centre, top+noteHeight, noteSize, machineLabel)
}

func place(column []Part, x, middle float64) (boxes []box) {
	y, w, h := middle-columnHeight(column)/2, columnWidth(column), boxHeight(column)
	for _, p := range column {
		boxes = append(boxes, box{Part: p, x: x, y: y, w: w, h: h})
		y += h + rowGap
	}
	return boxes
}

// arrow connects two boxes. The line of an idle part is dashed, and has no head.
func (c *card) arrow(from, to box) {
	const curve = "M%.1f %.1fC%.1f %.1f %.1f %.1f %.1f %.1f"
	x1, y1, x2, y2 := from.x+from.w, from.y+from.h/2, to.x, to.y+to.h/2

	class := "link idle"
	if !from.Idle && !to.Idle {
		c.arrowHead(x2, y2)
		class, x2 = "link", x2-arrowLength
	}

	bend := (x1 + x2) / 2
	c.path(class, svg.Path(curve, x1, y1, bend, y1, bend, y2, x2, y2))
}

func (c *card) arrowHead(x, y float64) {
	c.path("head", svg.Path("M%.1f %.1fl-%g -3.5v7z", x, y, arrowLength))
}

// classes returns the classes of a part's box and of its note.
func (p Part) classes() (box, note string) {
	switch {
	case p.Failing:
		return "failing", "alarm"
	case p.HasPattern:
		return "pattern", "with"
	}
	return "box", "dim"
}

func (c *card) box(b box) {
	class, note := b.classes()
	c.rect(class, b.x, b.y, b.w, b.h, 5)

	centre, baseline := b.x+b.w/2, b.y+b.h/2+4
	switch {
	case b.h == oneLineHeight:
		c.text("name", b.x+boxPadding+1, baseline, textSize, b.Name)
		if b.Note != "" {
			c.text("end "+note, b.x+b.w-boxPadding-1, baseline, noteSize, b.Note)
		}
	case b.Note == "":
		c.text("middle", centre, baseline, textSize, b.Name)
	default:
		c.text("middle", centre, baseline-7, textSize, b.Name)
		c.text("middle "+note, centre, baseline+7, noteSize, b.Note)
	}
}

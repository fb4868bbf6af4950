package topology

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
)

// machineSeparator is between the words of several machines, in the name of a frame around folded boxes.
const machineSeparator = "\x00"

// findMachines frames the boxes that share a machine. Folded boxes share one if their nodes do so in pairs.
func (d *draft) findMachines() {
	boxes := map[string]int{}
	for _, it := range d.items {
		var words []string
		for _, n := range it.members {
			words = union(words, n.machine)
		}
		slices.Sort(words)
		if words[0] != "" {
			it.machine = strings.Join(words, machineSeparator)
			boxes[it.machine]++
		}
	}
	for _, it := range d.items {
		if boxes[it.machine] < 2 {
			it.machine = ""
		}
	}
}

// piece is a cell of a frame.
type piece struct {
	x, y int
	rune rune
}

// outline returns the cells of a frame. A flat one has only its sides.
func outline(r cell.Rect, flat bool) (pieces []piece) {
	right, bottom := r.X+r.W-1, r.Y+r.H-1
	for y := r.Y; y <= bottom; y++ {
		sides := []rune("║║")
		switch {
		case r.H == 1:
			sides = []rune("[]")
		case y == r.Y:
			sides = []rune("╔╗")
		case y == bottom:
			sides = []rune("╚╝")
		}
		pieces = append(pieces, piece{r.X, y, sides[0]}, piece{right, y, sides[1]})
	}
	for x := r.X + 1; x < right && !flat; x++ {
		pieces = append(pieces, piece{x, r.Y, '═'}, piece{x, bottom, '═'})
	}
	return pieces
}

// drawMachines draws the frames. Their double lines look like no link and no box, with or without colours.
func (s *scene) drawMachines(r cell.Region) {
	style := cell.In(cell.Border)
	for _, f := range s.plan.Frames {
		for _, at := range outline(f.Rect, s.size.flat) {
			switch _, crossed := s.lineKinds()[[2]int{at.x, at.y}]; {
			case crossed && at.rune == '║':
				at.rune = '╫'
			case crossed && at.rune == '═':
				at.rune = '╪'
			}
			r.Set(at.x, at.y, at.rune, style)
		}
		if !s.size.flat {
			r.Text(f.X+2, f.Y, whole(f.W-3, " "+machineTitle(f)+" "), cell.In(cell.Dim), f.W-3)
		}
	}
}

func machineTitle(f layout.Frame) string {
	if more := strings.Count(f.Name, machineSeparator); more > 0 {
		return fmt.Sprint(more+1, " machines")
	}
	return layout.MachineTitle
}

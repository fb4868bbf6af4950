package timeline

import (
	"slices"
)

// Plan has the blocks of the overview's timeline, and shares a height among them.
type Plan struct {
	// Outcome has a block for each figure, the most important one first.
	Outcome []Block
	// Latency has no rows in a lab without traffic.
	Latency Block
	// Views are the lab's lanes and histories, the most important one first.
	Views []Block
}

// The lines that the first figure of the outcome gets at least, and that figures and other charts ask for.
const (
	leastOutcome  = 2
	wantedOutcome = 3
	wantedChart   = 2
)

// Rows returns the height below which the timeline is of no use, and the one at which it shows everything well.
func (p Plan) Rows() (least, wanted int) {
	least, wanted = frameLines+leastOutcome, frameLines+wantedChart*p.Latency.Rows
	for _, b := range p.Outcome {
		wanted += min(b.Tallest, wantedOutcome)
	}
	for _, b := range p.Views {
		wanted += b.Rows*min(b.Tallest, wantedChart) + 1
	}
	return least, max(wanted, least)
}

// budget is the number of lines that no block has yet.
type budget int

// grow gives each row of a block a number of lines, if there are enough for all of them.
func (left *budget) grow(b *Block, lines int) {
	more := min(lines, b.Tallest)*b.Rows - b.Lines
	if more > 0 && more <= int(*left) {
		b.Lines += more
		*left -= budget(more)
	}
}

func (left *budget) title(b *Block) {
	if *left > 0 && b.Lines > 0 {
		b.Titled = true
		*left--
	}
}

// separate puts an empty line between blocks, if there are enough for all of them.
func (left *budget) separate(blocks []Block) {
	for i := 1; i < len(blocks) && int(*left) >= len(blocks)-i; i++ {
		left.title(&blocks[i])
	}
}

// Blocks returns the blocks from top to bottom, with their shares of a height. The outcome comes first, then the first
// view, the latency, and the other views. What remains makes the charts taller.
func (p Plan) Blocks(height int) []Block {
	all := slices.Concat(p.Outcome, []Block{p.Latency}, p.Views)
	outcome, latency, views := all[:len(p.Outcome)], &all[len(p.Outcome)], all[len(p.Outcome)+1:]
	left := budget(height - frameLines)
	growAll := func(blocks []Block, lines int) {
		for i := range blocks {
			if blocks[i].Lines > 0 {
				left.grow(&blocks[i], lines)
			}
		}
	}

	for i := range outcome {
		left.grow(&outcome[i], 1)
	}
	growAll(outcome[:min(len(outcome), 1)], leastOutcome)
	if len(views) > 0 && int(left) >= min(views[0].Rows, leastOutcome) { // it keeps the rows that are in trouble
		views[0].Lines = min(views[0].Rows, int(left))
		left -= budget(views[0].Lines)
	}
	left.grow(latency, 1)

	growAll(outcome[max(len(outcome)-1, 0):], leastOutcome) // requests have several layers
	growAll(outcome, leastOutcome)
	for i := range views {
		if i > 0 && int(left) > views[i].Rows {
			left.grow(&views[i], 1)
		}
		left.title(&views[i])
		if i == 0 {
			growAll(outcome[:min(len(outcome), 1)], wantedOutcome)
		}
	}

	for lines := wantedChart; lines <= tallestChart; lines++ {
		growAll(outcome, lines+1)
		growAll(views, lines)
		growAll(all[len(outcome):][:1], lines)
		if lines == wantedOutcome {
			left.separate(all[:len(outcome)+1])
		}
	}
	return all
}

package slide

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

const (
	minBars, maxBars = 7, 11
	// An answer is frequent if it has one in that many votes of a round.
	frequentOneIn = 10
	maxDigits     = 10 // of a number in a label
)

// group is a range of numbers with the same verdict, and its votes in each round.
type group struct {
	low, high float64
	mistake   string
	isRight   bool
	frequent  bool // it contains a frequent answer
	votes     [2]int
}

// key is equal for the votes that always share a bar. That of the right votes is zero.
type key struct {
	mistake string
	value   float64
}

// keyOf shortens a vote, unless the shorter number would get another verdict. r is nil until the result.
func keyOf(vote string, r *poll.Result) key {
	short := poll.Short(poll.Value(vote))
	if r == nil {
		return key{value: short}
	}

	switch mistake := r.Mistake(vote); mistake {
	case "":
		return key{}
	case r.Mistake(fmt.Sprint(short)):
		return key{mistake, short}
	default:
		return key{mistake, poll.Value(vote)}
	}
}

// roundInward returns a part of a range whose ends have four digits, or as many more as it takes.
func roundInward(low, high float64) (from, to float64) {
	magnitude := math.Floor(math.Log10(max(math.Abs(low), math.Abs(high))))
	for decimals := max(0, 3-magnitude); decimals <= maxDigits; decimals++ {
		scale := math.Pow(10, decimals)
		if from = math.Round(low*scale) / scale; from < low {
			from = math.Ceil(low*scale) / scale
		}
		if to = math.Round(high*scale) / scale; to > high {
			to = math.Floor(high*scale) / scale
		}
		if low <= from && from <= to && to <= high {
			return from, to
		}
	}
	return low, high
}

// groupsOf returns at most limit groups, in ascending order. Each answer has its own if there is room, however it was
// rounded, and rare ones share a group first. r is nil until the result. Then the right answers form one group, even if
// it is empty.
func groupsOf(rounds []poll.Round, r *poll.Result, limit int) []*group {
	byAnswer := map[key]*group{}
	if r != nil {
		low, high := roundInward(r.Near.Low, r.Near.High)
		byAnswer[key{}] = &group{low: low, high: high, isRight: true}
	}

	for round, votes := range rounds {
		for vote, count := range votes.Votes {
			k := keyOf(vote, r)
			if byAnswer[k] == nil {
				byAnswer[k] = &group{low: k.value, high: k.value, mistake: k.mistake}
			}
			byAnswer[k].votes[round] += count
		}
	}

	groups := slices.SortedFunc(maps.Values(byAnswer), func(a, b *group) int {
		return cmp.Or(cmp.Compare(a.low, b.low), cmp.Compare(a.high, b.high), cmp.Compare(a.mistake, b.mistake))
	})
	groups = mergeRoundings(groups)
	for _, g := range groups {
		for round, votes := range rounds {
			g.frequent = g.frequent || g.votes[round]*frequentOneIn >= max(1, votes.Total())
		}
	}

	for len(groups) > limit {
		groups = mergeOnce(groups)
	}
	return groups
}

// mergeRoundings joins the answers with the same verdict that differ only by rounding, such as 33, 33.3 and 1/3.
func mergeRoundings(answers []*group) (groups []*group) {
	var reach float64 // the highest rounding of the previous answer
	for _, next := range answers {
		cut, rounded := roundings(next.low)
		last := len(groups) - 1
		if last >= 0 && groups[last].mistake == next.mistake && min(cut, rounded) <= reach {
			groups[last].add(next)
			groups[last].preferRounded()
		} else {
			groups = append(groups, next)
		}
		reach = max(cut, rounded)
	}
	return groups
}

// roundings returns a number of three digits as people write it with two: 66.7 becomes 66 or 67. One digit is too
// coarse, because 0.5 and 1 are different answers.
func roundings(v float64) (cut, rounded float64) {
	const halfUp = 1 + 1e-9
	if math.Abs(v) >= 100 {
		return v, v
	}

	digits, exponent, _ := strings.Cut(fmt.Sprintf("%.2e", v), "e")
	return poll.Value(digits[:len(digits)-1] + "e" + exponent), poll.Value(fmt.Sprintf("%.1e", v*halfUp))
}

// preferRounded reduces a range to one of its ends if that is the other end, rounded.
func (g *group) preferRounded() {
	if _, rounded := roundings(g.high); rounded == g.low {
		g.high = g.low
	}
	if _, rounded := roundings(g.low); rounded == g.high {
		g.low = g.high
	}
}

// add takes over the range and the votes of the next higher group.
func (g *group) add(next *group) {
	g.high = next.high
	g.frequent = g.frequent || next.frequent
	g.votes = [2]int{g.votes[0] + next.votes[0], g.votes[1] + next.votes[1]}
}

// mergeOnce joins the two neighbours with the same verdict that have the fewest votes, and spares frequent answers.
func mergeOnce(groups []*group) []*group {
	const spared, never = 1 << 20, 1 << 28 // more than any number of votes
	cost := func(a, b *group) int {
		if a.mistake != b.mistake {
			return never
		}
		sum := 0
		for _, g := range []*group{a, b} {
			sum += g.votes[0] + g.votes[1]
			if g.frequent {
				sum += spared
			}
		}
		return sum
	}

	best := 0
	for i := range len(groups) - 1 {
		if cost(groups[i], groups[i+1]) < cost(groups[best], groups[best+1]) {
			best = i
		}
	}

	groups[best].add(groups[best+1])
	return slices.Delete(groups, best+1, best+2)
}

func (g *group) label(unit string) string {
	text := fmt.Sprintf("%.*g", maxDigits, g.low)
	if high := fmt.Sprintf("%.*g", maxDigits, g.high); high != text {
		text += " to " + high
	}
	if g.isRight {
		return "✓ " + text + unit
	}
	return "  " + text + unit
}

// shortUnit returns the unit after a space if it is short enough for every label, and "" otherwise.
func shortUnit(n format.Number) string {
	if n.Unit == "" || len(n.Unit) > len("ms") {
		return ""
	}
	return " " + n.Unit
}

// numbers draws the votes on a number, with a bar for each group and round. No bar has both right and wrong votes.
// r is nil until the result.
func numbers(n format.Number, rounds []poll.Round, r *poll.Result, rows int) Block {
	groups := groupsOf(rounds, r, min(max(rows-1, minBars), maxBars))
	unit := shortUnit(n)
	left := 0
	for _, g := range groups {
		left = max(left, cell.Width(g.label(unit))+2)
	}

	width := (columns - left) / len(rounds)
	bars := []Block{legend(rounds, r, min(left, columns-len(rounds)*legendWidth))}
	for _, g := range groups {
		style := cell.In(cell.Plain)
		inks := roundInks
		if g.isRight {
			style = bold(cell.Good)
			inks = [2]cell.Ink{cell.Good, cell.Good}
		}

		row := Block{{{Text: g.label(unit), Style: style}}}
		for i, votes := range rounds {
			count := fmt.Sprintf("%3d", g.votes[i])
			row = beside(row, left+i*width, bar(g.votes[i], votes.Total(), count, width, inks[i]))
		}
		bars = append(bars, row)
	}

	if airy := Stack(bars...); len(airy) <= rows {
		return airy
	}
	return slices.Concat(bars...)
}

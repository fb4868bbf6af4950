package mechanism

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// calm is the time without a moving key that separates two changes.
const calm = 5 * time.Second

// beforeLatestMove returns the table before the keys of a row last began to move, or nil if none has moved.
func beforeLatestMove(past history, name string) *table {
	var before, later *table
	for _, t := range slices.Backward(past) {
		switch {
		case t.rows[name] == nil:
			continue
		case later != nil && moves(t.rows[name].owners, later.rows[name].owners) > 0:
			before = t
		case before != nil && before.time.Sub(t.time) >= calm:
			return before
		}
		later = t
	}
	return before
}

// moves counts the keys whose owners are known at both moments, and differ.
func moves(then, now map[string]string) (moved int) {
	for key, owner := range now {
		if earlier, known := then[key]; known && earlier != owner {
			moved++
		}
	}
	return moved
}

// movedKeys returns the owners of a row's keys as a bar, and below it a cell for each key. After a change, the bar and
// the places of the cells stay as they were, and the keys that have moved light up with their new owner.
func (v *View) movedKeys(past history, name string) []line {
	now := past.now().rows[name].owners
	then, earlier := now, beforeLatestMove(past, name)
	if ahead := past.until(v.before); len(ahead) > 0 && ahead.now().rows[name] != nil {
		earlier = ahead.now()
	}
	if earlier != nil && moves(earlier.rows[name].owners, now) > 0 {
		then = maps.Clone(earlier.rows[name].owners)
		maps.DeleteFunc(then, func(key, _ string) bool { return now[key] == "" })
	}
	var counted row
	for _, owner := range then {
		counted.add(amount{part: owner, value: 1})
	}
	above, below, moved := v.divided(name, &counted, nil), line{}, moves(then, now)
	keys := slices.SortedFunc(maps.Keys(then), func(a, b string) int {
		return cmp.Or(naturally(then[a], then[b]), naturally(a, b))
	})
	if moved > 0 {
		above = above.earlier(v.when(past, earlier.time))
		above.past = false // the cells make no sense without it
		// Show a count: if the keys are only a sample, a percentage could contradict the measured one.
		below.result = remark{fmt.Sprintf("%d of %d moved", moved, len(then)), cell.Title}
	}
	below.draw = func(r cell.Region, key *legend) { v.drawKeys(r, keys, then, now, key) }
	return []line{above, below}
}

// drawKeys spreads keys over a row. If there are more keys than columns, it draws an even sample.
func (v *View) drawKeys(r cell.Region, keys []string, then, now map[string]string, key *legend) {
	cells, takers := min(len(keys), r.W), map[string]bool{}
	for i := range cells {
		k := keys[i*len(keys)/cells]
		l, x := v.palette.looks[now[k]], i*r.W/cells
		if then[k] == now[k] {
			r.Set(x, 0, '·', cell.In(l.ink))
			continue
		}
		place, initial := r.Sub(x, 0, (i+1)*r.W/cells-x, 1), shortName(now[k])
		if initial == "" || cell.Width(initial) > place.W {
			initial = cell.Head(now[k], 1)
		}
		drawPiece(place, piece{look: l})
		place.Text(0, 0, initial, cell.In(l.ink).With(cell.Reverse|cell.Bold), place.W)
		takers[now[k]] = true
	}
	for _, taker := range slices.SortedFunc(maps.Keys(takers), naturally) {
		if len(takers) > 1 && shortName(taker) != "" {
			key.add(remark{"digit: moved there", cell.Title})
		} else {
			key.explain(v.palette.looks[taker], "moved to "+taker)
		}
	}
	if len(takers) > 0 {
		key.explain(look{cell.Dim, '·'}, "stayed")
	}
	if cells < len(keys) {
		key.add(remark{"not all drawn", cell.Dim})
	}
}

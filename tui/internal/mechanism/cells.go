package mechanism

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

const (
	// fresh is how long a cell stands out after it has changed.
	fresh = 3 * time.Second
	// widestItem is the number of columns for an item without a key, including the gap after it.
	widestItem = 4
	// maxItems limits the cells of one part that has no keys.
	maxItems = 1000
)

// item is what one cell shows. Without a part, its place is empty.
type item struct {
	key, part string
	changed   bool
}

// grid has the cells of one run.
type grid struct {
	title remark
	rows  map[string][]item
	// With keys or runs, each row spreads its cells over the whole width. Otherwise all rows have the same columns.
	spread  bool
	columns int
}

func (v *View) hasRuns() bool {
	return slices.ContainsFunc(v.Series, func(s format.Series) bool { return s.Run != "" })
}

// cells draws a cell for each key or, without keys, for each thing that is counted. Warnings and failures are
// blocks, cells that have just changed are half as high, and the others are lines.
func (v *View) cells(past history) Picture {
	now, earlier := past.now(), past.last(fresh + time.Second)[0]
	runs := slices.SortedFunc(maps.Keys(now.runs), naturally)
	var grids []grid
	for _, run := range runs[max(len(runs)-2, 0):] {
		grids = append(grids, v.grid(past, run, earlier.runs[run]))
	}
	var lines []line
	most := 1
	for _, t := range past {
		most = max(most, len(t.rows))
	}
	for _, name := range past.rows() {
		if r := now.rows[name]; r != nil {
			lines = append(lines, v.lineOfCells(name, r, grids))
		} else if why, missing := past.missing(name); missing {
			lines = append(lines, line{name: name, absent: why})
		}
	}
	switch {
	case len(lines) == 0:
		lines = []line{{absent: remark{"none", cell.Dim}}}
	case v.hasRuns():
		lines = slices.Insert(lines, 0, line{heading: true, draw: func(r cell.Region, _ *legend) {
			for i, g := range grids {
				place := side(r, i, len(grids))
				place.Text(0, 0, g.title.text, cell.In(g.title.ink).With(cell.Bold), place.W)
			}
		}})
	}
	body := func(r cell.Region) []remark { return drawLines(r, lines, 0) }
	return Picture{Rows: v.height(most), Tallest: len(lines) + 1, body: body, remarks: silentParts(past)}
}

// side returns the place of one of several runs.
func side(r cell.Region, i, runs int) cell.Region {
	const gap = 2
	width := (r.W + gap) / runs
	return r.Sub(i*width, 0, width-gap, 1)
}

func (v *View) lineOfCells(name string, r *row, grids []grid) line {
	l := line{name: name, draw: func(r cell.Region, key *legend) {
		for i, g := range grids {
			v.drawItems(side(r, i, len(grids)), g, g.rows[name], key)
		}
	}}
	for _, a := range r.amounts {
		l.pieces = append(l.pieces, piece{size: a.value, look: v.palette.looks[a.part]})
	}
	if len(r.owners) == 0 && !v.hasRuns() {
		l.result = remark{withUnit(r.total(), v.Unit), cell.Plain}
	}
	return l
}

// grid returns the cells of a run. If rows have a key in common, each key has a column.
func (v *View) grid(past history, run string, earlier rows) grid {
	now := past.now().runs[run]
	g, uses, shared := grid{rows: map[string][]item{}}, map[string]int{}, false
	for _, r := range now {
		for key := range r.owners {
			uses[key]++
			shared = shared || uses[key] > 1
		}
	}
	for name, r := range now {
		keys := maps.Keys(r.owners)
		if shared {
			keys = maps.Keys(uses)
		}
		g.rows[name] = itemsOf(r, earlier[name], slices.SortedFunc(keys, naturally))
	}
	g.spread = len(uses) > 0 || v.hasRuns()
	if !g.spread {
		g.columns = int(v.Of)
		for _, t := range past {
			for _, r := range t.runs[run] {
				g.columns = max(g.columns, int(math.Round(min(r.length(), maxItems))))
			}
		}
	}
	g.title = v.progress(run, g)
	return g
}

// itemsOf returns the cells of a row. before is the same row a moment ago, or nil.
func itemsOf(r, before *row, keys []string) (items []item) {
	for _, key := range keys {
		items = append(items, item{key, r.owners[key], before != nil && before.owners[key] != r.owners[key]})
	}
	if len(keys) > 0 {
		return items
	}
	var earlier []item
	if before != nil {
		earlier = itemsOf(before, nil, nil)
	}
	for _, a := range r.amounts {
		for range int(math.Round(min(a.value, maxItems))) {
			at := len(items)
			same := before == nil || at < len(earlier) && earlier[at].part == a.part
			items = append(items, item{part: a.part, changed: !same})
		}
	}
	return items
}

// progress names a run, and counts its good cells.
func (v *View) progress(run string, g grid) remark {
	good, all := 0, 0
	for _, items := range g.rows {
		for _, it := range items {
			all++
			if v.palette.looks[it.part] == toneLooks["good"] {
				good++
			}
		}
	}
	if good == all {
		return remark{strings.TrimPrefix(run+": finished ✓", ": "), cell.Good}
	}
	return remark{strings.TrimPrefix(fmt.Sprintf("%s: %d of %d done", run, good, all), ": "), cell.Title}
}

func (v *View) drawItems(r cell.Region, g grid, items []item, key *legend) {
	places := len(items)
	if !g.spread {
		places = max(g.columns, places)
		r.W = min(r.W, places*widestItem)
	}
	if places > r.W { // each column shows the worst of its items
		key.add(remark{"several items per cell", cell.Warn})
		worstLast := func(a, b int) int {
			return v.palette.looks[items[a].part].severity() - v.palette.looks[items[b].part].severity()
		}
		order := make([]int, len(items))
		for i := range order {
			order[i] = i
		}
		for _, i := range slices.SortedStableFunc(slices.Values(order), worstLast) {
			v.drawItem(r.Sub(i*r.W/places, 0, 1, 1), items[i], key)
		}
		return
	}
	gap := min(r.W/max(places, 1)-1, 1)
	width := r.W + gap
	if !g.spread {
		width -= width % max(places, 1) // all are equally wide
	}
	for i, it := range items {
		x := i * width / places
		v.drawItem(r.Sub(x, 0, (i+1)*width/places-x-gap, 1), it, key)
	}
}

func (v *View) drawItem(r cell.Region, it item, key *legend) {
	if it.part == "" && it.key != "" {
		return
	}
	l := v.palette.looks[it.part]
	name := it.key
	if v.hasRuns() { // the place of a step is more useful than its key
		name = ""
	}
	if l.severity() > 0 {
		labels := []string{strings.TrimSpace(name + " " + it.part), it.part, name, shortName(name)}
		if strings.Contains(it.part, name) {
			labels = labels[1:]
		}
		key.note(l, it.part, drawPiece(r, piece{look: l, labels: labels}))
		return
	}
	low := l.thin()
	l = low
	if it.changed && low.fill != '─' {
		l.fill = '▄'
	}
	key.note(low, it.part, drawPiece(r, piece{look: l, labels: []string{name, shortName(name)}}))
}

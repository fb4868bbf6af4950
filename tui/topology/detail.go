package topology

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sort"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
)

// A larger window never shows less, because the picture grows in a fixed order, and each step keeps what the earlier
// ones show:
//
//  1. The width goes to whole names, then to the figures on links, then to very long names (essentials).
//  2. The height goes to boxes, to a box for each replica, to a row for each caller, and to more lines (heights).
//  3. The remaining width goes to wider boxes and labels (comforts).

// size is a level of detail.
type size struct {
	widths
	heights
}

// widths is the part of a size that needs columns.
type widths struct {
	name   int // the maximum for a name
	label  int // for the figures on a link
	box    int // the minimum for a box
	padded int // the maximum for a box that has spaces around its name, and its role
}

// heights is the part of a size that needs rows.
type heights struct {
	height     int  // of a box
	flat       bool // the frames of machines have no upper and lower edge
	lists      bool // folded boxes list their nodes
	ownRows    bool // the lines from different services enter a box in different rows
	shelfBoxes bool // the nodes on the shelf have boxes
	loose      int  // how many of the foldable families are unfolded
}

// Limits for names, in columns. Up to usualName, they matter more than the figures on links.
const shortestName, usualName, longestName = 6, 20, 64

const (
	minLabel   = 6  // columns for a rate or a latency
	minBox     = 10 // columns for a rate in a box
	minFullBox = 12 // columns for a word with a figure in a box
	// usualHeight is the height of a box with two lines, and maxBoxHeight that of the most detailed one.
	usualHeight, maxBoxHeight = 4, 5
	// maxRowGap is the maximum number of rows between boxes.
	maxRowGap = 1
	// smallFamily is the maximum number of nodes of a family that is unfolded before boxes get a second line.
	smallFamily = 4
)

// essentials returns the first steps of the width, for a picture whose longest name has the given columns.
func essentials(longest int) []widths {
	var steps []widths
	for name := shortestName; name <= min(longest, usualName); name++ {
		steps = append(steps, widths{name: name, box: minBox})
	}
	steps = append(steps, widths{name: usualName, box: minBox}, widths{name: usualName, box: minFullBox})
	for name := usualName; name <= max(usualName, min(longest, longestName)); name++ {
		steps = append(steps, widths{name: name, label: minLabel, box: minFullBox})
	}
	return steps
}

// comforts are the steps of the width after the essentials.
var comforts = []widths{
	{name: longestName, label: minLabel, box: 13},
	{name: longestName, label: 7, box: 14, padded: 14},
	{name: longestName, label: 9, box: 15, padded: 16},
	{name: longestName, label: 9, box: 17, padded: 18},
	{name: longestName, label: 11, box: 17, padded: 22},
	{name: longestName, label: 13, box: 20, padded: 26},
	{name: longestName, label: 17, box: 21, padded: longestName},
}

// withoutLabels are the comforts of a picture that has no room for figures on links. Its boxes show them instead.
var withoutLabels = []widths{
	{name: usualName, box: 13}, {name: usualName, box: 14}, {name: usualName, box: 15}, {name: usualName, box: 17},
}

// zooms are the sizes that the user can choose, from most to least detailed.
var zooms = []size{
	{comforts[len(comforts)-1], heights{height: maxBoxHeight, lists: true, ownRows: true, shelfBoxes: true}},
	{comforts[3], heights{height: usualHeight, lists: true, ownRows: true, shelfBoxes: true}},
	{comforts[0], heights{height: 3, lists: true, ownRows: true}},
	{widths{name: usualName, box: minFullBox}, heights{height: 3}},
	{comforts[3], heights{height: 1}},
	{widths{name: shortestName, box: minBox}, heights{height: 1}},
}

// zoomLevel returns the index of the most detailed zoom that has no more than a size.
func (z size) zoomLevel() int {
	return slices.IndexFunc(zooms, func(o size) bool {
		return o.height <= z.height && o.label <= z.label && o.box <= z.box
	})
}

// shape contains the ways in which a picture can be rearranged so that it fits.
type shape struct {
	bands int
	aside sink
}

// planner finds the size for a window.
type planner struct {
	memory     *Memory
	content    content
	longest    int             // the columns of the longest name
	folds      map[string]bool // the families that are folded in any window
	foldable   []string        // those that are folded if there is too little room, the smallest first
	essentials []widths
	heights    []heights
	folded     int // the number of heights that unfold only small families
	complete   int // the index of the first height at which all boxes and lines of small families are apart
	drafts     map[draftKey]*draft
}

type draftKey struct {
	shape shape
	loose int
}

// planner returns a planner. forced contains the families that the user has folded or unfolded.
func (m *Memory) planner(c content, forced map[string]bool) *planner {
	p := &planner{memory: m, content: c, folds: m.crowds(), drafts: map[draftKey]*draft{}}
	maps.Copy(p.folds, forced)
	count, pools := map[string]int{}, map[string]string{}
	for _, n := range c.nodes {
		if _, fixed := p.folds[n.family]; fixed || m.isBroker(n) {
			continue
		}
		count[n.family]++
		if count[n.family] == 2 {
			p.foldable, pools[n.family] = append(p.foldable, n.family), n.pool()
		}
	}
	slices.SortStableFunc(p.foldable, func(a, b string) int { return cmp.Compare(count[a], count[b]) })
	for _, n := range c.nodes {
		p.longest = max(p.longest, cell.Width(n.title()))
	}
	p.essentials = essentials(p.longest)

	p.heights = p.steps(count, pools)
	p.folded = sort.Search(len(p.heights), func(i int) bool {
		loose := p.heights[i].loose
		return loose > 0 && count[p.foldable[loose-1]] > smallFamily
	})
	return p
}

// steps returns the steps of the height. count has the sizes of the foldable families, and pools their pools.
func (p *planner) steps(count map[string]int, pools map[string]string) []heights {
	steps := []heights{{height: 1}, {height: 3}, {height: 3, lists: true}}
	if slices.ContainsFunc(p.content.nodes, func(n *node) bool { return n.machine != "" }) {
		steps = slices.Insert(steps, 0, heights{height: 1, flat: true})
	}

	step := heights{height: 3, lists: true, shelfBoxes: true}
	if p.content.topics {
		steps = append(steps, step)
	}
	for step.loose < len(p.foldable) && count[p.foldable[step.loose]] <= smallFamily {
		step.loose++
		if step.loose == len(p.foldable) || pools[p.foldable[step.loose]] != pools[p.foldable[step.loose-1]] {
			steps = append(steps, step) // the shards of one pool look alike
		}
	}
	step.ownRows = true
	steps = append(steps, step)
	p.complete = len(steps) - 1

	step.height = usualHeight
	steps = append(steps, step)
	for step.loose < len(p.foldable) {
		step.loose++
		steps = append(steps, step)
	}

	// Few boxes have three lines, so a stack of them would be mostly empty.
	step.height = maxBoxHeight
	d := p.draft(shape{bands: 1}, step.loose)
	if _, rows := layout.MinSize(d.nodes(size{heights: step}), d.layers, layout.Options{}); rows < 2*usualHeight {
		steps = append(steps, step)
	}
	return steps
}

func (p *planner) draft(form shape, loose int) *draft {
	key := draftKey{form, loose}
	if p.drafts[key] == nil {
		folds := maps.Clone(p.folds)
		for _, family := range p.foldable[loose:] {
			folds[family] = true
		}
		p.drafts[key] = p.memory.draft(p.content, folds, form)
	}
	return p.drafts[key]
}

// choice is the most detailed size of a shape in a window.
type choice struct {
	shape
	size
	essential int // index of the last essential step
	fits      bool
}

// unlimited is more columns or rows than any picture needs.
const unlimited = math.MaxInt32

// choose returns the size for a shape, without comforts.
func (p *planner) choose(form shape, w, h int) choice {
	fits := func(z size, w, h int) bool { return p.draft(form, z.loose).fits(z, w, h) }
	tooWide := sort.Search(len(p.essentials), func(i int) bool {
		if form.bands > 1 && !p.content.topics && p.essentials[i].label > 0 {
			return true // a wider window, in which the picture is not wrapped, would lose the figures
		}
		return slices.ContainsFunc(p.heights[:p.folded], func(step heights) bool {
			return !fits(size{p.essentials[i], step}, w, unlimited)
		})
	})
	c := choice{shape: form, essential: max(tooWide-1, 0)}
	c.size = size{p.essentials[c.essential], p.heights[0]}
	steps := p.heights
	if tooWide < len(p.essentials) {
		steps = steps[:p.folded]
	}
	for _, step := range slices.Backward(steps) {
		if c.fits = fits(size{c.widths, step}, w, h); c.fits {
			c.heights = step
			break
		}
	}
	return c
}

// merit compares the choices for different shapes. More bands are not worth losing the boxes, unless names need them.
func (c choice) merit() int {
	switch {
	case !c.fits:
		return -1
	case c.bands > 1 && c.height < 3:
		return min(c.name, usualName)
	case c.label == 0:
		return c.name
	}
	return c.name + c.label
}

// names returns the columns that a choice has for names, up to those that matter, or 0 if it does not fit.
func (p *planner) names(c choice) int {
	if !c.fits {
		return 0
	}
	return min(c.name, p.longest, usualName)
}

// legible reports whether a choice fits with whole names.
func (p *planner) legible(c choice) bool { return p.names(c) == min(p.longest, usualName) }

// best returns the choice among all shapes, with comforts.
func (p *planner) best(w, h int) choice {
	best := p.choose(shape{bands: 1}, w, h)
	if !p.content.star {
		best = p.rearranged(best, w, h)
	}

	var wider []widths
	switch {
	case best.essential == len(p.essentials)-1:
		wider = comforts
	case best.label == 0 && best.box == minFullBox:
		wider = withoutLabels
	}
	for _, comfort := range slices.Backward(wider) {
		if p.draft(best.shape, best.loose).fits(size{comfort, best.heights}, w, h) {
			best.widths = comfort
			break
		}
	}
	return best
}

// rearranged returns the choice for another shape, if that shows more.
func (p *planner) rearranged(best choice, w, h int) choice {
	if sink := p.memory.sink(p.content); sink.node != nil && (best.label == 0 || best.height < 3) {
		best = p.choose(shape{bands: 1, aside: sink}, w, h)
	}
	for bands := 2; bands <= maxBands && (p.content.topics || !p.legible(best)); bands++ {
		other := p.choose(shape{bands: bands, aside: best.aside}, w, h)
		if p.content.topics && other.merit() > best.merit() || !p.content.topics && p.names(other) > p.names(best) {
			best = other
		}
	}
	return best
}

// build returns the layout of a choice, or the one that is zoom levels away from it.
func (p *planner) build(c choice, w, h, zoom int) *scene {
	d := p.draft(c.shape, c.loose)
	level := min(max(c.zoomLevel()-zoom, 0), len(zooms)-1)
	if level != c.zoomLevel() {
		return d.scene(zooms[level], min(zooms[level].height-1, 1), w, h)
	}
	for gap := maxRowGap; gap >= 0; gap-- {
		if s := d.scene(c.size, gap, w, h); s.plan.W <= w && s.plan.H <= h {
			return s
		}
	}
	return d.scene(c.size, 0, w, 0)
}

// The columns that a picture can expect, and the rows beyond which it asks only for what it needs to be complete.
const usualColumns, usualRows = 110, 14

// wantedSize returns the size of the most detailed picture within usualRows, or else of the smallest complete one.
func (p *planner) wantedSize() (w, h int) {
	const maxRows = 18
	c := p.best(usualColumns, maxRows)
	if !c.fits || c.height < 3 {
		c = p.best(usualColumns, unlimited)
	}

	for _, step := range slices.Backward(p.heights[p.complete:]) {
		d, gap := p.draft(c.shape, step.loose), 0
		if d.hasCluster() { // for a partition
			gap = 1
		}
		z := size{comforts[0], step}
		w, h = d.scene(z, gap, 0, 0).plan.W, d.scene(z, gap, usualColumns, 0).plan.H
		if h <= usualRows {
			break
		}
	}
	return w, h
}

package picker

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/tui/act"
)

// row is a heading, or the choice with an index.
type row struct {
	head string
	at   int // -1 for a heading
}

func rowsOf(list []choice) (rows []row) {
	head := ""
	for i, c := range list {
		title := chapterOf(c.entry)
		if c.entry.Pattern != "" {
			title += "  " + c.entry.Pattern
		}
		if c.project != "" {
			title = "running"
		}

		if title != head {
			head = title
			rows = append(rows, row{head, -1})
		}
		rows = append(rows, row{"", i})
	}
	return rows
}

// Draw implements page.Page.
func (p *Picker) Draw(r cell.Region) {
	list := p.choices()
	p.at = min(max(p.at, 0), max(len(list)-1, 0))
	left := r
	if r.W >= 80 {
		left = r.Sub(0, 0, r.W/2, r.H)
		p.drawEntry(r.Sub(left.W, 0, r.W-left.W, r.H), list)
	}

	box, rows := left.Panel("labs", strconv.Itoa(len(list)), true), rowsOf(list)
	if chosen := slices.IndexFunc(rows, func(r row) bool { return r.at == p.at }); chosen >= 0 {
		p.scroll = min(max(p.scroll, chosen-box.H+1), max(chosen-1, 0))
	}
	p.scroll = min(max(p.scroll, 0), max(len(rows)-box.H, 0))

	p.drawState(box, list)
	for y := 0; y < box.H && p.scroll+y < len(rows); y++ {
		if line := rows[p.scroll+y]; line.at < 0 {
			box.Text(1, y, strings.ToUpper(line.head), cell.In(cell.Dim).With(cell.Bold), box.W-2)
		} else {
			drawChoice(box.Sub(0, y, box.W, 1), list[line.at], line.at == p.at)
		}
	}

	p.Screen.OnMouse(box, func(_, y int) tea.Cmd {
		if i := p.scroll + y; i < len(rows) && rows[i].at >= 0 {
			if p.at == rows[i].at {
				return p.choose()
			}
			p.at = rows[i].at
		}
		return nil
	}, p.move)
}

func drawChoice(r cell.Region, c choice, selected bool) {
	name, symbol, ink := c.entry.Slug, '○', cell.Dim
	if c.project != "" {
		name, symbol, ink = c.project, '●', cell.Good
	}
	style, faint := cell.In(cell.Title), cell.In(cell.Dim)
	if selected {
		r.Fill(0, 0, r.W, 1, cell.Chosen)
		style, faint = style.On(cell.Chosen).With(cell.Bold), faint.On(cell.Chosen)
		r.Set(0, 0, '▸', cell.In(cell.Focus).On(cell.Chosen))
	}

	r.Set(2, 0, symbol, cell.In(ink))
	used := r.Text(4, 0, name, style, r.W-5)
	r.Text(4+max(used+2, 24), 0, c.entry.Title, faint, r.W-5-max(used+2, 24))
}

func (p *Picker) drawState(box cell.Region, list []choice) {
	switch {
	case p.err != nil && len(list) == 0:
		box.Text(1, 0, p.err.Error(), cell.In(cell.Bad), box.W-2)
	case !p.loaded:
		box.Text(1, 0, "loading the catalogue", cell.In(cell.Dim), box.W-2)
	case len(list) == 0:
		box.Text(1, 0, "no matching labs", cell.In(cell.Dim), box.W-2)
	}
}

func (p *Picker) drawEntry(r cell.Region, list []choice) {
	box := r.Panel("", "", false)
	if p.at >= len(list) {
		return
	}
	c := list[p.at]
	y := 1
	put := func(text string, s cell.Style) {
		if strings.TrimSpace(text) == "" {
			return
		}
		for _, line := range wordwrap.Paragraph(text, box.W-4) {
			box.Text(2, y, line, s, box.W-4)
			y++
		}
	}

	put(cmp.Or(c.entry.Title, c.project), cell.In(cell.Title).With(cell.Bold))
	if c.entry.Chapter > 0 {
		put(chapterOf(c.entry)+", "+c.entry.Pattern, cell.In(cell.Role))
	}
	y++
	put(c.entry.Summary, cell.In(cell.Plain))
	y++

	command := act.Up(c.entry.Slug).Command()
	do := "press enter to start it"
	if c.project != "" {
		do, command = "press enter to open it", "ddsctl dash "+c.project
	}
	if p.opening != "" {
		do = "opening " + p.opening
	}
	put(do, cell.In(cell.Good).With(cell.Bold))
	put("$ "+command, cell.In(cell.Accent))
	if p.err != nil {
		y++
		put(p.err.Error(), cell.In(cell.Bad))
	}
}

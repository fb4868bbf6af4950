package curious

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// This file finds the parts of the overview in the text of a screen.

const timelineTitle = "the last "

var timeAxis = regexp.MustCompile(`^\d+ s ago .* now$`)

func isInTimeline(v format.View) bool { return v.Widget == format.WidgetLanes || v.Draw == "history" }

// shortened returns as much of a title as a narrow panel shows.
func shortened(title string) string {
	const distinct = 30
	return title[:min(len(title), distinct)]
}

// panel returns the rows inside the frame with a title, or nil if the screen has none.
func panel(screen, title string) (rows []string) {
	start := "╭ " + shortened(title)
	lines := strings.Split(strings.ReplaceAll(screen, "╭─ ", "╭ "), "\n")
	top := slices.IndexFunc(lines, func(line string) bool {
		return strings.HasPrefix(line, "╭") && strings.Contains(line, start)
	})
	if top < 0 {
		return nil
	}

	before, _, _ := strings.Cut(lines[top], start)
	for _, line := range lines[top+1:] {
		if !strings.HasPrefix(line, "│") {
			break
		}
		if strings.Count(lines[top], "╭") > 1 {
			line = strings.Split(line, "││")[strings.Count(before, "╭")]
		}
		rows = append(rows, strings.Trim(line, "│ "))
	}
	return rows
}

// rowsOf returns the rows of a view on the wide screen, or nil if it is not there. In the timeline, they reach from
// the view's title to the next title or the axis.
func (f *frame) rowsOf(v format.View) []string {
	if !isInTimeline(v) {
		return panel(f.wide, v.Title)
	}

	rows := panel(f.wide, timelineTitle)
	title := slices.IndexFunc(rows, func(row string) bool { return strings.HasPrefix(row, v.Title) })
	if title < 0 {
		return nil
	}

	rows = rows[title+1:]
	end := slices.IndexFunc(rows, func(row string) bool {
		isTitle := func(other format.View) bool { return strings.HasPrefix(row, other.Title) }
		return timeAxis.MatchString(row) || slices.ContainsFunc(f.views, isTitle)
	})
	return rows[:max(end, 0)]
}

// lowScreen is the overview in a terminal that is too low for frames.
type lowScreen struct {
	topology string // without the line of notices below it
	below    string // the panels, each of which begins with a line that has its title
}

func partsOf(screen string) lowScreen {
	const top = 2 // the header and the tabs
	lines := strings.Split(strings.TrimRight(screen, "\n"), "\n")
	end := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "─ ") })
	if end <= top {
		return lowScreen{}
	}
	return lowScreen{strings.Join(lines[top:end-1], "\n"), strings.Join(lines[end:len(lines)-1], "\n")}
}

// shows reports whether the screen has a view. The timeline may have room for its rows, but not for its title.
func (s lowScreen) shows(v format.View) bool {
	if isInTimeline(v) {
		return slices.ContainsFunc(v.Series, s.hasRow) || strings.Contains(s.below, "\n "+shortened(v.Title))
	}
	return strings.Contains(s.below, "─ "+shortened(v.Title))
}

// hasRow reports whether a row begins with the name that a series declares. A placeholder stands for a node.
func (s lowScreen) hasRow(series format.Series) bool {
	name := regexp.QuoteMeta(series.Row)
	if strings.Contains(series.Row, "{") {
		name = `[a-z0-9-]+-\d+`
	}
	return regexp.MustCompile(`(?m)^ ` + name + ` `).MatchString(s.below)
}

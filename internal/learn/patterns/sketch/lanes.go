package sketch

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// ticks is the length of a lane.
const ticks = 24

// Lanes is a diagram of what happens along an axis, such as time. It explains a mechanism, and is not to scale.
type Lanes struct {
	axis  string
	lanes []lane
}

type lane struct {
	name  string
	spans []span
}

// span is a stretch of a lane, or a single event if it has no length.
type span struct {
	Part
	from, to int
}

func (s span) isEvent() bool { return s.from == s.to }

var spanSyntax = lazyre.New(`^([+!~]*)(\d+)(?:-(\d+) \(([^()]+)\))?$`)

// ParseLanes reads lines such as "client: !0, +1-9 (pause), 10". A range of ticks has a note, and a single tick is an
// event. The marks are those of Parse.
func ParseLanes(axis, text string) (Lanes, error) {
	all := Lanes{axis: axis}
	for line := range strings.SplitSeq(strings.TrimSpace(text), "\n") {
		name, spans, _ := strings.Cut(line, ": ")
		l, free := lane{name: name}, 0
		for item := range strings.SplitSeq(spans, ", ") {
			s, err := parseSpan(item)
			if err != nil {
				return Lanes{}, err
			}
			if s.from < free || s.to < s.from || max(s.to, s.from+1) > ticks {
				return Lanes{}, fmt.Errorf("%q must lie between the ticks %d and %d", item, free, ticks)
			}
			l.spans, free = append(l.spans, s), max(s.to, s.from+1)
		}
		all.lanes = append(all.lanes, l)
	}
	return all, nil
}

func parseSpan(text string) (span, error) {
	found := spanSyntax.FindStringSubmatch(text)
	if found == nil {
		return span{}, fmt.Errorf("%q is not a span: write its marks, its ticks, and a note in parentheses", text)
	}

	s := span{Part: marked(found[1])}
	s.Note = found[4]
	s.from, _ = strconv.Atoi(found[2]) // they have only digits
	s.to = s.from
	if found[3] != "" {
		s.to, _ = strconv.Atoi(found[3])
	}
	return s, nil
}

func (l Lanes) describe() string {
	var lanes []string
	for _, lane := range l.lanes {
		var spans []string
		for _, s := range lane.spans {
			switch {
			case !s.isEvent():
				spans = append(spans, s.Note)
			case s.Failing:
				spans = append(spans, "fails")
			default:
				spans = append(spans, "succeeds")
			}
		}
		lanes = append(lanes, lane.name+" ("+strings.Join(spans, ", then ")+")")
	}
	return strings.Join(lanes, "; ")
}

// tickColumns is the width of a tick in a terminal.
const tickColumns = 2

func (l Lanes) lines() (lines []string) {
	names := 0
	for _, lane := range l.lanes {
		names = max(names, utf8.RuneCountInString(lane.name))
	}

	for _, lane := range l.lanes {
		line := ""
		for _, s := range lane.spans {
			line = fmt.Sprintf("%-*s%s", s.from*tickColumns, line, s.text())
		}
		lines = append(lines, fmt.Sprintf("  %-*s  %s", names, lane.name, line))
	}
	return append(lines, fmt.Sprintf("  %*s  %s ──▶", names, "", l.axis))
}

func (s span) text() string {
	switch {
	case s.isEvent() && s.Failing:
		return "✗"
	case s.isEvent():
		return "●"
	}

	s.Name = s.Note
	text, fill := "├"+strings.ReplaceAll(s.markedName(), "✗ ", "✗"), "─"
	if s.Idle {
		fill = "╌"
	}
	return text + strings.Repeat(fill, max((s.to-s.from)*tickColumns-utf8.RuneCountInString(text), 0))
}

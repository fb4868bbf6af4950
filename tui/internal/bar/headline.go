package bar

import (
	"slices"
	"unicode"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// length selects one of the forms of a sentence.
type length int

const (
	long length = iota
	usual
	short
	omitted
)

// sentence is a part of the top line in each length. The zero value is empty.
type sentence struct {
	ink   cell.Ink
	forms [omitted]string
}

func plain(ink cell.Ink, text string) sentence { return sentence{ink, [...]string{text, text, text}} }

// story is what was done to the lab, and how its users fare. It puts the two side by side, and claims no cause.
type story struct {
	action   sentence
	results  []sentence // the most important one first
	troubled bool
	period   string // that the figures of requests cover
}

// story returns as much as the header may tell.
func (b Bars) story() (s story) {
	f := b.Lab.Feed
	isOver := f.Ended() && !f.Session.Replay && !f.Paused()
	switch {
	case b.Lab.Absent || b.Status.Card || isOver || f.Seen().IsZero(): // a card's figures cover other seconds
		return s
	case b.outdated():
		return story{results: []sentence{plain(cell.Warn, capitalized(outcome.NotMeasured))}}
	}

	s.action = b.action()
	if b.Status.NoFigures {
		return s
	}

	statements := b.statements()
	for _, one := range statements {
		s.results = append(s.results, sentence{styled.OutcomeInk(one.State), [...]string{
			capitalized(one.Long), capitalized(one.Usual), capitalized(one.Short),
		}})
	}

	s.troubled = statements[0].State.Troubled()
	requests := f.Outcome.Requests()
	if f.Period > 0 && requests.Rate > 0 && statements[len(statements)-1] == requests.Statement() {
		s.period = "(" + styled.Period(f.Period) + ")"
	}
	return s
}

// statements returns at least one fact about the outcome.
func (b Bars) statements() []outcome.Statement {
	if b.Lab.ViewsWithheld() { // like a view, a declared figure could give an answer away
		return []outcome.Statement{b.Lab.Feed.Outcome.Requests().Statement()}
	}
	return b.Lab.Feed.Outcome.Statements()
}

// wording is the lengths of the action, of the first result, and of the other results.
type wording struct{ action, first, others length }

// wordings are the ways to tell a story with its action and its first result, the fullest one first.
var wordings = []wording{
	{long, long, long}, {long, usual, usual}, {long, usual, short}, {usual, usual, short}, {long, usual, omitted},
	{usual, usual, omitted}, {usual, short, omitted}, {short, usual, omitted}, {short, short, omitted},
}

// within returns the fullest wording that fits into a width. It returns the shortest one and false if none does.
func (s story) within(width int) (row styled.Row, fits bool) {
	for _, w := range wordings {
		if row = s.told(w); row.Width() > width {
			continue
		}

		showsRequests := w.others != omitted || len(s.results) == 1
		period := styled.Text(" "+s.period, cell.Dim)
		if s.period != "" && showsRequests && row.Width()+cell.Width(period.Text) <= width {
			row = append(row, period)
		}
		return row, true
	}
	return row, false
}

func (s story) told(w wording) (row styled.Row) {
	add := func(one sentence, l length) {
		if l == omitted || one.forms[l] == "" {
			return
		}
		if last := len(row) - 1; last >= 0 {
			row[last].Text += ". "
		}

		piece := styled.Text(cell.Sanitize(one.forms[l]), one.ink)
		if slices.Contains([]cell.Ink{cell.Bad, cell.Warn}, one.ink) {
			piece.Attr = cell.Bold
		}
		row = append(row, piece)
	}

	add(s.action, w.action)
	for i, result := range s.results {
		if i == 0 {
			add(result, w.first)
		} else {
			add(result, w.others)
		}
	}
	return row
}

// essence returns the story with only one sentence: the trouble of its users, or else its action.
func (s story) essence() story {
	if s.troubled || s.action == (sentence{}) {
		s.action = sentence{}
	} else {
		s.results, s.period = nil, ""
	}
	return s
}

func capitalized(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return ""
	}
	return string(unicode.ToUpper(first)) + text[size:]
}

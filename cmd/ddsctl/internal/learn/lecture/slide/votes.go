package slide

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/tui/markdown"
)

var roundInks = [2]cell.Ink{cell.First, cell.Second}

// indent is the column of a choice's text.
const indent = 5

// Question shows a question with its choices, or with the form of its answer.
func Question(q *poll.Question) Block {
	if q.Predict.Number != nil {
		return Stack(Text(q.Text), Plain(exercise.Form(q.Exercise), cell.Dim))
	}
	var options []Block
	for _, c := range q.Options {
		options = append(options, option(c, nil))
	}
	if airy := Stack(Text(q.Text), Stack(options...)); len(airy)+1+len(digits) <= Rows {
		return airy
	}
	return Stack(Text(q.Text), slices.Concat(options...))
}

func option(c format.Choice, r *poll.Result) Block {
	label := markdown.Span{Text: "  " + c.Key, Style: bold(cell.Accent)}
	text := textIn(c.Text, columns-indent)
	if r != nil && r.Mistake(c.Key) == "" {
		label = markdown.Span{Text: "✓ " + c.Key, Style: bold(cell.Good)}
		for _, line := range text {
			for i := range line {
				line[i].Style = label.Style
			}
		}
	}
	return beside(Block{{label}}, indent, text)
}

// WithCount adds the number of votes in a round in large digits, if there is room.
func (b Block) WithCount(votes, round int) Block {
	number := large(strconv.Itoa(votes), roundInks[round])
	free := Rows - len(b) - len(number)
	if free < 1 {
		return b
	}
	noun := append(Block{nil}, Plain(console.Plural(votes, "vote", "votes"), roundInks[round])...)
	count := beside(number, number[0].Width()+1, noun)
	return slices.Concat(b, make(Block, (free+1)/2), beside(nil, (columns-count[1].Width())/2, count))
}

// Answers shows how the room has voted, below the question if there is room.
func Answers(q *poll.Question, rounds poll.Rounds) Block {
	text := Text(q.Text)
	if all := Stack(text, chart(q, rounds, nil, Rows-len(text)-2)); len(all) <= Rows {
		return all
	}
	return chart(q, rounds, nil, Rows-1)
}

// Result shows the answer among the room's votes, and the reply to their commonest mistake.
func Result(r *poll.Result, rounds poll.Rounds) Block {
	var above, below Block
	if mistake := r.Commonest(rounds); mistake != "" {
		below = Text(fmt.Sprintf("**The commonest mistake: %s.** %s", mistake, r.Reply(mistake)))
	}
	if r.Predict.Number != nil {
		near := fmt.Sprintf("close enough: %.7g to %s", r.Near.Low, r.Spell(fmt.Sprintf("%.7g", r.Near.High)))
		left := 4*len(r.Answer) + 1
		above = beside(large(r.Answer, cell.Good), left, slices.Concat(
			plainIn(fmt.Sprint(r.Source, " ", r.Spell(r.Answer)), bold(cell.Good), columns-left),
			plainIn(near, cell.In(cell.Dim), columns-left)))
	}
	if rounds[0].Total() == 0 && r.Predict.Number != nil {
		return Stack(Text(r.Text), above)
	}
	return Stack(slices.Concat(above, chart(r.Question, rounds, r, Rows-len(above)-len(below)-2)), below)
}

// chart draws the rounds that have votes. r is nil until the result. A histogram tries to fill the given rows.
func chart(q *poll.Question, both poll.Rounds, r *poll.Result, rows int) Block {
	rounds := slices.DeleteFunc(both[:], func(v poll.Votes) bool { return v.Total() == 0 })
	width := (columns - indent) / max(1, len(rounds))
	var legend Block
	for i, votes := range rounds {
		text := fmt.Sprintf("%s: %s", poll.RoundNames[i], console.Count(votes.Total(), "vote"))
		if r != nil {
			text = fmt.Sprintf("%s: %d of %d right", poll.RoundNames[i], r.Mistakes(votes)[""], votes.Total())
		}
		legend = beside(legend, indent+i*width, plainIn(text, bold(roundInks[i]), columns))
	}
	if q.Predict.Number != nil {
		return append(histogram(*q.Predict.Number, rounds, r, rows-1), legend...)
	}
	var options []Block
	for _, c := range q.Options {
		var bars Block
		for i, votes := range rounds {
			bars = beside(bars, indent+i*width, bar(votes[c.Key], votes.Total(), width, roundInks[i]))
		}
		options = append(options, append(option(c, r), bars...))
	}
	if airy := Stack(Stack(options...), legend); len(airy) <= rows {
		return airy
	}
	return append(slices.Concat(options...), legend...)
}

func bar(votes, total, width int, ink cell.Ink) Block {
	width -= len(" 100 %  ")
	filled := (votes*width + total - 1) / total
	return Block{{
		{Text: strings.Repeat("█", filled), Style: cell.In(ink)},
		{Text: strings.Repeat(" ", width-filled), Style: cell.In(ink).On(cell.Shadow)},
		{Text: fmt.Sprintf(" %3.0f %%", 100*float64(votes)/float64(total)), Style: bold(ink)},
	}}
}

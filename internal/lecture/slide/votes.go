package slide

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// roundInks are the inks of the rounds on a slide, from left to right.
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
	ink := roundInks[round%len(roundInks)] // the vote after the answer is shown alone
	number := large(votes, ink)
	free := Rows - len(b) - len(number)
	if free < 1 {
		return b
	}
	noun := append(Block{nil}, Plain(plural.Form(votes, "vote", "votes"), ink)...)
	count := beside(number, number[0].Width()+1, noun)
	return slices.Concat(b, make(Block, (free+1)/2), beside(nil, (columns-count[1].Width())/2, count))
}

// Answers shows how the room has voted so far, below the question. No round is empty.
func Answers(q *poll.Question, rounds []poll.Round) Block {
	text := Text(q.Text)
	if all := Stack(text, chart(q, rounds, nil, Rows-len(text)-1)); len(all) <= Rows {
		return all
	}
	return chart(q, rounds, nil, Rows-len(asked(q))-1).Below(q)
}

// chart draws the votes, in no more than some rows if it can. r is nil until the result.
func chart(q *poll.Question, rounds []poll.Round, r *poll.Result, rows int) Block {
	if n := q.Predict.Number; n != nil {
		return numbers(*n, rounds, r, rows)
	}
	return choices(q, rounds, r, rows)
}

// asked returns a question without the facts that lead up to it.
func asked(q *poll.Question) Block { return Text(poll.SpokenQuestion(q.Text)) }

// Below puts as much of a question above a block as there is room for, unless the block already asks it.
func (b Block) Below(q *poll.Question) Block {
	short := asked(q)
	if strings.Contains(b.letters(), short.letters()) {
		return b
	}

	for _, text := range []Block{Text(q.Text), short} {
		if all := Stack(text, b); len(all) <= Rows {
			return all
		}
	}
	return append(short, b...)
}

// letters returns the text of a block without its spaces, lines and punctuation.
func (b Block) letters() string {
	var text strings.Builder
	for _, span := range slices.Concat(b...) {
		for _, c := range span.Text {
			if unicode.IsLetter(c) {
				text.WriteRune(c)
			}
		}
	}
	return text.String()
}

// Answer shows the right choice, or the number with its source.
func Answer(r *poll.Result) Block {
	for _, c := range r.Options {
		if c.Key == r.Answer {
			return option(c, r)
		}
	}
	return plainIn(r.Statement(), bold(cell.Good), columns)
}

// Result shows which predictions were right, and the reply to the commonest mistake. The first round is not empty.
func Result(r *poll.Result, both poll.Rounds) Block {
	mistakes := r.Commonest(both)
	switch len(mistakes) {
	case 0:
		return judged(r, both.Held(), nil)
	case 1:
		return judged(r, both.Held(), Text("**The commonest mistake: "+mistakes[0]+".** "+r.Reply(mistakes[0])))
	}

	heading := Text("**Equally common mistakes: " + strings.Join(mistakes, ", ") + ".**")
	replies := slices.Clone(heading)
	for _, mistake := range mistakes {
		if reply := r.Reply(mistake); reply != "" {
			replies = append(replies, Text("**"+mistake+":** "+reply)...)
		}
	}
	if all := judged(r, both.Held(), replies); len(all) <= Rows {
		return all
	}
	return judged(r, both.Held(), heading)
}

// AfterAnswer shows the votes that came after the answer. There is at least one.
func AfterAnswer(r *poll.Result, votes poll.Votes) Block {
	note := Plain("The room knew the answer, so these votes are not predictions.", cell.Dim)
	return judged(r, []poll.Round{{Number: poll.AfterAnswer, Votes: votes}}, note)
}

func judged(r *poll.Result, rounds []poll.Round, below Block) Block {
	above := asked(r.Question)
	if r.Predict.Number != nil {
		above = append(above, Answer(r)...)
	}
	return Stack(above, chart(r.Question, rounds, r, Rows-len(above)-len(below)-2), below)
}

const legendWidth = len("second vote: 100 of 200 right ")

// legend names the rounds, which share the columns from left on. r is nil until the result.
func legend(rounds []poll.Round, r *poll.Result, left int) (b Block) {
	for i, votes := range rounds {
		b = beside(b, left+i*((columns-left)/len(rounds)), roundName(votes, r, roundInks[i]))
	}
	return b
}

func roundName(votes poll.Round, r *poll.Result, ink cell.Ink) Block {
	count := plural.Count(votes.Total(), "vote")
	if r != nil {
		count = fmt.Sprintf("%d of %d right", r.Mistakes(votes.Votes)[""], votes.Total())
	}
	return plainIn(poll.RoundNames[votes.Number]+": "+count, bold(ink), columns)
}

// choices draws each choice with its share of the votes. r is nil until the result.
func choices(q *poll.Question, rounds []poll.Round, r *poll.Result, rows int) Block {
	width := (columns - indent) / len(rounds)
	var options []Block
	for _, c := range q.Options {
		var bars Block
		for i, votes := range rounds {
			count := votes.Votes[c.Key]
			share := fmt.Sprintf("%3.0f %%", 100*float64(count)/float64(votes.Total()))
			bars = beside(bars, indent+i*width, bar(count, votes.Total(), share, width, roundInks[i]))
		}
		options = append(options, append(option(c, r), bars...))
	}

	below := legend(rounds, r, indent)
	if airy := Stack(Stack(options...), below); len(airy) <= rows {
		return airy
	}
	return append(slices.Concat(options...), below...)
}

func bar(votes, total int, label string, width int, ink cell.Ink) Block {
	width -= len(" 100 %  ")
	filled := (votes*width + total - 1) / max(1, total)
	return Block{{
		{Text: strings.Repeat("█", filled), Style: cell.In(ink)},
		{Text: strings.Repeat(" ", width-filled), Style: cell.In(ink).On(cell.Shadow)},
		{Text: " " + label, Style: bold(ink)},
	}}
}

// Package poll turns a lesson's question into one that a room votes on, and judges the votes. It also adapts the texts
// of a lesson to a room, in which nobody has a terminal.
package poll

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// Question is a question in its common form, which is the same for all students.
type Question struct {
	format.Exercise
	// Name identifies it within the lecture. By default, it is the ID.
	Name string
	// Options are the choices in the order of the lesson. Their keys are the letters that the room sees.
	Options []format.Choice
	keys    map[string]string // the author's key for each letter
}

// New returns the question of an exercise that has one.
func New(ex format.Exercise) *Question {
	q := &Question{Exercise: ex, Name: ex.ID, Options: answer.Shuffled(ex), keys: map[string]string{}}
	q.Text = SpokenText(ex.Text)

	for i, c := range q.Options {
		letter := string(rune('A' + i))
		q.Options[i].Key, q.keys[letter] = letter, c.Key
	}
	return q
}

// Read returns the vote that a text stands for: a letter, or a plain number in the question's unit.
func (q *Question) Read(text string) (string, error) {
	if q.Predict.Number != nil {
		return answer.Read(q.Exercise, text)
	}
	if q.keys[text] == "" {
		return "", errors.New("that is not one of the choices")
	}
	return text, nil
}

// Spell returns a vote with its unit.
func (q *Question) Spell(vote string) string {
	switch n := q.Predict.Number; {
	case n == nil || vote == "":
		return vote
	case vote == "1":
		return card.Number(card.Measured, "", 1, n.Unit).Text // with the singular
	default:
		return strings.TrimSpace(answer.Shown(Value(vote)) + " " + n.Unit)
	}
}

// Value returns the number of a vote that Read has returned.
func Value(vote string) float64 {
	v, _ := strconv.ParseFloat(vote, 64) // 0 for a letter
	return v
}

// Short returns a number without the many decimals of a vote such as 1/3.
func Short(v float64) float64 {
	if math.Abs(v) >= 100 {
		return math.Round(v)
	}
	return Value(strconv.FormatFloat(v, 'g', 3, 64))
}

// Votes counts how often each vote was cast in one round.
type Votes map[string]int

// Total returns the number of votes.
func (v Votes) Total() (n int) {
	for _, count := range v {
		n += count
	}
	return n
}

// Sorted returns the different votes, by their value or their letter.
func (v Votes) Sorted() []string {
	return slices.SortedFunc(maps.Keys(v), func(a, b string) int {
		return cmp.Or(cmp.Compare(Value(a), Value(b)), cmp.Compare(a, b))
	})
}

// Median returns the median of some numbers: the middle one, or the mean of the two in the middle. v is not empty.
func (v Votes) Median() float64 {
	var values []float64
	for vote, count := range v {
		values = append(values, slices.Repeat([]float64{Value(vote)}, count)...)
	}
	slices.Sort(values)
	return values[(len(values)-1)/2]/2 + values[len(values)/2]/2
}

// Rounds are the predictions: the votes before and after the discussion.
type Rounds [2]Votes

// AfterAnswer is the number of the round that is held when the room knows the answer. Its votes are not predictions.
const AfterAnswer = len(Rounds{})

// RoundNames are the names of the rounds, by their numbers.
var RoundNames = [...]string{"first vote", "second vote", AfterAnswer: "vote after the answer"}

// Round is a round with its votes.
type Round struct {
	Number int
	Votes
}

// Held returns the rounds that have votes.
func (r Rounds) Held() (held []Round) {
	for number, votes := range r {
		if votes.Total() > 0 {
			held = append(held, Round{number, votes})
		}
	}
	return held
}

// Source is where a result comes from, as the beginning of a sentence that ends with the answer.
type Source string

// The sources of results.
const (
	Live     Source = "The lab measured"
	Recorded Source = "A recorded run measured"
	Author   Source = "The author's answer is"
)

// Result is the answer to a question.
type Result struct {
	*Question `json:"-"`
	Source    Source      `json:"source"`
	Answer    string      `json:"answer"` // in the form of a vote
	Near      answer.Span `json:"near"`   // the numbers that are close enough
}

// Statement returns the answer with its source.
func (r *Result) Statement() string { return string(r.Source) + " " + r.Spell(r.Answer) }

// Known returns the answer that the author has written down.
func (q *Question) Known() (*Result, error) {
	r := &Result{Question: q, Source: Author}
	for _, c := range q.Options {
		if r.Mistake(c.Key) == "" {
			r.Answer = c.Key
			return r, nil
		}
	}
	control, err := answer.ControlOf(q.Exercise)
	if control == nil {
		return nil, cmp.Or(err, errors.New("the lab's author has given no answer"))
	}
	r.Answer = strconv.FormatFloat(control.Right, 'f', -1, 64)
	r.Near = answer.Right(*q.Predict.Number, control, control.Right).Within(*q.Predict.Number)
	return r, nil
}

// Measured returns the number in some evidence. It returns an error if a lesson would grade no answer by it.
func (q *Question) Measured(e exercise.Evidence, source Source) (*Result, error) {
	m, err := exercise.MeasurementOf(q.Exercise, e)
	if err != nil {
		return nil, err
	}
	return &Result{Question: q, Source: source, Answer: strconv.FormatFloat(m.Value, 'f', -1, 64), Near: m.Right}, nil
}

// The mistakes about a number. Those about a choice are its letter.
const (
	tooLow  = "too low"
	tooHigh = "too high"
)

// Mistake returns what is wrong with a vote, or "" if it is right.
func (r *Result) Mistake(vote string) string {
	switch {
	case r.Predict.Number == nil && r.Predict.Answer.Is(r.ID, r.keys[vote]):
		return ""
	case r.Predict.Number == nil:
		return vote
	case Value(vote) < r.Near.Low:
		return tooLow
	case Value(vote) > r.Near.High:
		return tooHigh
	}
	return ""
}

// Verdict returns a few words about a vote.
func (r *Result) Verdict(vote string) string {
	switch mistake := r.Mistake(vote); {
	case r.Predict.Number != nil:
		return cmp.Or(mistake, "close enough")
	case mistake == "":
		return "right"
	}
	return "wrong"
}

// Reply returns the author's sentence about a mistake, or "" if there is none.
func (r *Result) Reply(mistake string) string {
	sentences, _ := r.Misconceptions.Sentences(r.ID) // they were checked when the lab was read
	ofNumbers := map[string]string{tooLow: format.TooLow, tooHigh: format.TooHigh}
	return SpokenReply(sentences[cmp.Or(r.keys[mistake], ofNumbers[mistake])])
}

// PossibleMistakes returns the letters of the wrong choices, or the two ways of missing a number.
func (r *Result) PossibleMistakes() (all []string) {
	if r.Predict.Number != nil {
		return []string{tooLow, tooHigh}
	}

	for _, c := range r.Options {
		if r.Mistake(c.Key) != "" {
			all = append(all, c.Key)
		}
	}
	return all
}

// Mistakes counts the votes by their Mistake.
func (r *Result) Mistakes(votes Votes) Votes {
	counts := Votes{}
	for vote, count := range votes {
		counts[r.Mistake(vote)] += count
	}
	return counts
}

// Commonest returns the most frequent mistake of the last round that has one, or all that are equally frequent.
func (r *Result) Commonest(rounds Rounds) []string {
	for _, votes := range slices.Backward(rounds[:]) {
		counts := r.Mistakes(votes)
		delete(counts, "")
		if len(counts) > 0 {
			most := slices.Max(slices.Collect(maps.Values(counts)))
			return slices.DeleteFunc(r.PossibleMistakes(), func(mistake string) bool { return counts[mistake] < most })
		}
	}
	return nil
}

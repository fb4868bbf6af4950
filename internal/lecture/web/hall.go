// Package web serves the two pages of a lecture: the one on which phones vote, and the projector's. Neither has a route
// that controls the lecture.
package web

import (
	"crypto/rand"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"golang.org/x/time/rate"

	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// Topic is what the phones show.
type Topic struct {
	Title    string
	Question *poll.Question // nil between questions
	Round    int            // an index of poll.RoundNames
	Open     bool
	Result   *poll.Result // nil until the room may know it
	Over     bool         // the lecturer has ended the lecture
}

// FarewellTime is how long it takes until every open page has asked for the last Topic.
const FarewellTime = 2 * time.Second

// Hall has the voters of a lecture and their votes. It is safe for concurrent use.
type Hall struct {
	id  string // tells this lecture from an earlier one at the same address
	now func() time.Time

	mu        sync.Mutex
	topic     Topic
	version   string // of the topic; a counter would repeat itself in a resumed lecture
	received  int
	common    view              // the part of the page that is the same for everybody
	voters    map[string]*voter // by their cookies
	addresses map[string]*rate.Limiter
}

// voter is a browser. Nothing connects it with an address or a person.
type voter struct {
	requests *rate.Limiter
	seen     time.Time
	votes    map[string]ballot // by the name of the question
	last     request           // the last vote that was counted
}

// ballot has a voter's votes on a question, by round.
type ballot [len(poll.RoundNames)]string

// request is a vote as a phone sends it.
type request struct{ poll, text string }

// New returns an empty hall.
func New(now func() time.Time) *Hall {
	return &Hall{id: rand.Text(), now: now, voters: map[string]*voter{}, addresses: map[string]*rate.Limiter{}}
}

// Show changes what the phones show. A vote that arrives later counts only if its round is open in this topic.
func (h *Hall) Show(t Topic) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if t == h.topic {
		return
	}
	h.version = rand.Text()
	h.topic, h.common = t, view{Title: t.Title, Over: t.Over}
	q, v := t.Question, &h.common
	if q == nil {
		return
	}
	v.Poll, v.Round, v.Open = fmt.Sprint(h.id, "/", q.Name, "/", t.Round), poll.RoundNames[t.Round], t.Open
	v.Text = markup(q.Text)
	if q.Predict.Number != nil {
		v.Form = exercise.Form(q.Exercise)
	}
	for _, c := range q.Options {
		v.Choices = append(v.Choices, choice{c.Key, markup(c.Text)})
	}
	if r := t.Result; r != nil {
		explanation, _ := q.Explanation.Open(q.ID) // it was checked when the lab was read
		v.Result = result{Source: r.Source, Answer: q.Spell(r.Answer),
			Explanation: markup(poll.SpokenText(explanation))}
	}
}

// Votes returns the predictions on a question.
func (h *Hall) Votes(q *poll.Question) poll.Rounds {
	return poll.Rounds{h.VotesIn(q, 0), h.VotesIn(q, 1)}
}

// VotesIn returns the votes of one round.
func (h *Hall) VotesIn(q *poll.Question, round int) poll.Votes {
	h.mu.Lock()
	defer h.mu.Unlock()

	votes := poll.Votes{}
	for _, v := range h.voters {
		if vote := v.on(q)[round]; vote != "" {
			votes[vote]++
		}
	}
	return votes
}

// Present returns the number of phones that have the page open.
func (h *Hall) Present() (n int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	recently := h.now().Add(-10 * time.Second)
	for _, v := range h.voters {
		if v.seen.After(recently) {
			n++
		}
	}
	return n
}

// view is all that a phone gets. Text, Reply and Explanation are HTML.
type view struct {
	Revision string   `json:"revision"`
	Title    string   `json:"title"`
	Poll     string   `json:"poll,omitempty"` // identifies the question and its round
	Round    string   `json:"round,omitempty"`
	Open     bool     `json:"open"`
	Over     bool     `json:"over,omitempty"`
	Text     string   `json:"text,omitempty"`
	Form     string   `json:"form,omitempty"`
	Choices  []choice `json:"choices,omitempty"`
	Vote     string   `json:"vote,omitempty"`
	Earlier  string   `json:"earlier,omitempty"` // the first vote, during the second
	Result   result   `json:"result,omitzero"`
}

type choice struct {
	Letter string `json:"letter"`
	Text   string `json:"text"`
}

type result struct {
	Source      poll.Source `json:"source"`
	Answer      string      `json:"answer"`
	Verdicts    []verdict   `json:"verdicts,omitempty"`
	Reply       string      `json:"reply,omitempty"` // to the voter's last vote
	Explanation string      `json:"explanation"`
}

type verdict struct {
	Right    bool   `json:"right"`
	Sentence string `json:"sentence"`
}

// revision changes whenever a voter's view does.
func (h *Hall) revision(v *voter) string {
	return fmt.Sprint(h.version, "/", v.on(h.topic.Question)[h.topic.Round])
}

func (h *Hall) viewOf(v *voter) view {
	shown, q, r := h.common, h.topic.Question, h.topic.Result
	shown.Revision = h.revision(v)
	for round, vote := range v.on(q) {
		switch {
		case vote == "":
			continue
		case round == h.topic.Round:
			shown.Vote = q.Spell(vote)
		case round == 0:
			shown.Earlier = q.Spell(vote)
		}
		if r != nil {
			sentence := fmt.Sprintf("Your %s, %s, was %s.", poll.RoundNames[round], q.Spell(vote), r.Verdict(vote))
			shown.Result.Verdicts = append(shown.Result.Verdicts, verdict{r.Mistake(vote) == "", sentence})
			shown.Result.Reply = markup(r.Reply(r.Mistake(vote)))
		}
	}
	return shown
}

var converter = sync.OnceValue(func() goldmark.Markdown {
	return goldmark.New(goldmark.WithExtensions(extension.Table))
})

// markup turns a lab's Markdown into HTML. It leaves out the HTML in it, and links that run scripts.
func markup(text string) string {
	var html strings.Builder
	_ = converter().Convert([]byte(text), &html) // a Builder does not fail
	return html.String()
}

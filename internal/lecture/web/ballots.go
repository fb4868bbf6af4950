package web

import (
	"maps"

	"golang.org/x/time/rate"

	"github.com/ddsctl/ddsctl/internal/lecture/poll"
)

// Ballots are the votes of a hall, in a form that can be stored.
type Ballots struct {
	Hall string `json:"hall"`
	// Votes has the votes of all rounds, by the voter's cookie and the question's name.
	Votes map[string]map[string]ballot `json:"votes"`
}

// Ballots returns a copy of all votes.
func (h *Hall) Ballots() Ballots {
	h.mu.Lock()
	defer h.mu.Unlock()

	b := Ballots{Hall: h.id, Votes: map[string]map[string]ballot{}}
	for cookie, v := range h.voters {
		if len(v.votes) > 0 {
			b.Votes[cookie] = maps.Clone(v.votes)
		}
	}
	return b
}

// Restore continues an earlier hall. Its voters keep their votes, and one that was on its way still counts.
func (h *Hall) Restore(b Ballots) {
	h.mu.Lock()
	defer h.mu.Unlock()

	h.id = b.Hall
	for cookie, votes := range b.Votes {
		maps.Copy(h.join(cookie).votes, votes)
	}
}

// Received returns how many votes have arrived, including those that have replaced another.
func (h *Hall) Received() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.received
}

// Cast counts the vote of someone at the terminal on the open question.
func (h *Hall) Cast(text string) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.cast(h.join("terminal"), text)
}

// join returns the voter with a cookie, who may be new.
func (h *Hall) join(cookie string) *voter {
	if h.voters[cookie] == nil {
		h.voters[cookie] = &voter{
			requests: rate.NewLimiter(requestsPerSecond, requestsAtOnce), votes: map[string]ballot{},
		}
	}
	return h.voters[cookie]
}

func (h *Hall) cast(v *voter, text string) error {
	q := h.topic.Question
	vote, err := q.Read(text)
	if err != nil {
		return err
	}

	votes := v.on(q)
	votes[h.topic.Round] = vote
	v.votes[q.Name] = votes
	h.received++
	return nil
}

// on returns a voter's votes on a question, which may be nil.
func (v *voter) on(q *poll.Question) (votes ballot) {
	if q == nil {
		return votes
	}
	return v.votes[q.Name]
}

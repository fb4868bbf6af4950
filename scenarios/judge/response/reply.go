// Package response describes what one user gets, and compares it with what users get from the healthy system. The body
// of a response stays in the traffic client: a Reply has only its size, its numbers and hashes of its words, unless a
// Probe asks for its text.
package response

import (
	"bytes"
	"context"
	"hash/fnv"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// The limits of a Reply.
const (
	maxPhrases = 256
	maxNumbers = 32
	// minEcho is the length from which a value in a response is unlikely to be there by chance.
	minEcho = 3
)

// Reply is what a user has got. For a user with several steps, it describes the last response.
type Reply struct {
	// Failure is why the workload counts the action as failed, or "".
	Failure  string  `json:"failure,omitempty"`
	TimedOut bool    `json:"timed_out,omitempty"`
	Seconds  float64 `json:"seconds"`
	// User is the Probe.User with which the last request is sent again. It is 0 if that is impossible.
	User uint64 `json:"user,omitempty"`

	// Status is that of HTTP. It is 0, like the other fields, without such a response.
	Status int    `json:"status,omitempty"`
	Type   string `json:"type,omitempty"` // without parameters
	Size   int    `json:"size,omitempty"`
	// Location is the target of a redirect, without its query.
	Location string `json:"location,omitempty"`
	// Phrases are the lowest hashes of the body's pairs of neighbouring words, in ascending order.
	Phrases []uint32 `json:"phrases,omitempty"`
	// Wording is like Phrases, but all words with a digit count as the same, so that times, amounts and IDs do not
	// change it. It includes the Location.
	Wording []uint32 `json:"wording,omitempty"`
	// Numbers are the first ones in the body.
	Numbers []float64 `json:"numbers,omitempty"`
	// Echoes is how often the body has one of the values that only this user has sent.
	Echoes int `json:"echoes,omitempty"`
	// Text is the beginning of the body, without the workload's secrets. It is "" unless the Probe has asked for it.
	Text string `json:"text,omitempty"`
}

// Failed reports whether the action has failed.
func (r Reply) Failed() bool { return r.Failure != "" }

// Refuses reports whether the server has told the user that they may not see the page.
func (r Reply) Refuses() bool {
	return r.Status == http.StatusUnauthorized || r.Status == http.StatusForbidden
}

// Of describes an HTTP response. header has a line for each header, and own are the values of the user's request.
func Of(status int, header, body []byte, own ...[]byte) Reply {
	r := Reply{Status: status, Size: len(body)}
	for line := range strings.Lines(string(header)) {
		name, value, _ := strings.Cut(line, ":")
		switch strings.ToLower(name) {
		case "content-type":
			value, _, _ = strings.Cut(value, ";")
			r.Type = strings.ToLower(strings.TrimSpace(value))
		case "location":
			value, _, _ = strings.Cut(value, "?")
			r.Location = strings.TrimSpace(value)
		}
	}
	for _, value := range own {
		if len(value) >= minEcho {
			r.Echoes += bytes.Count(body, value)
		}
	}
	words := wordsOf(string(body))
	for _, word := range words {
		if number, ok := numberOf(word); ok && len(r.Numbers) < maxNumbers {
			r.Numbers = append(r.Numbers, number)
		}
	}
	r.Phrases = phrasesOf(words)
	words = append(words, wordsOf(r.Location)...)
	for i, word := range words {
		if strings.ContainsFunc(word, unicode.IsDigit) {
			words[i] = "0"
		}
	}
	r.Wording = phrasesOf(words)
	return r
}

func wordsOf(text string) (words []string) {
	for word := range strings.FieldsFuncSeq(text, separates) {
		if word = strings.Trim(word, joints[1:]); word != "" {
			words = append(words, word)
		}
	}
	return words
}

// phrasesOf returns the lowest hashes of the pairs of neighbouring words.
func phrasesOf(words []string) (phrases []uint32) {
	previous := ""
	for _, word := range words {
		hash := fnv.New32a()
		_, _ = hash.Write([]byte(previous + " " + word)) // cannot fail
		phrases = append(phrases, hash.Sum32())
		previous = word
	}
	slices.Sort(phrases)
	phrases = slices.Compact(phrases)
	return slices.Clone(phrases[:min(len(phrases), maxPhrases)])
}

// joints keep a time or an ID in one word, so that no part of it seems to be constant. Only a sign can begin a word.
const joints = "-.:_"

func separates(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(joints, r)
}

func numberOf(word string) (float64, bool) {
	number, err := strconv.ParseFloat(word, 64)
	return number, err == nil && !strings.ContainsFunc(word, unicode.IsLetter) // not NaN, Inf or a part of an ID
}

// Probe goes along with the action of one user, like the trace of net/http/httptrace, and brings its Reply back.
type Probe struct {
	// Timeout is how long the user waits for each response, if that is longer than the workload's timeout.
	Timeout time.Duration
	// Prepare ends the action after the steps that only prepare. The next action with the same User goes on there.
	Prepare bool
	User    uint64
	// TextSize is how many bytes of the body the Reply's Text may have.
	TextSize int
	// Reply is nil until the action has ended, and if the traffic client is too old to describe it.
	Reply *Reply
}

type probeKey struct{}

// WithProbe returns a context for SendNext.
func WithProbe(ctx context.Context, p *Probe) context.Context {
	return context.WithValue(ctx, probeKey{}, p)
}

// ProbeOf returns the Probe of a context, or nil.
func ProbeOf(ctx context.Context) *Probe {
	p, _ := ctx.Value(probeKey{}).(*Probe)
	return p
}

package response

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// Outcome is what a user has got, compared with the healthy system. The outcomes are ordered from best to worst, and a
// reply has the worst one that applies.
//
//	outcome      healthy               got
//	OK           {"ok":true,"id":7}    {"ok":true,"id":8}, or a list that has grown
//	MinorChange  {"stock":12}          {"stock":0}, or a few other words in a long page
//	WrongText    {"ok":true}           {"ok":false}
//	Partial      a page of 14 kB       9 kB of it, or other content of the same size
//	WrongStatus  200                   302
//	WrongUser    the user's own name   the same page without that name
//	Empty        a page of 14 kB       200 with 27 bytes, or with another media type
//	Error        200                   503, or no response
//	Denied       200                   401, 403, 404 or 410
type Outcome int

// The outcomes.
const (
	OK Outcome = iota
	MinorChange
	WrongText
	Partial
	WrongStatus
	WrongUser
	Empty
	Error
	Denied
)

// Latency is how long a user has waited, compared with the healthy system.
type Latency int

// The latencies.
const (
	OnTime  Latency = iota
	Late            // longer than the spread of the healthy times explains
	Stalled         // longer than a busy machine explains
)

// Difference is how a Reply differs from the usual ones.
type Difference struct {
	Outcome Outcome
	Latency Latency

	words string
}

// Failed reports whether the user's request has failed.
func (d Difference) Failed() bool { return d.Outcome >= Error }

// Degraded reports whether the user has got less than usual.
func (d Difference) Degraded() bool { return d.Outcome >= Partial }

// Changed reports whether the user has got less than usual, or has been told something else.
func (d Difference) Changed() bool { return d.Outcome >= WrongText }

// Misleads reports whether the response hides that the server has failed.
func (d Difference) Misleads() bool { return d.Outcome == Empty || d.Outcome == Denied }

// Resembles reports whether the response is a success like the usual ones, however late.
func (d Difference) Resembles() bool { return !d.Failed() && d.words == "" }

// Words describes how a successful response differs, such as "27 B instead of 14 kB", or returns "".
func (d Difference) Words() string { return d.words }

// Compare returns how a reply differs from the usual ones.
func (u Usual) Compare(r Reply) Difference {
	d := Difference{Outcome: u.outcomeOf(r)}
	if len(u.samples) == 0 {
		return d
	}
	d.Latency = u.latencyOf(r)
	if d.Failed() {
		return d
	}
	d.words = u.describe(r, d.Outcome)
	if d.words != "" && slices.ContainsFunc(u.rare, func(rare Reply) bool { return u.takesFor(r, rare) }) {
		return Difference{Latency: d.Latency}
	}
	return d
}

func (u Usual) outcomeOf(r Reply) Outcome {
	switch {
	case r.Failed() && u.isDenied(r):
		return Denied
	case r.Failed():
		return Error
	case len(u.samples) == 0:
		return OK
	case u.isEmpty(r):
		return Empty
	case !u.hasStatus(r):
		return WrongStatus
	}
	smaller, larger := u.compareSize(r)
	switch lost := u.lostPhrases(r); {
	case smaller, !u.hasType(r), lost > phrasesPerWord: // one value may be the time of a cached copy
		return Partial
	case lost == 0 && !larger && u.lacksEchoes(r):
		return WrongUser
	}
	return u.compareText(r)
}

// compareText looks for words and numbers that never change in the healthy system.
func (u Usual) compareText(r Reply) Outcome {
	if len(u.samples) < minSamples || u.Accumulates() {
		return OK
	}
	switch many, some := u.hasOtherWords(r); {
	case many:
		return WrongText
	case some, u.hasOtherNumber(r):
		return MinorChange
	}
	return OK
}

func (u Usual) latencyOf(r Reply) Latency {
	times := u.sorted(func(r Reply) float64 { return r.Seconds })
	switch fastest, slowest := times[0], times[len(times)-1]; {
	case r.Seconds > stallFactor*slowest+2*lateSlack:
		return Stalled
	case r.Seconds > slowest+(slowest-fastest)+lateSlack:
		return Late
	}
	return OnTime
}

func (u Usual) hasStatus(r Reply) bool {
	return slices.ContainsFunc(u.samples, func(s Reply) bool { return s.Status == r.Status })
}

func (u Usual) hasType(r Reply) bool {
	return slices.ContainsFunc(u.samples, func(s Reply) bool { return s.Type == r.Type })
}

func (u Usual) isDenied(r Reply) bool {
	denies := r.Refuses() || r.Status == http.StatusNotFound || r.Status == http.StatusGone
	return denies && len(u.samples) > 0 && !u.hasStatus(r)
}

// isEmpty reports whether a response claims the usual success, but has lost most of its body, or is of another type.
func (u Usual) isEmpty(r Reply) bool {
	low, _ := u.sizeRange()
	smaller, _ := u.compareSize(r)
	claimsSuccess := u.hasStatus(r) || r.Status == http.StatusNoContent
	otherType := r.Type != "" && !u.hasType(r)
	tiny := smaller && float64(r.Size) < low*emptyShare
	return claimsSuccess && (otherType || tiny)
}

func (u Usual) sizes() (smallest, largest float64) {
	sizes := u.sorted(func(r Reply) float64 { return float64(r.Size) })
	return sizes[0], sizes[len(sizes)-1]
}

// sizeRange returns the healthy sizes. A few samples do not show their whole range, so it is widened by their ratio.
func (u Usual) sizeRange() (low, high float64) {
	smallest, largest := u.sizes()
	ratio := max(largest, 1) / max(smallest, 1)
	return smallest / ratio, largest * ratio
}

func (u Usual) compareSize(r Reply) (smaller, larger bool) {
	low, high := u.sizeRange()
	return outside(float64(r.Size), low, high)
}

// lostPhrases returns how many of the constant phrases a reply lacks, or 0 if their share is small.
func (u Usual) lostPhrases(r Reply) int {
	if share, missing := r.lacks(u.constantPhrases()); share > lostShare {
		return missing
	}
	return 0
}

// Truncated reports whether a success is shorter than the healthy ones by more than their spread.
func (u Usual) Truncated(r Reply) bool {
	isRare := slices.ContainsFunc(u.rare, func(rare Reply) bool { return u.takesFor(r, rare) })
	if r.Failed() || len(u.samples) == 0 || isRare {
		return false
	}
	smaller, _ := u.compareSize(r)
	smallest, largest := u.sizes()
	return smaller || float64(r.Size) < smallest-(largest-smallest)-sizeSlack
}

// FailsOpen reports whether a user is served, although all healthy ones were refused.
func (u Usual) FailsOpen(r Reply) bool {
	served := r.Status >= http.StatusOK && r.Status < http.StatusMultipleChoices
	return served && len(u.samples) > 0 && !slices.ContainsFunc(u.samples, func(s Reply) bool { return !s.Refuses() })
}

func (u Usual) describe(r Reply, outcome Outcome) string {
	var parts []string
	usual := u.samples[len(u.samples)-1]
	switch {
	case !u.hasStatus(r):
		parts = append(parts, fmt.Sprint("not ", usual.Status))
	case !u.hasType(r):
		parts = append(parts, cmp.Or(r.Type, "no type")+" instead of "+cmp.Or(usual.Type, "none"))
	}
	switch smaller, larger := u.compareSize(r); {
	case smaller, larger:
		parts = append(parts, numfmt.Bytes(float64(r.Size))+" instead of "+numfmt.Bytes(float64(usual.Size)))
	case outcome == WrongUser:
		parts = append(parts, "another user's data")
	case parts == nil && (outcome == WrongText || u.lostPhrases(r) > 0):
		parts = append(parts, "other content")
	}
	return strings.Join(parts, ", ")
}

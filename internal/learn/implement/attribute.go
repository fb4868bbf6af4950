package implement

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// comparedCalls is how many calls with the same operation show which requests cause it.
const comparedCalls = 50

// origin is what is known about the request for which the program has made a call.
type origin int

const (
	own     origin = iota // a culprit, or no request at all
	unsure                // a culprit or another request
	foreign               // another request
)

// scene attributes the program's calls to requests. Nothing on the wire links them, so it uses their times, their
// operations, and the words in their paths and keys.
type scene struct {
	culprits  []culprit
	exchanges []telemetry.Exchange
	requests  []telemetry.Exchange // to the program
}

func sceneOf(culprits []culprit, program []string, exchanges []telemetry.Exchange) scene {
	s := scene{culprits: culprits, exchanges: exchanges}
	for _, e := range exchanges {
		if slices.Contains(program, e.To) {
			s.requests = append(s.requests, e)
		}
	}
	return s
}

// originOf attributes a call to one of some culprits, or to another request.
func (s scene) originOf(e telemetry.Exchange, asking []culprit) origin {
	if slices.ContainsFunc(asking, func(c culprit) bool { return c.isNamedIn(e) }) {
		return own
	}
	rivals, mine := s.causesOf(e), false
	for _, c := range s.culprits {
		if i := slices.IndexFunc(rivals, c.mayBe); i >= 0 && c.isOpenFor(e) {
			rivals, mine = slices.Delete(rivals, i, i+1), true
		}
	}
	var ownWords []string
	for _, c := range asking {
		ownWords = slices.Concat(ownWords, pathWords(c.Request), pathWords(c.route))
	}
	result := unsure
	for _, word := range pathWords(e.Target) {
		has := func(r telemetry.Exchange) bool { return slices.Contains(pathWords(r.Target), word) }
		switch isOwn := slices.Contains(ownWords, word); {
		case !isOwn && slices.ContainsFunc(s.requests, has):
			return foreign
		case isOwn && !slices.ContainsFunc(rivals, has):
			result = own
		}
	}
	switch {
	case len(rivals) == 0:
		return own
	case !mine && result != own:
		return foreign
	}
	return result
}

// causesOf returns the requests that can have caused a call. They are open at its time. If calls like it are only
// made during requests with some operations, they also have one of these.
func (s scene) causesOf(e telemetry.Exchange) []telemetry.Exchange {
	all := s.openAt(e)
	likely, compared := slices.Clone(all), 0
	for _, other := range slices.Backward(s.exchanges) {
		if other.From != e.From || other.To != e.To || other.Operation != e.Operation {
			continue
		}
		open := s.openAt(other)
		likely = slices.DeleteFunc(likely, func(r telemetry.Exchange) bool {
			return !slices.ContainsFunc(open, func(o telemetry.Exchange) bool { return o.Operation == r.Operation })
		})
		compared++
		if compared == comparedCalls || len(likely) == 0 {
			break
		}
	}
	if len(likely) == 0 {
		return all
	}
	return likely
}

// openAt returns the requests that the program was handling when it made a call.
func (s scene) openAt(e telemetry.Exchange) (open []telemetry.Exchange) {
	for _, r := range s.requests {
		if r.To == e.From && within(e.Time, r.Time, r.Duration) {
			open = append(open, r)
		}
	}
	return open
}

// isNamedIn reports whether the path or the key of a call contains a word that the culprit is about.
func (c culprit) isNamedIn(e telemetry.Exchange) bool {
	const shortest, border = 2, `[^\pL\pN-]`
	return slices.ContainsFunc(c.about, func(word string) bool {
		return len(word) >= shortest && strings.Contains(e.Target, word) &&
			regexp.MustCompile(`(^|`+border+`)`+regexp.QuoteMeta(word)+`($|`+border+`)`).MatchString(e.Target)
	})
}

// pathWords returns the segments of a path, and the names and the words of its query.
func pathWords(target string) []string {
	if plain, err := url.QueryUnescape(target); err == nil {
		target = plain
	}
	return strings.FieldsFunc(target, func(r rune) bool { return strings.ContainsRune("/?&= ", r) })
}

package reply

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
)

const (
	// maxSamples is how many replies are remembered, so that a page may grow or change over time.
	maxSamples = 32
	maxRare    = 8
	// minSamples is how many replies must agree on a word before its absence means anything.
	minSamples = 6
	// countedSamples is how many replies must show the same step of a number before it is taken for a counter.
	countedSamples = 4

	// sizeMargin and sizeSlack, in bytes, are added to the range of the healthy sizes.
	sizeMargin = 0.2
	sizeSlack  = 16
	// hollowShare is the share of the smallest healthy size below which a page has lost its substance, and not only
	// an optional part.
	hollowShare = 1.0 / 3
	// lostShare is the share of its constant words that a page may lose, as when its date changes.
	lostShare      = 0.1
	phrasesPerWord = 2

	// lateSlack is added to the range of the healthy times, in seconds.
	lateSlack = 1.0
	// stallFactor is more than a busy machine slows a page down.
	stallFactor = 5
)

// Usual is what users get from the healthy system. The zero value has no reply, and finds no difference.
type Usual struct {
	samples []Reply
	// rare are older replies that are unlike all samples, such as the page for a few of the visitors.
	rare []Reply
}

// With returns a Usual that also has these successful replies. It does not change u.
func (u Usual) With(replies ...Reply) Usual {
	all := slices.Concat(u.samples, replies)
	old := max(len(all)-maxSamples, 0)
	u.samples = all[old:]
	for _, r := range all[:old] {
		if !u.Compare(r).Resembles() {
			u.rare = slices.Concat(u.rare[max(len(u.rare)+1-maxRare, 0):], []Reply{r})
		}
	}
	return u
}

// Typical returns the median time of the healthy action.
func (u Usual) Typical() time.Duration {
	if len(u.samples) == 0 {
		return 0
	}
	times := u.sorted(func(r Reply) float64 { return r.Seconds })
	return time.Duration(times[len(times)/2] * float64(time.Second))
}

func (u Usual) sorted(value func(Reply) float64) []float64 {
	values := make([]float64, len(u.samples))
	for i, r := range u.samples {
		values[i] = value(r)
	}
	slices.Sort(values)
	return values
}

// Difference is how a Reply differs from the usual ones. A failed one is only compared by its time.
type Difference struct {
	Failed bool
	// Denied is true if the failure tells the user that the page does not exist, or that they may not see it.
	Denied bool
	// Admitted is true if the user is served, although all healthy ones were refused.
	Admitted bool
	// Status, Type, Smaller, Larger and Content are the properties that differ.
	Status, Type, Smaller, Larger, Content bool
	// Rewritten is true if the Content differs in more than one value, which may be the time of a cached copy.
	Rewritten bool
	// Reworded is true if words have come or gone that never change in the healthy system, as in "ok":false. In a long
	// page, that takes more than a few. Altered is true for any such word, and for such a number.
	Reworded, Altered bool
	// Shorter is true if the size is below the healthy ones by more than their spread, however little that is.
	Shorter bool
	// Hollow is true if the response claims the usual success, but has lost most of its body, or is of another type.
	Hollow bool
	// Foreign is true if the response looks as usual, but lacks values of this user that it usually has.
	Foreign bool
	// CountedTwice is true if a number that moves by the same step with each user has moved by two steps.
	CountedTwice bool
	// Late is true if it took longer than the spread of the healthy times explains, and Stalled if it took so long
	// that a busy machine does not explain it either.
	Late, Stalled bool

	words string
}

// Resembles reports whether the response is a success like the usual ones, however late.
func (d Difference) Resembles() bool { return !d.Failed && d.words == "" }

// Degraded reports whether the user has got less than usual. A page that has only grown is not degraded.
func (d Difference) Degraded() bool {
	return d.Failed || d.Status || d.Type || d.Smaller || d.Rewritten || d.Foreign
}

// Changed reports whether the user has got less than usual, or has been told something else.
func (d Difference) Changed() bool { return d.Degraded() || d.Reworded }

// Misleads reports whether the response hides that the server has failed.
func (d Difference) Misleads() bool { return d.Hollow || d.Denied }

// Words describes how a successful response differs, such as "27 B instead of 14 kB", or returns "".
func (d Difference) Words() string { return d.words }

// Compare returns how a reply differs from the usual ones.
func (u Usual) Compare(r Reply) Difference {
	d := Difference{Failed: r.Failed()}
	if len(u.samples) == 0 {
		return d
	}
	times := u.sorted(func(r Reply) float64 { return r.Seconds })
	fastest, slowest := times[0], times[len(times)-1]
	d.Late = r.Seconds > slowest+(slowest-fastest)+lateSlack
	d.Stalled = r.Seconds > stallFactor*slowest+2*lateSlack
	d.Status = !slices.ContainsFunc(u.samples, func(s Reply) bool { return s.Status == r.Status })
	served := func(r Reply) bool { return r.Status >= http.StatusOK && r.Status < http.StatusMultipleChoices }
	d.Admitted = served(r) && !slices.ContainsFunc(u.samples, func(s Reply) bool { return !s.Refuses() })
	if d.Failed {
		denials := []int{http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound, http.StatusGone}
		return Difference{
			Failed: true, Denied: d.Status && slices.Contains(denials, r.Status), Admitted: d.Admitted,
			Late: d.Late, Stalled: d.Stalled,
		}
	}
	d.Type = !slices.ContainsFunc(u.samples, func(s Reply) bool { return s.Type == r.Type })
	sizes := u.sorted(func(r Reply) float64 { return float64(r.Size) })
	smallest, largest, size := sizes[0], sizes[len(sizes)-1], float64(r.Size)
	// A few samples do not show the whole range of the sizes, so it is widened by their ratio.
	ratio := max(largest, 1) / max(smallest, 1)
	low := smallest / ratio
	d.Smaller, d.Larger = outside(size, low, largest*ratio)
	d.Shorter = d.Smaller || size < smallest-(largest-smallest)-sizeSlack
	claimsSuccess := !d.Status || r.Status == http.StatusNoContent
	d.Hollow = claimsSuccess && (d.Type && r.Type != "" || d.Smaller && size < low*hollowShare)
	constant := u.constantPhrases()
	share, missing := r.lacks(constant)
	d.Content = share > lostShare
	d.Rewritten = d.Content && missing > phrasesPerWord
	d.Foreign = !d.Degraded() && !d.Content && !d.Larger && u.lacksEchoes(r)
	d.CountedTwice = u.countedTwice(r)
	if len(u.samples) >= minSamples && !u.Accumulates() {
		d.Reworded, d.Altered = u.rewords(r)
		d.Altered = d.Altered || u.renumbers(r)
	}
	d.words = d.describe(r, u.samples[len(u.samples)-1])
	if !d.Resembles() && slices.ContainsFunc(u.rare, func(rare Reply) bool { return u.takesFor(r, rare, d) }) {
		return Difference{Late: d.Late, Stalled: d.Stalled}
	}
	return d
}

func (d Difference) describe(r, usual Reply) string {
	var parts []string
	switch {
	case d.Status:
		parts = append(parts, fmt.Sprint("not ", usual.Status))
	case d.Type:
		parts = append(parts, cmp.Or(r.Type, "no type")+" instead of "+cmp.Or(usual.Type, "none"))
	}
	switch {
	case d.Smaller || d.Larger:
		parts = append(parts, figure.Bytes(float64(r.Size))+" instead of "+figure.Bytes(float64(usual.Size)))
	case d.Foreign:
		parts = append(parts, "another user's data")
	case (d.Content || d.Reworded) && parts == nil:
		parts = append(parts, "other content")
	}
	return strings.Join(parts, ", ")
}

// outside reports on which side a size leaves a range with its margin.
func outside(size, low, high float64) (smaller, larger bool) {
	return size < low*(1-sizeMargin)-sizeSlack, size > high*(1+sizeMargin)+sizeSlack
}

// constantPhrases returns what all healthy replies have in common.
func (u Usual) constantPhrases() []uint32 {
	if len(u.samples) < minSamples || u.slides() {
		return nil
	}
	constant := slices.Clone(u.samples[0].Phrases)
	for _, s := range u.samples[1:] {
		constant = slices.DeleteFunc(constant, func(phrase uint32) bool { return !s.has(phrase) })
	}
	return constant
}

// slides reports whether the page keeps losing old content, like a list of the latest orders. What its samples have in
// common is then not constant.
func (u Usual) slides() bool {
	first, step := u.samples[0], 0.0
	for i, s := range u.samples[1:] {
		share, _ := s.lacks(u.samples[i].Phrases)
		step = max(step, share)
	}
	total, _ := u.samples[len(u.samples)-1].lacks(first.Phrases)
	return total > 1.5*step
}

func (r Reply) has(phrase uint32) bool {
	_, found := slices.BinarySearch(r.Phrases, phrase)
	return found
}

// lacks returns how many of some phrases a reply does not have. Those beyond its own sample do not count.
func (r Reply) lacks(phrases []uint32) (share float64, missing int) {
	known := 0
	for _, phrase := range phrases {
		if len(r.Phrases) == maxPhrases && phrase > r.Phrases[maxPhrases-1] {
			break
		}
		known++
		if !r.has(phrase) {
			missing++
		}
	}
	return float64(missing) / float64(max(known, 1)), missing
}

func (u Usual) lacksEchoes(r Reply) bool {
	usual := u.samples[0].Echoes
	varies := slices.ContainsFunc(u.samples, func(s Reply) bool { return s.Echoes != usual })
	return len(u.samples) >= minSamples && !varies && r.Echoes < usual
}

func (u Usual) countedTwice(r Reply) bool {
	if len(u.samples) < countedSamples {
		return false
	}
	latest := u.samples[len(u.samples)-countedSamples:]
	if slices.ContainsFunc(latest, func(s Reply) bool { return len(s.Numbers) != len(r.Numbers) }) {
		return false
	}
	for at, number := range r.Numbers {
		step, steady := latest[1].Numbers[at]-latest[0].Numbers[at], true
		for i, s := range latest[1:] {
			steady = steady && s.Numbers[at]-latest[i].Numbers[at] == step
		}
		if steady && step != 0 && number-latest[countedSamples-1].Numbers[at] == 2*step {
			return true
		}
	}
	return false
}

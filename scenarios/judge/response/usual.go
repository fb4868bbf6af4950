package response

import (
	"slices"
	"time"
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
	// emptyShare is the share of the smallest healthy size below which a page has lost its substance, and not only
	// an optional part.
	emptyShare = 1.0 / 3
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

// CountedTwice reports whether a number that moves by the same step with each user has moved by two steps.
func (u Usual) CountedTwice(r Reply) bool {
	if r.Failed() || len(u.samples) < countedSamples {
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

package sample

import (
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// minKnown is the share of its phrases that a real response has in common with the healthy ones.
const minKnown = 0.25

// A loss is no accident if it affects minLost responses of a sample, and one in lostOneIn.
const (
	minLost   = 3
	lostOneIn = 3
)

// Loss reports whether many responses of a sample give users less than the usual ones, and describes one of them. They
// are either invented, or lack a part. A familiar page of full length, such as a report with other figures, is neither.
func Loss(usual, sample []response.Reply) (example response.Difference, isInvented, isLess bool) {
	many := func(found []response.Difference) bool {
		return len(found) >= minLost && lostOneIn*len(found) >= len(sample)
	}
	if _, invented := Compare(usual, sample); many(invented) {
		return invented[0], true, true
	}

	shorter := slices.DeleteFunc(slices.Clone(sample), func(r response.Reply) bool {
		return slices.ContainsFunc(usual, func(u response.Reply) bool { return 10*r.Size >= 9*u.Size })
	})
	if partial, _ := Compare(usual, shorter); many(partial) {
		return partial[0], false, true
	}
	return example, false, false
}

// Compare describes the responses of a sample that give users less than the healthy ones. The invented ones among them
// have hardly anything in common with those, while the others lack only a part, such as that of an optional service.
func Compare(healthy, sample []response.Reply) (degraded, invented []response.Difference) {
	if len(healthy) < MinHealthy {
		return nil, nil
	}

	usual := response.Usual{}.With(healthy...)
	for _, r := range sample {
		d := usual.Compare(r)
		if !d.Degraded() {
			continue
		}

		degraded = append(degraded, d)
		if knownShare(healthy, r) < minKnown || isEmpty(healthy, r) {
			invented = append(invented, d)
		}
	}
	return degraded, invented
}

// isEmpty reports whether a response is less than half as long as any healthy one, and lacks most of the phrases that
// they all have. The few words of an empty list are familiar, so knownShare does not find it.
func isEmpty(healthy []response.Reply, r response.Reply) bool {
	common := slices.Clone(healthy[0].Phrases)
	for _, h := range healthy {
		if 2*r.Size >= h.Size {
			return false
		}
		common = slices.DeleteFunc(common, func(phrase uint32) bool { return !slices.Contains(h.Phrases, phrase) })
	}
	return len(common) > 0 && knownShare([]response.Reply{r}, response.Reply{Phrases: common}) < 0.5
}

// knownShare returns the share of the phrases of a response that a healthy one has, too.
func knownShare(healthy []response.Reply, r response.Reply) float64 {
	known := 0
	for _, phrase := range r.Phrases {
		if slices.ContainsFunc(healthy, func(h response.Reply) bool { return slices.Contains(h.Phrases, phrase) }) {
			known++
		}
	}
	return float64(known) / float64(max(len(r.Phrases), 1))
}

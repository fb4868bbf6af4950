package response

import (
	"math"
	"slices"
)

const (
	// briefWording is the number of phrases up to which each word of a response matters.
	briefWording = 100
	// maxDistance is the share of their phrases in which two replies of one kind may differ.
	maxDistance = 0.5
	// minChance is the probability from which the healthy replies may have missed a variant of the page by chance.
	minChance = 0.005
)

// Accumulates reports whether the page shows what earlier users have done: it keeps growing, or loses old entries. Such
// a page gets new words by itself, and begins again if its server forgets.
func (u Usual) Accumulates() bool {
	if len(u.samples) == 0 {
		return false
	}
	grown := u.samples[len(u.samples)-1].Size > u.samples[0].Size+sizeSlack
	return grown && slices.IsSortedFunc(u.samples, func(a, b Reply) int { return a.Size - b.Size }) || u.slides()
}

// hasOtherWords reports whether much of a reply's wording differs from what never changes, and whether any of it does.
func (u Usual) hasOtherWords(r Reply) (much, some bool) {
	known := uint32(math.MaxUint32) // a long page tells nothing about the hashes above this one
	for _, s := range append([]Reply{r}, u.samples...) {
		if len(s.Wording) == maxPhrases {
			known = min(known, s.Wording[maxPhrases-1])
		}
	}
	seen := map[uint32]int{}
	for _, s := range u.samples {
		for _, phrase := range s.Wording {
			if phrase <= known {
				seen[phrase]++
			}
		}
	}
	constant, changed, inventive := 0, 0, false
	for phrase, times := range seen {
		inventive = inventive || times == 1 // then the next healthy reply may also have words of its own
		if times < len(u.samples) {
			continue
		}
		constant++
		if _, kept := slices.BinarySearch(r.Wording, phrase); !kept {
			changed++
		}
	}
	for _, phrase := range r.Wording {
		if !inventive && phrase <= known && seen[phrase] == 0 {
			changed++
		}
	}
	tolerated := 0.0
	if len(seen) > briefWording {
		tolerated = lostShare * float64(constant)
	}
	return float64(changed) > tolerated, changed > 0
}

// hasOtherNumber reports whether a reply has another number in a place where all healthy ones have the same.
func (u Usual) hasOtherNumber(r Reply) bool {
	if slices.ContainsFunc(u.samples, func(s Reply) bool { return len(s.Numbers) != len(r.Numbers) }) {
		return false
	}
	for at, usual := range u.samples[0].Numbers {
		varies := slices.ContainsFunc(u.samples, func(s Reply) bool { return s.Numbers[at] != usual })
		if !varies && r.Numbers[at] != usual {
			return true
		}
	}
	return false
}

// TakesFor reports whether a reply is of the same kind as an unusual one, and not like the usual ones.
func (u Usual) TakesFor(r, unusual Reply) bool {
	return u.Compare(r).Changed() && u.takesFor(r, unusual)
}

// takesFor is like TakesFor for a reply with a difference.
func (u Usual) takesFor(r, unusual Reply) bool {
	smaller, larger := outside(float64(r.Size), float64(unusual.Size), float64(unusual.Size))
	belowUsual, aboveUsual := u.compareSize(r)
	near := distance(r, unusual)
	switch {
	case r.Status != unusual.Status, r.Type != unusual.Type, smaller, larger, near > maxDistance:
		return false
	case !u.hasStatus(r), !u.hasType(r), belowUsual, aboveUsual:
		return true
	}
	return !slices.ContainsFunc(u.samples, func(s Reply) bool { return distance(r, s) <= near })
}

// distance returns the larger share of its phrases that one reply has, and the other one lacks.
func distance(a, b Reply) float64 {
	lost, _ := a.lacks(b.Phrases)
	added, _ := b.lacks(a.Phrases)
	return max(lost, added)
}

// Varies examines replies that have come one after another. mixed is true if none has failed, and a changed one has
// followed a usual one. byChance is true if they are also so few that the healthy replies may just have missed them.
func (u Usual) Varies(later []Reply) (mixed, byChance bool) {
	usual, changed, chance := 0, 0, 1.0
	for _, r := range later {
		switch d := u.Compare(r); {
		case d.Failed(), d.Outcome == WrongUser:
			return false, false
		case d.Changed(): // Fisher's exact test: how likely is it that this one is among the later replies, too?
			chance *= float64(len(later)-changed) / float64(len(later)+len(u.samples)-changed)
			changed++
			mixed = mixed || usual > 0
		default:
			usual++
		}
	}
	return mixed, mixed && chance >= minChance
}

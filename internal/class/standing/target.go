package standing

import (
	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
)

// Longest returns the duration of a target's longest standing extension, or "" if it has none.
func Longest(given []class.Extension, t assign.Target) (longest string) {
	for _, e := range given {
		if t.WasGiven(e) && IsLonger(e.Standing, longest) {
			longest = e.Standing
		}
	}
	return longest
}

// IsLonger reports whether a duration such as 2d is longer than another one.
func IsLonger(duration, other string) bool {
	length, _ := Length(duration)
	otherLength, _ := Length(other)
	return length > otherLength
}

// ChangesFor returns the changes that give a target one standing extension, even if it has merged records.
func ChangesFor(t assign.Target, duration string) []class.Extension {
	if t.Group != "" {
		return []class.Extension{{Group: t.Group, Standing: duration}}
	}

	changes := []class.Extension{{Student: t.Records[0], Standing: duration}}
	for _, merged := range t.Records[1:] {
		changes = append(changes, class.Extension{Student: merged, Standing: Withdrawn})
	}
	return changes
}

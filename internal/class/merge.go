package class

import "time"

// Merge combines two states of the same exercise without losing progress. The order does not matter, and neither does
// merging a state twice. Which evidence counts depends on when the server received it, which a state does not contain:
// board.Board chooses the newest.
func Merge(a, b Exercise) Exercise {
	return Exercise{
		Attempts: max(a.Attempts, b.Attempts),
		Points:   max(a.Points, b.Points),
		Worth:    max(a.Worth, b.Worth),
		Hints:    max(a.Hints, b.Hints),
		Wrong:    larger(a.Wrong, b.Wrong),
		Revealed: earlier(a.Revealed, b.Revealed),
		Passed:   earlier(a.Passed, b.Passed),
		Evidence: max(a.Evidence, b.Evidence),
		Size:     max(a.Size, b.Size),
	}
}

func earlier(a, b *time.Time) *time.Time {
	if a == nil || (b != nil && b.Before(*a)) {
		return b
	}
	return a
}

func larger(a, b *int) *int {
	if a == nil || (b != nil && *b > *a) {
		return b
	}
	return a
}

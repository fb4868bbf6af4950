package barrier

import (
	"fmt"
	"slices"
	"time"
)

// Action is what happens to a waiting join.
type Action string

// The actions. A join without any part cannot be released, so it is abandoned instead.
const (
	Wait    Action = "wait"
	Release Action = "release"
	Fail    Action = "fail"
)

// Policy sets how long a join waits for its parts, and what happens then. It applies to all waiting joins.
type Policy struct {
	Late     Action // with Wait, there is no time limit
	Patience time.Duration
}

// Check returns an error if the policy is invalid.
func (p Policy) Check() error {
	if !slices.Contains([]Action{Wait, Release, Fail}, p.Late) {
		return fmt.Errorf("late: it must be wait, release or fail, not %q", p.Late)
	}
	if p.Late != Wait && p.Patience <= 0 {
		return fmt.Errorf("patience: set how long a join waits before the policy %q applies, for example 2s", p.Late)
	}
	return nil
}

// retryPause is how long after a failure FollowPolicy retries a part, in seconds.
const retryPause = 0.2

// FollowPolicy is the Decider of a barrier that has no program for that. It releases a join with its last part, retries
// every failed part, and applies the policy after the timeout.
func FollowPolicy(policy Policy, questions []Question) ([]Decision, error) {
	decisions := make([]Decision, len(questions))
	for i, q := range questions {
		d := &decisions[i]
		switch {
		case len(q.Missing) == 0:
			d.Action = Release
		case q.Seconds >= policy.Patience.Seconds():
			d.Action = policy.Late
		default:
			d.Action = Wait
		}

		for _, failure := range q.Failures {
			if failure.Seconds >= retryPause {
				d.Retry = append(d.Retry, failure.Part)
			}
		}
	}
	return decisions, nil
}

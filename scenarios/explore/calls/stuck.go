package calls

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

// This file gives up an action that a fault has left broken beyond repair. The sweep goes on with the working ones.

// giveUpUnlessRecovered ends the tries of an action if it does not work, and the sweep if no other action is left.
func (s *sweeper) giveUpUnlessRecovered(a Action, next aftermath) {
	if next.recovered {
		return
	}
	if next.trouble == "" {
		s.result.Stopped = next.err.Error()
		return
	}

	why := fmt.Sprintf("%s does not work again: %s", a.Name, next.trouble)
	if next.err != nil {
		why += " (" + next.err.Error() + ")"
	}
	for i, r := range s.result.Actions {
		if r.Action == a {
			s.result.Actions[i].Stuck = why
		}
	}
	for other, c := range s.controls {
		c.suspect = other != a
	}

	if !slices.ContainsFunc(s.result.Actions, func(r Recording) bool { return r.Error == "" && r.Stuck == "" }) {
		s.result.Stopped = why
	}
}

// givenUp returns why an action gets no further try, whatever the budget, or "".
func (s *sweeper) givenUp(a Action) string {
	if why := s.result.recordingOf(a).Stuck; why != "" {
		return why
	}
	return s.result.Stopped
}

// checkSuspect makes sure that an action does not share the damage of one that was given up, such as its lock.
// Otherwise, its next try would get the blame.
func (s *sweeper) checkSuspect(ctx context.Context, a Action) {
	c := s.controls[a]
	if !c.suspect || s.givenUp(a) != "" {
		return
	}

	c.suspect = false
	c.outdated = true // the services have been restarted
	s.refresh(ctx, a)
	next := s.awaitRecovery(ctx, a, recovery{within: s.options.Recovery})
	if ctx.Err() != nil {
		return
	}

	s.noteStrays(violationsOf(next.crashes))
	s.remeasure(ctx) // what the broken action has done to an invariant belongs to no later try
	s.giveUpUnlessRecovered(a, next)
}

// noteDown adds the actions that were given up to the result, unless they have recovered during the later tries.
func (s *sweeper) noteDown(ctx context.Context) {
	works := func(a Action) bool { return s.awaitRecovery(ctx, a, recovery{}).recovered }
	var down []string
	for _, r := range s.result.Actions {
		if r.Stuck == "" {
			continue
		}
		// As after any trouble, it takes two good rounds.
		if s.result.Stopped != "" || !works(r.Action) || !works(r.Action) {
			down = append(down, r.Stuck)
		}
	}
	s.result.Down = strings.Join(down, "; ")
}

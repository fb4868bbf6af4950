package calls

import (
	"cmp"
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// This file lets a user who has got an unusual success send the same request again. That reveals a failure which is
// cached under a key that no other user asks for.

// reload is what the user has got for that.
type reload struct {
	// stale is true if the response has stayed the same for longer than a recovery may take.
	stale bool
	err   error
}

// needsReload reports whether a failed call has changed the user's success, and a second request damages no data.
func (e evidence) needsReload() bool {
	if e.run.err != nil || !e.try.hasOneRequest() || len(e.run.replies) == 0 || !e.next.recovered {
		return false
	}

	d := e.difference()
	harmless := e.control.onlyReads() || (len(e.control.writeCalls()) == 0 && !e.checksData)
	return harmless && d.Changed() && !d.Failed() && e.wentWithout()
}

// reloadPage repeats the user's request until the response changes, or the broken call is made again.
func (s *sweeper) reloadPage(ctx context.Context, e *evidence, first plan) reload {
	unusual := e.run.replies[0]
	s.controls[e.try.Action].outdated = true // a counter in the page may move on
	deadline := e.run.stepsEnd.Add(s.options.Recovery)
	for latest := unusual; ; {
		r := s.play(ctx, e.planAgain(latest, first))
		e.next.crashes = append(e.next.crashes, r.crashes...)
		s.noteStrays(r.violations)
		if err := cmp.Or(r.err, r.restless); err != nil {
			return reload{err: err}
		}

		latest = r.replies[0]
		calledAgain := e.try.Call.countLike(r.calls) >= max(e.try.Call.countLike(e.control.calls), 1)
		if calledAgain || !e.control.usual.TakesFor(latest, unusual) {
			return reload{}
		}
		if r.start.After(deadline) {
			return reload{stale: true}
		}
		_ = s.seen.SleepUntil(ctx, s.seen.Now().Add(maxRoundPause)) // the next run notices an interruption
	}
}

func (e evidence) cacheFlaws(user Response) []flaw {
	if !e.reload.stale {
		return nil
	}

	const text = "the failure is cached: the user gets %s, and still does %s later"
	effect := fmt.Sprintf(text, user.gist(), numfmt.Duration(e.next.allowed))
	return []flaw{{violationOf(NotCached, user.gist()), effect}}
}

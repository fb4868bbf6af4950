package calls

import (
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// How long a user waits. All but the first are in addition to a multiple of the healthy action's time.
const (
	firstTimeout  = time.Minute
	usualTimeout  = 10 * time.Second
	outageTimeout = 2 * time.Second
	// requiredTimeout is above the 30 s that many clients wait for a call that they cannot do without.
	requiredTimeout = 31 * time.Second
	timeoutFactor   = 5
)

const (
	// controlUsers is how many users show the spread of the healthy responses, if controlLength is enough for them.
	// A page that is only read gets controlReaders, who also meet its rarer variants.
	controlUsers   = 10
	controlReaders = 40
	controlLength  = 2 * time.Second
	// outageLength is how long each half of an outage may last, in addition to the usual time of its users.
	outageLength = 5 * time.Second
)

// control is what an action does in the healthy system.
type control struct {
	usual response.Usual
	// calls include the user's own requests, whose number is requests.
	calls    []Call
	requests int
	// inRequest are the calls that are made while the user waits.
	inRequest []Call
	// preparation is how long a user takes for the steps that only prepare.
	preparation time.Duration
	// occasional are the other calls that healthy users have caused.
	occasional  []Call
	usualWrites []usualWrite
	// unevenWrites are among the calls, but healthy users do not cause them equally often.
	unevenWrites []Call
	// outdated is true if another action or a retry has changed data since the latest usual reply.
	outdated bool
	// suspect is true if another action was given up, and this one has not been seen to work since.
	suspect bool
	// writes is true if the user's own requests change data.
	writes bool
	// awaited is true if the user waits for all calls.
	awaited bool
	// workers are the services that only make their calls in the background.
	workers []string
}

// onlyReads reports whether the user's own requests are known to change no data.
func (c control) onlyReads() bool { return c.requests > 0 && !c.writes }

// timeout returns how long a user waits, if a fault or a flaw may take some time.
func (c control) timeout(extra time.Duration) time.Duration {
	return wholeSeconds(extra + timeoutFactor*c.usual.Typical())
}

// learnControl completes a recording, and learns the healthy action from its latest run and from some more users.
func (s *sweeper) learnControl(ctx context.Context, recording *Recording, first []Call, latest run) error {
	c := &control{
		usual: response.Usual{}.With(latest.replies...), calls: slices.Concat(recording.Requests, recording.Calls),
		requests: len(recording.Requests), preparation: latest.preparation,
		writes: slices.ContainsFunc(recording.Requests, func(c Call) bool { return c.writes }),
	}
	c.awaited, c.workers = backgroundWork(latest, recording.Calls, s.options.User)
	c.inRequest = latest.awaitedCalls(s.options.User)
	s.controls[recording.Action] = c
	s.outdateOthers(recording.Action)
	a, users := recording.Action, controlReaders
	if c.writes || a.preparing > 0 {
		users = controlUsers
	}
	var r run
	for range attempts { // on a busy machine, a late report can make a write look uneven
		r = s.play(ctx, plan{
			steps:    a.prepared(a.users(users, format.AwaitResponse, c.timeout(usualTimeout))),
			usersFor: controlLength, quiet: s.quietAfter(*c), requests: c.requests,
		})
		if err := s.requireHealth(ctx, recording, r); err != nil || recording.Error != "" {
			recording.Requests, recording.Calls = []Call{}, []Call{}
			return err
		}
		c.usual = c.usual.With(r.replies...)
		c.learnWrites(latest, r, s.options.User)
		if len(c.unevenWrites) == 0 {
			break
		}
	}

	for _, call := range slices.Concat(first, latest.calls, r.calls, s.firstCalls[a]) {
		if call.countLike(c.calls)+call.countLike(c.occasional) == 0 {
			c.occasional = append(c.occasional, call)
		}
	}
	for _, call := range c.unevenWrites {
		recording.Uneven = append(recording.Uneven, call.Words())
	}

	recording.Calls = append(recording.Calls, s.coldCalls(a)...)
	got := latest.replies[0]
	recording.User = describe(got, response.Difference{}, latest.exchanges, s.options.User)
	recording.User.Seconds = c.usual.Typical().Seconds()
	if got.Status/100 == 3 && !c.writes { // after a form, a redirect is the result
		recording.Redirect = got.Location
	}
	return nil
}

// outdateOthers notes that an action may change what the users of the others get.
func (s *sweeper) outdateOthers(a Action) {
	for other, c := range s.controls {
		c.outdated = other != a && (c.outdated || s.controls[a].writes)
	}
}

// refresh lets the control of an action catch up with what other actions have written, so that no try is blamed for it.
func (s *sweeper) refresh(ctx context.Context, a Action) {
	if c := s.controls[a]; c.outdated {
		r := s.playRound(ctx, a, *c)
		s.noteStrays(violationsOf(r.crashes))
		if !slices.ContainsFunc(r.replies, func(got response.Reply) bool { return c.usual.Compare(got).Degraded() }) {
			c.usual = c.usual.With(r.replies...)
		}
	}
	s.outdateOthers(a)
}

// backgroundWork reports whether the user of a run has waited for all of its usual calls. It also returns the services
// that make the other calls without being called themselves.
func backgroundWork(r run, usual []Call, user string) (awaited bool, workers []string) {
	var answered time.Time
	for _, e := range r.exchanges {
		if e.From == user {
			answered = end(e)
		}
	}
	if answered.IsZero() { // the user's requests cannot be read
		return false, nil
	}
	awaited = true
	for i, c := range r.calls {
		if !slices.ContainsFunc(usual, c.is) || !c.Poll && !end(r.exchanges[i]).After(answered) {
			continue
		}
		awaited = false
		called := slices.ContainsFunc(r.calls, func(other Call) bool { return other.To == c.From })
		if !called && !slices.Contains(workers, c.From) {
			workers = append(workers, c.From)
		}
	}
	return awaited, workers
}

// quietAfter returns how long no call must happen until a run of an action is over.
func (s *sweeper) quietAfter(c control) time.Duration {
	if c.awaited && len(s.invariants) == 0 && s.quiet == minQuiet {
		return briefQuiet
	}
	return s.quiet
}

// timingOf returns how long the steps of a try wait.
func (s *sweeper) timingOf(t Try, hit time.Duration) timing {
	extra := usualTimeout
	switch {
	case t.kind.lasting:
		extra = outageTimeout
	case t.kind.endless && s.knownAbout(t).fallback == nil:
		extra = requiredTimeout
	case t.kind.Meanwhile != nil:
		extra += s.options.Hold
	}
	c := s.controls[t.Action]
	return timing{
		hit: hit + c.usual.Typical().Truncate(time.Second), user: c.timeout(extra),
		crowd: t.kind.lasting && len(s.invariants) == 0 && s.knownAbout(t).gaveUpWithin(s.options.Hold),
	}
}

// knowledge is what other tries have shown about a call.
type knowledge struct {
	// fallback is the success that the user gets if the call fails, or nil.
	fallback *Response
	// held is what the user has got while the call's response was held, or nil.
	held *Response
	// abandoned is true if the caller has ended the call during that hold.
	abandoned bool
	// required is true if the user's request fails when the call gets an error.
	required bool
}

// gaveUpWithin reports whether the user got a response before a hold of the call was over.
func (k knowledge) gaveUpWithin(hold time.Duration) bool {
	return k.held != nil && k.held.Seconds < hold.Seconds()
}

func (s *sweeper) knownAbout(t Try) (k knowledge) {
	fallbacks, dropped := map[Call]*Response{}, map[Call]bool{}
	for _, o := range s.result.Outcomes {
		if o.Action != t.Action {
			continue
		}
		// The response without the call is the best that any try has shown.
		if known := fallbacks[o.Call]; o.evidence.fellBack() && (known == nil || known.Difference != "") {
			fallbacks[o.Call] = o.User
		}
		dropped[o.Call] = dropped[o.Call] || o.kind.drops() && o.User != nil
		if o.Call == t.Call && o.kind.Meanwhile != nil && o.kind.onResponse() {
			k.held = o.User
			k.abandoned = o.evidence.callFailed()
		}
		if o.Call == t.Call && o.Kind == wire.ActionError {
			k.required = o.User.Failed()
		}
	}
	k.fallback = fallbacks[t.Call]
	// The calls to a store share their connection, so none is optional if the user needs another one. Statements also
	// share their transaction, so each of them must have shown that it is not needed.
	for _, c := range s.controls[t.Action].calls {
		if c.toStore() && c.Link() == t.Call.Link() && fallbacks[c] == nil && (dropped[c] || c.isSQL()) {
			k.fallback = nil
		}
	}
	return k
}

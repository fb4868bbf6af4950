package score

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// How long a command waits for the class server: for a pass, and for tries, whose report the learner does not see.
const (
	passTimeout  = 3 * time.Second
	triesTimeout = time.Second
)

// Submit tells the learner's class, if there is one, what they have just done: passed exercises with their evidence,
// or else tries, hints and revealed answers. The calling command succeeds in any case.
func (s Sheet) Submit(ctx context.Context, con *console.Console, passed bool) {
	m, err := client.LoadMember(member.File())
	if err == nil && passed {
		defer member.WarnOfLeftOut(con, m, []string{s.lab})
	}
	switch {
	case errors.Is(err, client.ErrNoMember), err == nil && m.ByHand:
	case err != nil && passed:
		con.Say("not submitted: %v", err)
	case err == nil && m.ByFile():
		s.record(ctx, con, m, passed)
	case passed:
		s.submitPassed(ctx, con, m)
	case err == nil:
		s.submitTries(ctx, m)
	}
}

// record keeps what a learner without a server has just done for the file to hand in.
func (s Sheet) record(ctx context.Context, con *console.Console, m client.Member, passed bool) {
	before := s.standing()
	switch err := member.Record(ctx, con, m, []string{s.lab}); {
	case !passed: // the next pass reports an error
	case err != nil:
		con.Say("not saved for %s: %v", m.Class, err)
	default:
		con.Say("saved for %s; `ddsctl class submit` writes the file to hand in", m.Class)
		s.sayReasons(con, before)
	}
}

// submitPassed leaves a submission on disk if the server does not accept it now.
func (s Sheet) submitPassed(ctx context.Context, con *console.Console, m client.Member) {
	q, err := member.OpenQueue(m)
	if err != nil {
		con.Say("not submitted: %v", err)
		return
	}
	before := s.standing()
	sent, failure := member.SubmitChanges(ctx, con, m, q, []string{s.lab}, passTimeout, 0)
	accepted := false
	for _, one := range sent {
		if one.Refused != nil {
			con.Say("%s rejected a submission: %v (kept in %s)", m.Class, one.Refused, one.File)
		} else {
			accepted = true
		}
	}
	if accepted {
		con.Say("submitted to %s", m.Class)
		s.sayReasons(con, before)
	}
	switch waiting, err := q.Len(); {
	case failure == nil, err == nil && waiting == 0 && errors.As(failure, new(member.UnreachedError)):
	case err != nil || waiting == 0:
		con.Say("not submitted: %v", failure)
	default:
		con.Say("could not submit to %s: %v", m.Class, failure)
		con.Say("%d %s on this disk; the next submission or `ddsctl class submit` sends them",
			waiting, plural.Form(waiting, "submission is waiting", "submissions are waiting"))
	}
}

// sayReasons explains the points of the exercises that the class has just got as passed, if it gives a reason.
func (s Sheet) sayReasons(con *console.Console, before *member.Standing) {
	now := s.standing()
	if before == nil || now == nil {
		return
	}
	for _, m := range now.Marks {
		isNew := m.Lab == s.lab && m.Passed != nil && before.Mark(m.Lab, m.Exercise).Passed == nil
		if isNew && m.Why != "" && m.Points < float64(m.Worth) {
			con.Say("%s has %s of %d points: %s", m.Exercise, console.Points(now.Points(m)), m.Worth, m.Why)
		}
	}
}

// submitTries lets the instructor see who is stuck, and on which code. It prints nothing. If the server does not
// respond at once, the next submission contains the tries.
func (s Sheet) submitTries(ctx context.Context, m client.Member) {
	done, err := s.Load()
	if err != nil {
		return
	}
	worth := member.Worths(ctx)
	maps.DeleteFunc(done.Exercises, func(_ string, e *progress.Exercise) bool { return e == nil || e.Passed != nil })
	tries, err := outbox.Submissions(outbox.Lab{
		Done:     done,
		Worth:    func(id string) int { return worth(s.lab, id) },
		Evidence: func(id string) ([]byte, error) { return s.store.Evidence(s.lab, id) },
	}, outbox.Remembered{}, time.Now())
	all := slices.Concat(tries.Submissions, member.LastAttempts(m, []string{s.lab}))
	if err != nil || len(all) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, triesTimeout)
	defer cancel()
	_, c, _, err := m.Reach(ctx, "") // at the address that the class has now; the next submission saves it
	if err != nil {
		return
	}
	defer c.Close()
	for _, one := range all {
		_, _ = c.Submit(ctx, m.ID, one)
	}
	_, _ = member.FetchStanding(ctx, m, c) // for new comments; otherwise the next contact gets them
}

package experiment

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// timeLimit is the time in which the rounds of an experiment must end. It includes everything before them, except for
// building images. The first rounds.Min rounds are played in any case. Sides that take turns get three times that.
const timeLimit = 8 * time.Minute

const busyProblem = "Could not tell: " + hostload.Mark + ", so the figures would not be those of the project. " +
	"Stop other work, or use a larger machine."

// contender is one side. In each round, its methods from start to finish are called in their order, and finish also
// after a failure. tell gets a few words on what is going on.
type contender interface {
	name() string
	// start starts a new copy, and waits until it serves requests. If it does not, the round has a Problem. Its files
	// in the round's evidence begin with prefix.
	start(ctx context.Context, prefix string, tell func(string)) (rounds.Round, error)
	measureHealthy(ctx context.Context, tell func(string)) (rounds.Round, error)
	playFault(ctx context.Context, healthy rounds.Round, tell func(string)) (rounds.Round, error)
	// remove removes the copy before the round has ended, so that the other side can start.
	remove(ctx context.Context, tell func(string)) error
	// finish keeps the evidence of the round, and removes the copy if it is still there.
	finish(ctx context.Context, r rounds.Round, tell func(string)) error

	// messages returns what the side has to say since the last call.
	messages() string
	// building returns how long the first start has spent on images.
	building() time.Duration
}

// series plays rounds until there is a verdict. Each round has new copies of both sides, so that nothing that a start
// decides repeats in the next one. Both sides play each part of a round at the same time, so that whatever else the
// machine does affects them alike. The control comes first in each pair.
type series struct {
	rounds.Plan

	con      *console.Console
	evidence *evidence
	began    time.Time
	copies   [2]contender
	// inTurn is true if both sides need the same subnet. The control then plays each round before the other side.
	inTurn bool
	// headStart is how long it has taken, before play, to build the images and to start the first round's copies.
	headStart time.Duration

	sides     [2]rounds.Side
	disturbed int // the number of rounds that did not count
	verdict   rounds.Verdict
	followed  time.Duration // how long the latest round has waited for calls
}

func newSeries(p rounds.Plan, con *console.Console, kept *evidence, began time.Time, control, own contender) *series {
	return &series{
		Plan: p, con: con, evidence: kept, began: began, copies: [2]contender{control, own},
		sides: [2]rounds.Side{{Label: control.name()}, {Label: own.name()}},
	}
}

// play returns why there is no verdict, or "".
func (s *series) play(ctx context.Context) (problem string, err error) {
	s.con.Say("each round starts new copies of %s and the %s", s.sides[0].Label, s.sides[1].Label)

	var longest time.Duration
	for isFirst := true; !s.verdict.IsFinal; isFirst = false {
		if s.verdict.Rounds >= rounds.Min && s.timeLeft() < longest {
			s.con.Say("there is no time for another round within the limit of %v", s.limit())
			break
		}

		began, counted := time.Now(), s.verdict.Rounds
		s.followed = 0
		if problem, err := s.playRound(ctx); err != nil || problem != "" {
			return problem, err
		}

		took := time.Since(began)
		if isFirst {
			took += s.headStart - s.building()
		}
		if counted == 0 {
			took -= s.followed // later rounds do not wait for rare calls
		}
		if counted == 0 && s.verdict.Rounds == 1 {
			s.tellLength(took)
		}
		longest = max(longest, took)
	}
	return "", nil
}

func (s *series) building() time.Duration {
	if s.inTurn {
		return s.copies[0].building() + s.copies[1].building()
	}
	return max(s.copies[0].building(), s.copies[1].building())
}

func (s *series) limit() time.Duration {
	if s.inTurn {
		return 3 * timeLimit
	}
	return timeLimit
}

func (s *series) timeLeft() time.Duration { return s.limit() - time.Since(s.began) + s.building() }

// tellLength says how long the remaining rounds will take.
func (s *series) tellLength(round time.Duration) {
	round = max(round.Round(time.Second), time.Second)
	needed := rounds.Min - s.verdict.Rounds
	most := min(max(int(s.timeLeft()/round), needed), rounds.Max-s.verdict.Rounds)

	text := fmt.Sprintf("a round takes %v, so the verdict needs about %v more", round, time.Duration(needed)*round)
	if most > needed {
		text += fmt.Sprintf(", or up to %v if it is close", time.Duration(most)*round)
	}
	s.con.Say("%s", text)
}

// outcome is what a round has come to.
type outcome struct {
	both, healthy [2]rounds.Round
	// problem is why the round does not count, or "". isLasting is true if playing it again would hide that.
	problem   string
	isLasting bool
}

// playRound adds a round to both sides, unless something has disturbed one of them.
func (s *series) playRound(ctx context.Context) (problem string, err error) {
	number := s.verdict.Rounds + 1
	o, err := s.measure(ctx, number)
	finish := func(ctx context.Context, i int, tell func(string)) (rounds.Round, error) {
		return o.both[i], s.copies[i].finish(ctx, o.both[i], tell)
	}
	unfinished := s.onEach(ctx, number, bothSides, &o.both, finish)
	s.tellMessages()
	if ctx.Err() != nil {
		return "", context.Cause(ctx)
	}
	if err := joinFailures([2]error{err, unfinished}); err != nil {
		return "", err
	}

	s.tellOutcome(number, o)
	if o.isLasting {
		return o.problem, nil
	}
	if o.problem != "" {
		for i, r := range o.both {
			s.sides[i].SetAside = append(s.sides[i].SetAside, rounds.Round{Invariants: r.Invariants})
		}

		s.disturbed++
		if err := s.evidence.setAside(number, s.disturbed); err != nil || s.disturbed < hostload.Tries {
			return "", err
		}
		return o.problem, nil
	}

	for i, r := range o.both {
		r.Trial.Seen, r.Healthy.Trial.Seen = nil, nil // nothing reads them again, and they are large
		s.sides[i].Rounds = append(s.sides[i].Rounds, r)
	}
	s.verdict = s.Judge(s.sides[0], s.sides[1])
	return "", nil
}

// measure plays a round on both sides. It stops at the first part with a problem.
func (s *series) measure(ctx context.Context, number int) (o outcome, err error) {
	last := bothSides
	if s.inTurn {
		if err := s.playControl(ctx, number, &o); err != nil || o.problem != "" {
			return o, err
		}
		last = bothSides[1:]
	}
	if err := s.playSides(ctx, number, last, &o); err != nil || o.problem != "" {
		return o, err
	}

	o.both, err = s.followCalls(ctx, number, o.both)
	o.checkFaulty(s.sides)
	return o, err
}

// playControl plays the control's turn, and removes its copy.
func (s *series) playControl(ctx context.Context, number int, o *outcome) error {
	control := bothSides[:1]
	if err := s.playSides(ctx, number, control, o); err != nil || o.problem != "" {
		return err
	}

	leave := func(ctx context.Context, i int, tell func(string)) (rounds.Round, error) {
		tell("watching its calls")
		r := s.WatchAlone(ctx, o.both[i])
		return r, s.copies[i].remove(ctx, tell)
	}
	err := s.on(ctx, number, control, &o.both, leave)
	o.checkFaulty(s.sides)
	return err
}

// playSides starts some sides, and measures them without and with the fault.
func (s *series) playSides(ctx context.Context, number int, sides []int, o *outcome) error {
	on := func(play sidePlay) error { return s.on(ctx, number, sides, &o.both, play) }
	start := func(ctx context.Context, i int, tell func(string)) (rounds.Round, error) {
		return s.copies[i].start(ctx, s.evidence.prefix(number, i), tell)
	}

	err := s.onEach(ctx, number, sides, &o.both, start)
	s.tellMessages()
	o.checkHealthy(s.sides)
	if err != nil || o.problem != "" {
		return err
	}

	err = on(func(ctx context.Context, i int, tell func(string)) (_ rounds.Round, err error) {
		o.healthy[i], err = s.copies[i].measureHealthy(ctx, func(text string) { tell("without the fault, " + text) })
		return o.healthy[i], err
	})
	o.checkHealthy(s.sides)
	if o.problem == "" && rounds.Overloaded(o.healthy[0], o.healthy[1]) {
		o.problem = busyProblem
	}
	if err != nil || o.problem != "" {
		return err
	}

	err = on(func(ctx context.Context, i int, tell func(string)) (rounds.Round, error) {
		return s.copies[i].playFault(ctx, o.healthy[i], tell)
	})
	o.checkFaulty(s.sides)
	return err
}

// followCalls waits until both sides have made their calls again, and shows what it is waiting for.
func (s *series) followCalls(ctx context.Context, number int, both [2]rounds.Round) ([2]rounds.Round, error) {
	progress, title, began := s.con.Progress(), fmt.Sprintf("round %d, both sides", number), time.Now()
	defer progress.Close()
	defer progress.Drop(title)

	both, err := s.FollowCalls(ctx, s.sides, both, func(text string) {
		progress.Update(title, title, output.Working, text)
	})
	s.followed = time.Since(began)
	return both, err
}

// checkFaulty notes the problem of a side that has had the fault.
func (o *outcome) checkFaulty(sides [2]rounds.Side) {
	for i, r := range o.both {
		switch why := r.Problem(); {
		case why == hostload.Mark:
			o.problem = cmp.Or(o.problem, busyProblem)
		case why != "":
			o.problem = fmt.Sprintf("Could not tell: under the fault, %s has no result: %s.", sides[i].Label, why)
		}
	}
}

// checkHealthy notes the problem of a side that has had no fault yet. One start that does not work rules out a pass.
func (o *outcome) checkHealthy(sides [2]rounds.Side) {
	for i, r := range o.both {
		switch why := r.Problem(); {
		case why == hostload.Mark:
			o.problem = busyProblem
		case why != "":
			o.problem, o.isLasting = explainUnhealthy(sides[i].Label, r), true
			return
		}
	}
}

// sidePlay is what one side does in a part of a round.
type sidePlay func(ctx context.Context, side int, tell func(string)) (rounds.Round, error)

var bothSides = []int{0, 1}

// on plays a part of a round on some sides, puts their results into both, and shows a line for each. They play at once
// unless they take turns. An error of one side ends the other one, too.
func (s *series) on(ctx context.Context, number int, sides []int, both *[2]rounds.Round, play sidePlay) error {
	progress := s.con.Progress()
	defer progress.Close()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	var playing sync.WaitGroup
	for _, i := range sides {
		title := s.title(number, i)
		tell := func(text string) { progress.Update(title, title, output.Working, text) }
		tell("preparing")
		defer progress.Drop(title)

		playing.Go(func() {
			r, err := play(ctx, i, tell)
			if err != nil {
				cancel(err)
			}
			both[i] = r
			tell("waiting for the other side")
		})
		if s.inTurn {
			playing.Wait()
		}
	}
	playing.Wait()
	return context.Cause(ctx)
}

func (s *series) title(number, side int) string {
	if number == 0 {
		return "before the rounds, " + s.sides[side].Label
	}
	return fmt.Sprintf("round %d, %s", number, s.sides[side].Label)
}

func (s *series) tellMessages() {
	for _, c := range s.copies {
		if text := c.messages(); text != "" {
			s.con.Say("%s:\n%s", c.name(), text)
		}
	}
}

// tellOutcome prints a line for each side.
func (s *series) tellOutcome(number int, o outcome) {
	progress := s.con.Progress()
	defer progress.Close()

	for i, r := range o.both {
		title := s.title(number, i)
		switch why := r.Problem(); {
		case why != "":
			progress.Update(title, title, output.Failed, "no result: "+why)
		case o.problem != "":
			progress.Update(title, title, output.Skipped, "not counted")
		default:
			progress.Update(title, title, output.Done, s.Summary(r))
		}
	}
}

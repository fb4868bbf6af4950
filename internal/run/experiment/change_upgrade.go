package experiment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/copies"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// upgradable is a side that can start on the data of another one.
type upgradable interface {
	contender

	// tryStart is like start, but first finishes a running copy, and also waits until all nodes work. The next start
	// takes over its copy. The error is for what has gone wrong outside the project's own programs.
	tryStart(ctx context.Context, prefix string, tell func(string)) (startFailure, error)
	// writeData lets the running copy store data under the workloads, and then replaces it with that data. If the
	// project has no place for data, it returns nil, and the copy keeps running.
	writeData(ctx context.Context, tell func(string)) (*storedData, error)
	// useData sets the data for later starts, which may be nil. It returns the places of data that the side ignores.
	useData(ctx context.Context, data *storedData) (leftBehind []string)
	// readData returns what the invariants with a command measure in the running copy, without traffic.
	readData(ctx context.Context, tell func(string)) (dataReadings, error)
}

// startFailure is why the programs of a side have not come up. The zero value is none.
type startFailure struct {
	why string
	err error // with its next steps, if a container has not started
	// hasStarted is true if all nodes work, and only the requests fail.
	hasStarted bool
}

// verb returns what the side has failed to do.
func (f startFailure) verb() string {
	if f.hasStarted {
		return "work"
	}
	return "start"
}

// storedData is what the revision has written.
type storedData struct {
	seed     *copies.Seed
	readings dataReadings // just before it stopped
}

// dataReadings has the number of each invariant with a command, in their order.
type dataReadings []dataReading

type dataReading struct {
	invariant string
	number    *float64 // nil if the command has printed none
}

// setting is what both sides start on. It names their folder in the evidence.
type setting string

const (
	withoutData setting = "first-start"
	onData      setting = "upgrade"
)

// upgrade starts both sides before the rounds: first without data, and then on the data that the revision has written.
// It leaves their copies running for the first round, unless they take turns.
type upgrade struct {
	*series

	sides  [2]upgradable
	isBusy func(context.Context) (bool, error)

	data  *storedData // nil if the project stores none
	notes []rounds.Note
	// restarted is what the revision has read after its start on that data.
	restarted dataReadings
}

// settled is a result that needs no round. The zero value is none.
type settled struct {
	verdict expect.Verdict
	text    string
}

func couldNotTell(format string, args ...any) settled {
	return settled{expect.Unknown, "Could not tell: " + fmt.Sprintf(format, args...)}
}

// prepare returns the result if a start has settled it. In that case, and after an error, no copy is left running.
func (u *upgrade) prepare(ctx context.Context) (result settled, err error) {
	if u.inTurn {
		u.con.Say("both sides keep the project's subnet, so they take turns")
	}

	result, err = u.startTwice(ctx)
	if u.inTurn {
		u.headStart = u.building()
	}
	if result != (settled{}) || err != nil {
		err = joinFailures([2]error{err, u.finishBoth(ctx)})
	}
	return result, cmp.Or(context.Cause(ctx), err)
}

func (u *upgrade) startTwice(ctx context.Context) (settled, error) {
	began := time.Now()
	result, err := u.startBoth(ctx, withoutData)
	u.headStart = time.Since(began)
	if result != (settled{}) || err != nil || u.data == nil {
		return result, err
	}

	control, own := u.sides[0], u.sides[1]
	control.useData(ctx, u.data)
	if lost := own.useData(ctx, u.data); lost != nil {
		return couldNotTell("%s stores data in %s, which the working tree no longer mounts. An upgrade would "+
			"leave that data behind, and no round can show whether it is needed.", control.name(), someOf(lost)), nil
	}

	began = time.Now()
	result, err = u.startBoth(ctx, onData)
	u.headStart = u.building() + time.Since(began)
	if result != (settled{}) || err != nil {
		return result, err
	}
	return settled{}, u.checkInvariants(ctx)
}

// startBoth starts both sides. The revision writes its data right after its first start, so that the amount does not
// depend on how long the other side takes to build.
func (u *upgrade) startBoth(ctx context.Context, in setting) (settled, error) {
	var failures [2]startFailure
	var isBlocked bool // after an error, the control may still have the subnet
	err := u.each(ctx, func(ctx context.Context, i int, tell func(string)) (err error) {
		if u.inTurn {
			if isBlocked {
				return nil
			}
			defer func() { isBlocked = err != nil }()
		}

		failures[i], err = u.sides[i].tryStart(ctx, u.prefix(in, i), tell)
		if i == 0 && in == withoutData && failures[i].why == "" && err == nil {
			err = u.writeData(ctx, tell)
		}
		if !u.inTurn || err != nil {
			return err
		}

		if i == 0 && in == onData && failures[i].why == "" && len(u.data.readings) > 0 {
			u.restarted, err = u.sides[i].readData(ctx, tell)
		}
		return errors.Join(err, u.sides[i].finish(ctx, rounds.Round{}, tell))
	})

	name, control, own := u.sides[0].name(), failures[0], failures[1]
	switch {
	case err != nil, control.why == "" && own.why == "":
		return settled{}, err
	case control.why == hostload.Mark, own.why == hostload.Mark:
		return settled{expect.Unknown, busyProblem}, nil
	case control.why == "":
		return u.startAgain(ctx, in, own)
	case in == onData:
		return couldNotTell("%s does not %s on the data that it has written itself: %s Check that the project "+
			"survives a restart, and that its workloads can run twice: use {uuid} for values that must be unique.",
			name, control.verb(), u.describe(control.why, in, 0)), nil
	case control.err != nil:
		return settled{}, joinFailures([2]error{control.err, own.err})
	}

	const next = "Check the target's port and path, and that the project starts with empty volumes."
	if own.why == "" {
		return couldNotTell("even without the fault, %s does not work, although the working tree does: %s %s",
			name, u.describe(control.why, in, 0), next), nil
	}
	return couldNotTell("even without the fault, neither side works. In %s, %s In the working tree, %s %s",
		name, u.describe(control.why, in, 0), u.describe(own.why, in, 1), next), nil
}

func (u *upgrade) writeData(ctx context.Context, tell func(string)) (err error) {
	u.data, err = u.sides[0].writeData(ctx, tell)
	if errors.Is(err, copies.ErrNoSeeds) {
		u.note("Not checked: whether the working tree starts on stored data, because %v.", err)
		return nil
	}
	return err
}

// startAgain gives the working tree a second start, because one failure may be chance. Either way, it does not pass.
func (u *upgrade) startAgain(ctx context.Context, in setting, first startFailure) (settled, error) {
	var second startFailure
	err := u.each(ctx, func(ctx context.Context, i int, tell func(string)) (err error) {
		if i == 1 {
			second, err = u.sides[i].tryStart(ctx, u.prefix(in, i)+"-again", tell)
		}
		return err
	})
	if err != nil {
		return settled{}, err
	}

	first.hasStarted = first.hasStarted || second.hasStarted
	what := first.verb()
	if in == onData {
		what += " on the data that " + u.sides[0].name() + " has written"
	}
	switch second.why {
	case "":
		return couldNotTell("in one of two tries, the working tree did not %s: %s",
			what, u.describe(first.why, in, 1)), nil
	case hostload.Mark:
		return settled{expect.Unknown, busyProblem}, nil
	}

	if isBusy, err := u.isBusy(ctx); isBusy || err != nil {
		return settled{expect.Unknown, busyProblem}, err
	}
	return settled{expect.Fails, fmt.Sprintf("Worse: in two tries, the working tree did not %s: %s",
		what, u.describe(first.why, in, 1))}, nil
}

// checkInvariants lets the rounds start without data if the stored data could falsify an invariant. One that compares
// the rows of a table with the lines of a log would take the stored rows for those that a fault has lost.
func (u *upgrade) checkInvariants(ctx context.Context) error {
	if len(u.data.readings) > 0 && !u.inTurn {
		err := u.each(ctx, func(ctx context.Context, i int, tell func(string)) error {
			readings, err := u.sides[i].readData(ctx, tell) // both pause, so that they get the same traffic
			if i == 0 {
				u.restarted = readings
			}
			return err
		})
		if err != nil {
			return err
		}
	}

	doubt := u.data.readings.doubtAfterRestart(u.restarted)
	if doubt == "" {
		u.note("Each round started on the data that %s had written.", u.sides[0].name())
		return nil
	}

	u.note("The working tree starts on the data that %s has written, but the rounds started without data. %s",
		u.sides[0].name(), doubt)
	for _, side := range u.sides {
		side.useData(ctx, nil)
	}
	u.headStart = u.building()
	return u.finishBoth(ctx)
}

// doubtAfterRestart returns why an invariant may depend on more than the stored data, or "".
func (was dataReadings) doubtAfterRestart(now dataReadings) string {
	for k, r := range was {
		switch {
		case r.number == nil, now[k].number == nil:
			return fmt.Sprintf(`The invariant "%s" gave no number, so it is unknown whether stored data falsifies it.`,
				r.invariant)
		case *r.number != *now[k].number:
			return fmt.Sprintf(`The invariant "%s" measured %g before a restart and %g after it, so stored data could `+
				"falsify it. Keep all that it reads in volumes.", r.invariant, *r.number, *now[k].number)
		}
	}
	return ""
}

func (u *upgrade) finishBoth(ctx context.Context) error {
	return u.each(ctx, func(ctx context.Context, i int, tell func(string)) error {
		return u.sides[i].finish(ctx, rounds.Round{}, tell)
	})
}

// each does something on both sides.
func (u *upgrade) each(ctx context.Context, do func(ctx context.Context, side int, tell func(string)) error) error {
	defer u.tellMessages()
	play := func(ctx context.Context, i int, tell func(string)) (rounds.Round, error) {
		return rounds.Round{}, do(ctx, i, tell)
	}
	return u.onEach(ctx, 0, bothSides, new([2]rounds.Round), play)
}

func (u *upgrade) note(format string, args ...any) {
	u.notes = append(u.notes, rounds.Note{Text: fmt.Sprintf(format, args...)})
}

func (u *upgrade) prefix(in setting, side int) string {
	return filepath.Join(u.evidence.dir, string(in), sideNames[side])
}

// describe returns the first line of a failure, and where its log is. Further lines become a note.
func (u *upgrade) describe(failure string, in setting, side int) string {
	lines := strings.Split(strings.TrimSpace(failure), "\n")
	if len(lines) > 1 {
		u.notes = append(u.notes, rounds.Note{Text: "The whole error:", Example: lines})
	}

	cause, _, _ := strings.Cut(lines[0], "; ")
	return fmt.Sprintf("%s. Its log is in %s.", cause, quote.Path(logFile(u.prefix(in, side))))
}

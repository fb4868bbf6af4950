package incident

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/incident/cases"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
	"github.com/ddsctl/ddsctl/internal/hint"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

const (
	// timeLimit is how long a learner has for a case.
	timeLimit = 30 * time.Minute
	// restTime is the period that shows what is usual, and restTimeout how long the lab may take to be healthy for it.
	restTime    = 6 * time.Second
	restTimeout = 90 * time.Second
	// window is the period over which the users' figures are judged. A fault must be felt in two in a row, within feelTimeout.
	window      = 4 * time.Second
	feelTimeout = 20 * time.Second
)

// screen is the dashboard's page, with the lab beside it.
type screen interface {
	Ask(ctx context.Context, prompt string) (string, error)
	Follow(ctx context.Context, project, version string) error
	Clear(title string)
	OnCall()
}

// stage is the running lab of a case.
type stage struct {
	ws      *workspace.Workspace
	screen  screen // nil for scrolling text
	up      *workspace.Ensured
	held    *lock.Lock
	lab     *live.Lab
	curtain *fault.Curtain

	arriving chan telemetry.Snapshot // closed if the lab is lost
	stop     context.CancelFunc
	watching sync.WaitGroup

	history  history
	healthy  telemetry.Snapshot // the last one before the fault
	users    users
	injected time.Time
	faults   []telemetry.Fault // the decoy, if any, comes last
	gone     time.Time         // when a trigger was healed
}

// start starts the lab, and returns what its wire can do.
func (st *stage) start(ctx context.Context, request workspace.Request) (_ *wire.Capabilities, err error) {
	ws := st.ws
	if running, err := ws.Find(ctx, request.Ref); err == nil { // before Ensure changes it
		if err := st.reserve(ctx, running.Name); err != nil {
			return nil, err
		}
	}
	if st.up, err = ws.Ensure(ctx, request); err != nil {
		return nil, err
	}
	if err := st.reserve(ctx, st.up.Lab.Name); err != nil {
		return nil, err
	}
	if st.lab, err = ws.OpenLive(ctx, st.up.Lab); err != nil {
		return nil, err
	}
	if faults, err := st.lab.Faults(ctx); err != nil {
		return nil, err
	} else if len(faults) > 0 {
		return nil, hint.Wrap(fmt.Errorf("%s has an active fault, %s %s", st.lab.Project, faults[0].Kind, faults[0].Target), "heal it first: ddsctl fault heal --all")
	}
	if st.curtain, err = st.lab.Injector().Curtain(ctx); err != nil {
		return nil, err
	}
	if st.screen != nil {
		if err := st.screen.Follow(ctx, st.lab.Project, ""); err != nil {
			return nil, err
		}
	}
	st.watch(ctx)
	helper, err := st.lab.Wire(ctx)
	if err != nil {
		return nil, err
	}
	offers, err := helper.Capabilities(ctx)
	return &offers, err
}

// reserve makes sure that a project has only one incident at a time.
func (st *stage) reserve(ctx context.Context, project string) error {
	key, err := keyOf(ctx, st.ws, project)
	if err == nil {
		err = st.held.Release()
	}
	if err != nil {
		return err
	}
	if st.held, err = lock.Try(lock.Dir(), key); err == nil && st.held == nil {
		return hint.Wrap(fmt.Errorf("another incident is under way in %s", project), "solve it, or end it with `ddsctl incident reveal`")
	}
	return err
}

// watch sends the lab's Snapshots to arriving until the stage is closed.
func (st *stage) watch(ctx context.Context) {
	const buffered = 1000 // they also arrive while a fault is being injected
	st.arriving = make(chan telemetry.Snapshot, buffered)
	st.lab.SetInterval(time.Second)
	ctx, st.stop = context.WithCancel(ctx)
	st.watching.Go(func() {
		defer close(st.arriving)
		for s, err := range st.lab.Snapshots(ctx) {
			if err != nil {
				return
			}
			select {
			case st.arriving <- s:
			case <-ctx.Done():
			}
		}
	})
}

// take adds what was received from arriving to the history, and holds the curtain.
func (st *stage) take(ctx context.Context, s telemetry.Snapshot, ok bool) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if !ok {
		return hint.Wrap(fmt.Errorf("%s can no longer be observed", st.lab.Project), "`ddsctl lab status` shows whether it is running")
	}
	st.history = append(st.history, s)
	if len(st.arriving) > 0 {
		return nil
	}
	return st.curtain.Hold(ctx)
}

// await takes Snapshots until done reports true for the time of one, or the timeout has passed.
func (st *stage) await(ctx context.Context, timeout time.Duration, done func(now time.Time) bool) (bool, error) {
	for end := time.Now().Add(timeout); ; {
		s, ok := <-st.arriving
		if err := st.take(ctx, s, ok); err != nil {
			return false, err
		}
		if is := done(s.Time); is || s.Time.After(end) {
			return is, nil
		}
	}
}

// doing shows an activity until the returned function is called.
func (st *stage) doing(text string) (done func()) {
	show := st.ws.Progress()
	show.Update("incident", st.lab.Project, output.Working, text)
	return func() { show.Drop("incident"); show.Close() }
}

// rest waits until the lab has been healthy for a while, and measures what its users are used to.
func (st *stage) rest(ctx context.Context) error {
	defer st.doing("watching the healthy system")()
	since := time.Now()
	healthy, err := st.await(ctx, restTimeout, func(now time.Time) bool {
		if now.Before(since) { // it has waited in the queue
			return false
		}
		s := st.history.last()
		if slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool { return n.Health == telemetry.HealthStarting }) ||
			!slices.ContainsFunc(s.Traffic, func(t telemetry.Traffic) bool { return t.TotalSucceeded > 0 }) {
			since = now
		}
		if now.Sub(since) < restTime {
			return false
		}
		period := st.history.before(now, restTime)
		st.users = usersOf(period)
		// It has settled if the first half of the period was no worse than the second one.
		late := usersOf(st.history.before(now, restTime/2))
		return len(st.users) > 0 && late.complaints(st.history.before(now.Add(-restTime/2), restTime/2), complaining) == ""
	})
	if err == nil && !healthy {
		err = hint.Wrap(fmt.Errorf("%s has no users whose requests succeed steadily", st.lab.Project), "`ddsctl lab watch` shows its traffic; docs/your-system.md explains how to add some")
	}
	if err != nil {
		return err
	}
	st.healthy = st.history.last()
	st.history = st.history.before(st.healthy.Time, restTime).Snapshots
	return nil
}

// try injects the fault of a case, and reports whether users feel it. If they do not, it heals the fault.
func (st *stage) try(ctx context.Context, c cases.Case) (felt bool, err error) {
	if !c.Generated {
		if err := st.arrange(ctx, c); err != nil {
			return false, err
		}
	}
	if !c.Generated || st.faults != nil { // otherwise it was generated from the lab at rest
		if err := st.rest(ctx); err != nil {
			return false, err
		}
	}
	if st.faults == nil {
		st.page(st.healthy.Time, st.users.report(st.history.before(st.healthy.Time, restTime)))
	}
	defer st.doing("you are on call")()
	if err := st.inject(ctx, c); err != nil {
		return false, err
	}
	from := time.Now()
	felt, err = st.await(ctx, feelTimeout, func(now time.Time) bool {
		return now.Sub(from) >= 2*window && st.felt(now)
	})
	if err == nil && !felt {
		err = st.heal(ctx, st.faults)
	}
	return felt, err
}

// arrange carries out the steps that a case starts with. That heals all faults, and so needs a new curtain.
func (st *stage) arrange(ctx context.Context, c cases.Case) (err error) {
	defer st.doing("preparing")()
	if err := exercise.Arrange(ctx, st.lab, c.Prepare, exercise.Options{}); err != nil {
		return err
	}
	st.curtain, err = st.lab.Injector().Curtain(ctx)
	return err
}

func (st *stage) inject(ctx context.Context, c cases.Case) error {
	st.injected, st.faults, st.gone = time.Now(), nil, time.Time{}
	var trigger []telemetry.Fault
	for _, words := range [][]string{c.Fault, c.Decoy} {
		if words == nil {
			continue
		}
		spec, _ := fault.Parse(words) // it was validated
		spec.For = timeLimit + time.Minute
		faults, err := st.curtain.Inject(ctx, spec)
		if err != nil {
			return fmt.Errorf("case %d cannot be posed: %w", c.Seed, err)
		}
		if st.faults = append(st.faults, faults...); trigger == nil {
			trigger = faults
		}
	}
	if c.Lasts == 0 {
		return nil
	}
	if _, err := st.await(ctx, c.Lasts.Std(), func(time.Time) bool { return false }); err != nil {
		return err
	}
	st.gone = time.Now()
	return st.heal(ctx, trigger)
}

func (st *stage) heal(ctx context.Context, faults []telemetry.Fault) error {
	var ids []string
	for _, f := range faults {
		ids = append(ids, f.ID)
	}
	return st.lab.Heal(ctx, ids...)
}

// complaints returns those of the users in the window that ends at a time, or "".
func (st *stage) complaints(end time.Time, share float64) string {
	return st.users.complaints(st.history.before(end, window), share)
}

// felt reports whether the users have complained for the two windows before a time.
func (st *stage) felt(now time.Time) bool {
	return st.complaints(now, complaining) != "" && st.complaints(now.Add(-window), complaining) != ""
}

// mended reports whether the users have been content for the two windows before a time.
func (st *stage) mended(now time.Time) bool {
	return st.users.complaints(st.history.before(now, 2*window), content) == "" && st.complaints(now, content) == ""
}

// page prints a message of the monitoring.
func (st *stage) page(at time.Time, text string) {
	st.ws.Tell("%s  %s", at.Local().Format("15:04"), text)
}

// lift heals the hidden faults.
func (st *stage) lift(ctx context.Context) error {
	if st.curtain == nil {
		return nil
	}
	curtain := st.curtain
	st.curtain = nil
	if err := curtain.Lift(ctx); err != nil {
		return hint.Wrap(fmt.Errorf("heal the hidden fault: %w", err), "ddsctl fault heal %s --all", st.lab.Project)
	}
	return nil
}

// close heals the hidden faults, and removes the lab if the stage has started it.
func (st *stage) close(ctx context.Context) (err error) {
	if st.stop != nil {
		st.stop()
		st.watching.Wait()
	}
	if st.up != nil && !st.up.Started() {
		err = st.lift(ctx)
	}
	if st.lab != nil {
		err = errors.Join(err, st.lab.Close())
	}
	if st.up != nil {
		if st.screen != nil {
			_ = st.screen.Follow(ctx, "", "") // the screen may be gone
		}
		err = errors.Join(err, st.up.Cleanup(ctx))
	}
	return errors.Join(err, st.held.Release())
}

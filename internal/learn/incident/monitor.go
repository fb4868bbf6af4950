package incident

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

const (
	// timeLimit is how long a learner has for a case.
	timeLimit = 30 * time.Minute
	// restTime is the period that shows what is usual. restTimeout is how long the lab may take to be healthy for it.
	restTime    = 6 * time.Second
	restTimeout = 90 * time.Second
	// window is the period over which the users' figures are judged. A fault must be felt in two in a row, within
	// feelTimeout.
	window      = 4 * time.Second
	feelTimeout = 20 * time.Second
	// backlogTimeout replaces feelTimeout in a case with goals, because a backlog needs time to grow.
	backlogTimeout = 45 * time.Second
)

// system is a running lab that can hide faults.
type system interface {
	// Arrange heals all faults, and carries out steps.
	Arrange(ctx context.Context, steps []format.Step) error
	// Injector injects hidden faults.
	step.Injector
	deployer
	check.Nodes
	sampler
	// HideVerdicts sets whether views of the lab show only figures.
	HideVerdicts(ctx context.Context, hide bool) error
	// Hold keeps the hidden faults from expiring. It returns fault.ErrLifted if they are gone.
	Hold(ctx context.Context) error
	// Lift heals all hidden faults.
	Lift(ctx context.Context) error
	SetTraffic(ctx context.Context, name string, change workload.Change) error
}

// deployer brings about the causes that are not faults.
type deployer interface {
	// Deploy edits the lab's files, and recreates the nodes that differ.
	Deploy(ctx context.Context, edits []labs.Replacement) error
	// Unapplied reports whether the running nodes differ from the lab's files.
	Unapplied(ctx context.Context) bool
	// Send runs a command that sends a message.
	Send(ctx context.Context, command format.Command) error
}

// monitor injects the fault of a case, and watches what the users of the lab get.
type monitor struct {
	con     *console.Console
	project string
	system  system
	seen    *observe.Buffer

	healthy  telemetry.Snapshot // the last one before the fault
	used     map[string]float64 // the cores that each healthy node uses; nil if limits cannot be fitted to them
	users    users
	goals    goals
	injected time.Time
	deployed time.Time         // when the nodes of a release were ready
	steps    step.Runner       // has injected the faults
	faults   []telemetry.Fault // the decoy, if any, comes last
	posed    time.Time         // when the users were found to feel it
	gone     time.Time         // when a trigger was healed

	responses responses

	// Only CheckCase sets these.
	signBasis check.Basis
	written   []expect.Result // of the author's fake remedies
	repaired  time.Time       // when the users were found to be content after the remedy
}

// before returns the period that ends at a time.
func (m *monitor) before(end time.Time, length time.Duration) expect.Run {
	return m.seen.Period(end.Add(-length), end)
}

// await holds the hidden faults until done reports true for a new Snapshot, or the timeout has passed.
func (m *monitor) await(ctx context.Context, timeout time.Duration, done func(telemetry.Snapshot) bool) (bool, error) {
	var lifted error
	from := m.seen.Now()
	err := m.seen.Await(ctx, from, from.Add(timeout), func(s telemetry.Snapshot) bool {
		lifted = m.system.Hold(ctx)
		return lifted != nil || done(s)
	})
	if errors.Is(err, observe.ErrTimeout) {
		return false, nil
	}
	return err == nil && lifted == nil, cmp.Or(m.explain(err), lifted)
}

// explain adds the next step to an error of waiting.
func (m *monitor) explain(err error) error {
	if !errors.Is(err, observe.ErrLost) {
		return err
	}
	lost := fmt.Errorf("%s can no longer be observed", m.project)
	return hint.Wrap(lost, "`ddsctl lab status` shows whether it is running")
}

// confirmed reports whether a rule holds at a time, also after the lab has reported all requests up to then.
func (m *monitor) confirmed(ctx context.Context, at time.Time, rule func(time.Time) bool) bool {
	if !rule(at) {
		return false
	}
	_, err := m.seen.Settled(ctx, at.Add(-2*window), at)
	return err == nil && rule(at)
}

// doing shows an activity until the returned function is called.
func (m *monitor) doing(text string) (done func()) {
	show := m.con.Progress()
	show.Update("incident", m.project, output.Working, text)
	return func() {
		show.Drop("incident")
		show.Close()
	}
}

// rest waits until the lab has been healthy for a while, and measures what its users are used to.
func (m *monitor) rest(ctx context.Context) error {
	defer m.doing("watching the healthy system")()
	calm := observe.Quiet(m.seen.Now(), restTime, notServing)
	healthy, err := m.await(ctx, restTimeout, func(s telemetry.Snapshot) bool {
		m.healthy = s
		return calm.Reached(s) && m.confirmed(ctx, s.Time, m.steady)
	})
	if err == nil && !healthy {
		if missed := m.goals.missed(m.before(m.healthy.Time, window), true); missed != "" {
			return hint.Wrap(fmt.Errorf("%s misses a goal before the incident begins: %s", m.project, missed),
				"close other programs, or remove the lab with `ddsctl lab down`, and try again")
		}
		return hint.Wrap(fmt.Errorf("%s has no users whose requests succeed steadily", m.project),
			"`ddsctl lab watch` shows its traffic; docs/your-system.md explains how to add some")
	}
	m.users = usersOf(m.before(m.healthy.Time, restTime))
	m.used = coresUsed(m.before(m.healthy.Time, restTime))
	return err
}

// coresUsed returns the median of each node's processor use, which a start or a healthcheck does not distort.
func coresUsed(period expect.Run) map[string]float64 {
	samples := map[string][]float64{}
	for _, s := range period.Snapshots {
		for _, n := range s.Nodes {
			if n.CPU != nil {
				samples[n.Name] = append(samples[n.Name], *n.CPU)
			}
		}
	}
	used := map[string]float64{}
	for name, values := range samples {
		slices.Sort(values)
		used[name] = values[len(values)/2]
	}
	return used
}

// notServing returns "" if all nodes have started and a request has succeeded, and otherwise what is missing.
func notServing(s telemetry.Snapshot) string {
	starting := func(n telemetry.Node) bool { return n.Health == telemetry.HealthStarting }
	served := func(t telemetry.Traffic) bool { return t.TotalSucceeded > 0 }
	switch {
	case slices.ContainsFunc(s.Nodes, starting):
		return "a node is starting"
	case !slices.ContainsFunc(s.Traffic, served):
		return "no request has succeeded"
	}
	return ""
}

// steady reports whether the lab has users, and the first half of restTime was no worse than the second one.
func (m *monitor) steady(end time.Time) bool {
	const half = restTime / 2
	late := usersOf(m.before(end, half))
	return len(usersOf(m.before(end, restTime))) > 0 && m.goals.missed(m.before(end, window), true) == "" &&
		late.complaints(m.before(end.Add(-half), half), complaining) == ""
}

// try injects the fault of a case, and reports whether users feel it. If they do not, it heals the fault.
func (m *monitor) try(ctx context.Context, c cases.Case) (felt bool, err error) {
	if !c.Generated {
		done := m.doing("preparing")
		err := m.system.Arrange(ctx, c.Prepare)
		done()
		if err != nil {
			return false, err
		}
	}
	m.goals = c.Goals
	if err := m.system.HideVerdicts(ctx, c.Level != cases.Easy); err != nil {
		return false, err
	}
	if !c.Generated || m.faults != nil { // otherwise it was generated from the lab at rest
		if err := m.rest(ctx); err != nil {
			return false, err
		}
	}
	if c.Remedy != nil {
		done := m.hold(ctx)
		m.responses = responses{healthy: m.system.Sample(ctx)}
		done()
	}
	if m.faults == nil {
		m.page(m.healthy.Time, m.users.report(m.before(m.healthy.Time, restTime)))
	}
	defer m.doing("you are on call")()
	if felt, err = m.provoke(ctx, c); err != nil || !felt || !c.Generated || !m.onlySlow() {
		return felt, err
	}
	// A busy machine makes requests slow, too. The fault is only the cause if they follow it both ways.
	if err := m.steps.Undo(ctx); err != nil {
		return false, err
	}
	if mended, err := m.awaitTwice(ctx, m.mended); err != nil || !mended {
		return false, err
	}
	return m.provoke(ctx, c)
}

// provoke injects the fault of a case, and reports whether users complain. If they do not, it heals the fault.
func (m *monitor) provoke(ctx context.Context, c cases.Case) (felt bool, err error) {
	err = m.inject(ctx, c.Fitted(m.used))
	if errors.Is(err, errors.ErrUnsupported) && c.Fault != nil { // the engine may have no limit that low
		m.used = nil
		if err = m.steps.Undo(ctx); err == nil {
			err = m.inject(ctx, c)
		}
	}
	if err != nil {
		return false, err
	}
	felt, err = m.awaitTwice(ctx, func(now time.Time) bool {
		m.posed = now
		return m.felt(now)
	})
	if err == nil && !felt {
		err = m.steps.Undo(ctx)
	}
	return felt, err
}

// awaitTwice waits until a rule about two windows holds for some that begin after this moment.
func (m *monitor) awaitTwice(ctx context.Context, rule func(time.Time) bool) (bool, error) {
	from := m.seen.Now()
	return m.await(ctx, m.feelTimeout(), func(s telemetry.Snapshot) bool {
		return s.Time.Sub(from) >= 2*window && m.confirmed(ctx, s.Time, rule)
	})
}

// feelTimeout returns how long the users may take to notice a change.
func (m *monitor) feelTimeout() time.Duration {
	if len(m.goals) > 0 {
		return backlogTimeout
	}
	return feelTimeout
}

// onlySlow reports whether the users complain, although their requests do not fail.
func (m *monitor) onlySlow() bool {
	limits := impact.Limits{Share: complaining, Delay: noticeable}
	return !slices.ContainsFunc(m.users, func(usual impact.Figures) bool {
		return usual.Compare(m.before(m.posed, 2*window), limits).Failing == impact.Clear
	})
}

func (m *monitor) inject(ctx context.Context, c cases.Case) error {
	m.injected = m.seen.Now()
	m.faults, m.gone = nil, time.Time{}
	m.steps = step.Runner{Lab: step.FaultsOnly(m.system), Expiry: timeLimit + time.Minute}
	if err := m.deliver(ctx, c); err != nil {
		return fmt.Errorf("incident %d cannot be posed: %w", c.Seed, err)
	}
	for _, s := range []step.Step{{Name: "trigger", Inject: c.Fault}, {Inject: c.Decoy}} {
		if s.Inject == nil {
			continue
		}
		done := m.steps.Do(ctx, s)
		if done.Err != nil {
			return fmt.Errorf("incident %d cannot be posed: %w", c.Seed, done.Err)
		}
		m.faults = append(m.faults, done.Faults...)
	}
	if c.Lasts == 0 {
		return nil
	}
	if _, err := m.await(ctx, c.Lasts.Std(), func(telemetry.Snapshot) bool { return false }); err != nil {
		return err
	}
	m.gone = m.seen.Now()
	return m.steps.Do(ctx, step.Step{Heal: "trigger"}).Err
}

// deliver deploys the change of a case, or sends its message.
func (m *monitor) deliver(ctx context.Context, c cases.Case) error {
	if c.Fault != nil {
		return nil
	}
	defer m.hold(ctx)()
	if c.Message != nil {
		return m.system.Send(ctx, c.Message.Send)
	}
	err := m.system.Deploy(ctx, c.Release())
	m.deployed = m.seen.Now()
	return err
}

// report describes the users in the window that ends at a time, whether they complain or not.
func (m *monitor) report(end time.Time) string {
	return cmp.Or(m.complaints(end, content), m.users.report(m.before(end, window)))
}

// complaints returns those of the users in the window that ends at a time, or "".
func (m *monitor) complaints(end time.Time, share float64) string {
	period := m.before(end, window)
	return cmp.Or(m.goals.missed(period, share == content), m.users.complaints(period, share))
}

// felt reports whether the users have complained for the two windows before a time.
func (m *monitor) felt(now time.Time) bool {
	return m.complaints(now, complaining) != "" && m.complaints(now.Add(-window), complaining) != ""
}

// mended reports whether the users have been content for the two windows before a time.
func (m *monitor) mended(now time.Time) bool {
	both := m.reportedBefore(now)
	return m.users.complaints(both, content) == "" && m.complaints(both.End, content) == "" && m.users.served(both) &&
		m.goals.missed(m.before(both.End.Add(-window), window), true) == ""
}

// reportedBefore returns two windows that end a second before a time. The newest requests are not reported yet, and
// would look like lost throughput.
func (m *monitor) reportedBefore(now time.Time) expect.Run {
	return m.before(now.Add(-time.Second), 2*window)
}

// page prints a message of the monitoring.
func (m *monitor) page(at time.Time, text string) {
	m.con.Tell("%s  %s", at.Local().Format("15:04"), text)
}

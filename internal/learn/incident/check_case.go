package incident

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/tui/act"
)

// remedyTimeout is how long after a remedy the users' figures may take to come back.
const remedyTimeout = time.Minute

// The texts of the results of CheckCase.
const (
	faultIsFelt = "the users feel the fault"
	signHolds   = "its sign holds"
	remedyHelps = "its remedy helps"
)

// Command runs ddsctl with arguments, and returns its output, also after an error.
type Command func(ctx context.Context, args []string) (printed string, err error)

// CheckOptions configure CheckCase.
type CheckOptions struct {
	// Ddsctl runs the commands of the case. If it is nil, what needs one has the verdict unknown.
	Ddsctl Command
	// Recorder may be nil.
	Recorder *recording.Recorder
	// Fakes makes CheckCase try the fake remedies of the author before the real one, and derived ones after it.
	Fakes bool
}

// CheckCase tests a case for its author: the users must feel the fault, its sign must hold, and its remedy must help.
// The result for a fake remedy holds if the case stays open with it. CheckCase stores nothing.
func CheckCase(
	ctx context.Context, ws *workspace.Workspace, request workspace.Request, c cases.Case, o CheckOptions,
) (results, faked []expect.Result, err error) {
	lab := &runningLab{ws: ws}
	defer func() { err = errors.Join(err, lab.close(ctx)) }()
	m, err := lab.start(ctx, request, c)
	if err != nil {
		return nil, nil, err
	}
	machine, err := MachineOf(ctx, ws)
	if err == nil {
		machine.Wire, err = lab.capabilities(ctx)
	}
	if err != nil || !machine.Runs(c) {
		unposed := expect.Result{Text: "it can be posed", Verdict: expect.Unknown, Why: "not on this machine"}
		return []expect.Result{unposed}, nil, err
	}
	if !o.Fakes {
		c.Wrong = nil
	}
	results, err = m.test(ctx, c, lab, o.Ddsctl)
	m.record(o.Recorder)
	repaired := c.Remedy != nil && check.Hold(results[len(results)-1])
	if err != nil || !o.Fakes || !repaired {
		return results, nil, err
	}
	original, err := request.Source.Read(ctx, request.Ref)
	if err != nil {
		return results, nil, err
	}
	fakes, err := c.Fakes(original)
	if err != nil {
		return results, nil, err
	}
	faked, err = m.testFakes(ctx, c, fakes)
	return results, append(m.written, faked...), err
}

func (m *monitor) test(ctx context.Context, c cases.Case, nodes check.Nodes, ddsctl Command) ([]expect.Result, error) {
	felt := expect.Result{Text: faultIsFelt, Verdict: expect.Fails}
	if is, err := m.try(ctx, c); err != nil || !is {
		return []expect.Result{felt}, err
	}
	felt.Verdict, felt.Measured = expect.Holds, m.complaints(m.posed, complaining)
	sign, err := m.testSign(ctx, c.Sign, nodes, ddsctl)
	sign.Text = signHolds
	if err != nil || c.Remedy == nil {
		return []expect.Result{felt, sign}, err
	}
	if m.written, err = m.testWritten(ctx, c); err != nil {
		return []expect.Result{felt, sign}, err
	}
	remedy, err := m.testRemedy(ctx, c, ddsctl)
	remedy.Text = remedyHelps
	return []expect.Result{felt, sign, remedy}, err
}

var untrusted = expect.Result{Verdict: expect.Unknown, Why: "not tested: its commands run only with --trust"}

func (m *monitor) testSign(
	ctx context.Context, sign cases.Sign, nodes check.Nodes, ddsctl Command,
) (expect.Result, error) {
	defer m.hold(ctx)()
	lab := check.Lab{Seen: m.seen, Nodes: nodes, Keep: func(_ int, b check.Basis) { m.signBasis = b }}
	if len(sign.Run) > 0 {
		if ddsctl == nil {
			return untrusted, nil
		}
		lab.Printed, _ = ddsctl(ctx, sign.Run) // that it fails may be the sign
	}
	results, err := lab.Await(ctx, []check.Check{sign.Check()}, 2*window, feelTimeout)
	if err != nil {
		return expect.Result{}, err
	}
	return results[0], nil
}

func (m *monitor) testRemedy(ctx context.Context, c cases.Case, ddsctl Command) (expect.Result, error) {
	if ddsctl == nil && len(c.Remedy.Run) > 0 {
		return untrusted, nil
	}
	if m.mended(m.seen.Last().Time) {
		return expect.Result{Verdict: expect.Fails, Why: "the users are content without it"}, nil
	}
	if edits := c.Repair(); len(edits) > 0 {
		if err := m.deploy(ctx, edits); err != nil {
			return expect.Result{Verdict: expect.Fails, Why: err.Error()}, nil
		}
	}
	for _, args := range c.Remedy.Run {
		done := m.hold(ctx)
		_, err := ddsctl(ctx, args)
		done()
		if err != nil {
			return expect.Result{Verdict: expect.Fails, Why: fmt.Sprintf("`%s`: %v", act.Command(args), err)}, nil
		}
	}
	complaint, err := m.awaitRepair(ctx, c)
	if complaint != "" {
		return expect.Result{Verdict: expect.Fails, Why: complaint}, err
	}
	return expect.Result{Verdict: expect.Holds}, err
}

// awaitRepair waits until the case counts as over, and returns "". Otherwise it returns the last complaint.
func (m *monitor) awaitRepair(ctx context.Context, c cases.Case) (complaint string, err error) {
	complaint = "the lab has sent no metrics"
	_, err = m.await(ctx, remedyTimeout, func(s telemetry.Snapshot) bool {
		m.repaired, complaint = s.Time, m.unrepaired(ctx, c, s.Time)
		return complaint == ""
	})
	return complaint, err
}

// unrepaired returns why a learner's case would still be open at a time, or "".
func (m *monitor) unrepaired(ctx context.Context, c cases.Case, at time.Time) string {
	if !m.confirmed(ctx, at, m.mended) {
		return m.report(at)
	}
	return m.disproof(ctx, c.Proofs, m.system, at)
}

// deploy applies edits, and holds the hidden faults in the meantime.
func (m *monitor) deploy(ctx context.Context, edits []labs.Replacement) error {
	defer m.hold(ctx)()
	return m.system.Deploy(ctx, edits)
}

// hold holds the hidden faults in the background, until the returned function is called.
func (m *monitor) hold(ctx context.Context) (done func()) {
	holding, stop := context.WithCancel(ctx)
	var holder sync.WaitGroup
	holder.Go(func() {
		for stoppable.Sleep(holding, time.Second) == nil {
			_ = m.system.Hold(ctx) // the next wait reports it
		}
	})
	return func() {
		stop()
		holder.Wait()
	}
}

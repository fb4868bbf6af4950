package incident

import (
	"cmp"
	"context"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/saboteur"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// testFakes tries fake remedies on the repaired lab, which is their control: the case must count as over before each
// one, and not with it.
func (m *monitor) testFakes(ctx context.Context, c cases.Case, fakes []cases.Fake) (all []expect.Result, err error) {
	var obstacle string
	for i, fake := range fakes {
		if i > 0 && obstacle == "" {
			if obstacle, err = m.undoFake(ctx, c, fakes[i-1]); err != nil {
				return all, err
			}
		}
		r := expect.Result{Verdict: expect.Unknown, Why: "not tested, because the lab has not recovered: " + obstacle}
		if obstacle == "" {
			if r, err = m.testFake(ctx, c, fake); err != nil {
				return all, err
			}
		}
		r.Text = fake.About
		all = append(all, r)
	}
	return all, nil
}

// testWritten tries the author's fake remedies on the broken lab, and takes each one back.
func (m *monitor) testWritten(ctx context.Context, c cases.Case) (all []expect.Result, err error) {
	for _, fake := range c.Wrong {
		r, err := m.testFake(ctx, c, fake)
		if err == nil {
			err = m.deploy(ctx, fake.Undo())
		}
		if err == nil {
			err = m.relapse(ctx, c)
		}
		if err != nil {
			return all, err
		}
		r.Text = fake.About
		all = append(all, r)
	}
	return all, nil
}

// relapse waits until the users complain again, as the next remedy must find them. A deployment may have ended the
// fault of the case, because it starts the nodes that are down. Such a fault is injected again.
func (m *monitor) relapse(ctx context.Context, c cases.Case) error {
	felt, err := m.awaitTwice(ctx, m.felt)
	if err != nil || felt || c.Fault == nil {
		return err
	}
	if err := m.steps.Undo(ctx); err != nil {
		return err
	}
	_, err = m.provoke(ctx, c)
	return err
}

// undoFake returns "" once the case counts as over again, and otherwise why it does not.
func (m *monitor) undoFake(ctx context.Context, c cases.Case, fake cases.Fake) (string, error) {
	if err := m.deploy(ctx, fake.Undo()); err != nil {
		return err.Error(), ctx.Err()
	}
	return m.awaitRepair(ctx, c)
}

// testFake holds if the case stays open for two windows. Its figures may need as long to turn bad as after the fault.
func (m *monitor) testFake(ctx context.Context, c cases.Case, fake cases.Fake) (expect.Result, error) {
	if fake.Edits == nil {
		if err := m.silence(ctx); err != nil {
			return expect.Result{}, err
		}
	} else if m.deploy(ctx, fake.Edits) != nil {
		return expect.Result{Verdict: expect.Holds, Why: saboteur.DoesNotStart}, ctx.Err()
	}
	var complaint string
	applied := m.seen.Now().Add(2*window + time.Second) // earlier periods have requests from before the fake
	lastOver := applied
	rejected, err := m.await(ctx, 4*window+m.feelTimeout(), func(s telemetry.Snapshot) bool {
		if s.Time.Before(applied) {
			return false
		}
		complaint = m.unrepaired(ctx, c, s.Time)
		if complaint == "" {
			lastOver = m.seen.Now()
		}
		return s.Time.Sub(lastOver) >= 2*window
	})
	if !rejected {
		why := "it solves the incident: add one of `proofs` that it fails"
		return expect.Result{Verdict: expect.Fails, Why: why}, err
	}
	return expect.Result{Verdict: expect.Holds, Why: complaint}, nil
}

func (m *monitor) silence(ctx context.Context) (err error) {
	for _, u := range m.users {
		err = cmp.Or(err, m.system.SetTraffic(ctx, u.Workload, workload.Change{Rate: new(0.0)}))
	}
	return err
}

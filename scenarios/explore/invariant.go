package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/hint"
	"github.com/ddsctl/ddsctl/internal/judge/check"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// reading is one measurement of an invariant.
type reading struct {
	// excess is 0 if the invariant holds. Otherwise it is above 0: for a number, the distance from its range.
	excess   float64
	counted  bool // excess is a distance
	measured string
	err      error // why it could not be measured
}

// worseThan reports whether a reading shows a violation that an earlier one did not. What a fault has lost stays lost, so
// the next fault is judged by whether the number gets worse.
func (r reading) worseThan(before reading) bool { return r.excess > before.excess }

const (
	invariantPause  = time.Second     // between two measurements
	invariantWindow = 2 * time.Second // of a figure
)

// read measures an invariant once. If a figure has too few requests, its window may reach back to earliest.
func (e *explorer) read(ctx context.Context, i format.Invariant, earliest time.Time) reading {
	if i.Command != nil {
		return e.readCommand(ctx, *i.Command)
	}
	length := cmp.Or(i.Window.Std(), invariantWindow)
	window := check.Window{End: e.watcher.Last().Time, Length: length, Earliest: earliest}
	result := check.Lab{Seen: e.watcher}.Judge(ctx, check.Check{Expect: []string{i.Expect}}, window)
	switch result.Verdict {
	case expect.Holds:
		return reading{measured: result.Measured}
	case expect.Fails:
		return reading{excess: 1, measured: result.Measured}
	default:
		return reading{err: errors.New(result.Why)}
	}
}

func (e *explorer) readCommand(ctx context.Context, c format.Command) reading {
	nodes, _ := e.lab.(check.Nodes)
	out := check.Run(ctx, nodes, c)
	r := check.Judge(c, out)
	if r.Value != nil {
		counted := reading{counted: true, measured: r.Measured}
		if r.Verdict == expect.Fails {
			counted.excess = math.Abs(*r.Value - check.Nearest(*c.Number, *r.Value))
		}
		return counted
	}
	// Secrets are hidden in the whole line, before it is shortened.
	first, _, _ := strings.Cut(out.Text, "\n")
	measured := cmp.Or(printable(e.options.Hide(first)), "no output")
	switch {
	case r.Verdict == expect.Unknown:
		return reading{err: errors.New(r.Why)}
	case r.Verdict == expect.Holds:
		return reading{measured: measured}
	case out.Err != nil:
		measured = printable(e.options.Hide(r.Why))
	case out.Exit != c.Exit:
		measured = fmt.Sprintf("exit code %d: %s", out.Exit, measured)
	}
	return reading{excess: math.Inf(1), measured: measured}
}

// await measures an invariant until it is no worse than before, or its time since from is over.
func (e *explorer) await(ctx context.Context, i format.Invariant, before reading, from time.Time) reading {
	var r reading
	// The reading shows whether the time has run out.
	_ = e.watcher.Repeat(ctx, from.Add(cmp.Or(i.Within.Std(), e.options.Recovery)), invariantPause, func() bool {
		r = e.read(ctx, i, from)
		return r.err == nil && !r.worseThan(before)
	})
	r.err = cmp.Or(context.Cause(ctx), r.err)
	return r
}

// requireInvariants returns an error unless all invariants hold in the healthy lab.
func (e *explorer) requireInvariants(ctx context.Context) error {
	from := e.watcher.Now()
	for _, i := range e.options.Invariants {
		const next = "correct it under `invariants` in lab.yaml, or repair the lab"
		r := e.await(ctx, i, reading{}, from)
		if r.err != nil {
			return hint.Wrap(fmt.Errorf("%w: the invariant %q cannot be measured: %w", ErrUnfit, i.Name, r.err), next)
		}
		if r.excess > 0 {
			return hint.Wrap(fmt.Errorf("%w: the invariant %q does not hold without any fault (measured: %s)", ErrUnfit, i.Name, r.measured), next)
		}
	}
	return nil
}

// checkedNodes returns the nodes in which invariants run their commands.
func (e *explorer) checkedNodes() (nodes []string) {
	for _, i := range e.options.Invariants {
		if i.Command != nil {
			nodes = append(nodes, i.Command.Node)
		}
	}
	return nodes
}

// readInvariants measures each invariant once.
func (e *explorer) readInvariants(ctx context.Context) []reading {
	all := make([]reading, len(e.options.Invariants))
	for k, i := range e.options.Invariants {
		all[k] = e.read(ctx, i, e.steady)
	}
	return all
}

// checkInvariants adds the invariants to an outcome that are worse than before its fault.
func (e *explorer) checkInvariants(ctx context.Context, o *Outcome) {
	from, before := e.watcher.Now(), o.before
	for k, i := range e.options.Invariants {
		r := before[k]
		if r.err != nil || r.excess > 0 && !r.counted {
			o.Unchecked = append(o.Unchecked, i.Name)
			continue
		}
		switch r = e.await(ctx, i, before[k], from); {
		case r.err != nil:
			o.Unchecked = append(o.Unchecked, i.Name)
		case r.worseThan(before[k]) && before[k].excess > 0:
			o.Violations = append(o.Violations, Violation{i.Name, r.measured + ", and " + before[k].measured + " before the fault"})
		case r.worseThan(before[k]):
			o.Violations = append(o.Violations, Violation{i.Name, r.measured})
		case before[k].excess == 0:
			o.held = append(o.held, i.Name)
		}
	}
}

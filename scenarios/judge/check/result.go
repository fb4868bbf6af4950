package check

import (
	"context"
	"errors"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Result is the result of a check. The verdict Fails is about the lab. If nothing could be measured, it is Unknown.
type Result = expect.Result

// Hold reports whether all results hold.
func Hold(results ...Result) bool {
	return !slices.ContainsFunc(results, func(r Result) bool { return r.Verdict != expect.Holds })
}

// Worse returns the verdict on two things together: a failure outweighs the unknown, which outweighs a pass.
func Worse(a, b expect.Verdict) expect.Verdict {
	if a == expect.Holds || b == expect.Fails {
		return b
	}
	return a
}

// unmeasured is an error that says nothing about the lab.
type unmeasured struct{ error }

func (u unmeasured) Unwrap() error { return u.error }

// Unmeasured marks an error as a failure to measure, which is never held against the lab or the learner.
func Unmeasured(err error) error { return unmeasured{err} }

// ownFailures are failures of ddsctl, its helpers or the engine.
var ownFailures = []error{
	observe.ErrLost, observe.ErrSilent, engine.ErrUnreachable, engine.ErrPermission, engine.ErrLost,
	control.ErrClosed, helper.ErrAbsent, context.Canceled, errors.ErrUnsupported,
}

// VerdictOf returns the verdict of a check or a step that has ended with err, which may be nil.
func VerdictOf(err error) expect.Verdict {
	_, marked := errors.AsType[unmeasured](err)
	switch {
	case err == nil:
		return expect.Holds
	case marked || slices.ContainsFunc(ownFailures, func(own error) bool { return errors.Is(err, own) }):
		return expect.Unknown
	}
	return expect.Fails
}

// Err returns nil if a result holds, and otherwise an error with the same verdict.
func Err(r Result) error {
	switch r.Verdict {
	case expect.Holds:
		return nil
	case expect.Fails:
		return errors.New(r.Why)
	}
	return Unmeasured(errors.New(r.Why))
}

func unknown(err error) Result { return Result{Verdict: expect.Unknown, Why: err.Error()} }

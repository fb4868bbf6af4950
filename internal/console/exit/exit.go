// Package exit defines the exit codes of ddsctl, and the errors that select them.
package exit

import (
	"errors"
	"fmt"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Exit codes. Scripts and CI rely on them, so they must not change.
const (
	Done        = 0
	Failed      = 1
	Usage       = 2
	Unreachable = 3 // no container engine, or no permission to use it
	Unmet       = 4 // an expectation or a check failed
)

// Signalled plus a signal's number is the code that a shell reports for an interrupted command.
const Signalled = 128

// usageError marks an error in how ddsctl was called.
type usageError struct{ error }

func (u usageError) Unwrap() error { return u.error }

// AsUsage marks err as an error in how ddsctl was called. It returns nil if err is nil.
func AsUsage(err error) error {
	if err == nil {
		return nil
	}
	return usageError{err}
}

// Usagef returns an error in how ddsctl was called.
func Usagef(format string, args ...any) error {
	return usageError{fmt.Errorf(format, args...)}
}

// ErrUnmet is returned if a check failed and its details are already printed.
var ErrUnmet = errors.New("some checks failed")

// unmetError marks an error as a failed check, without changing its text.
type unmetError struct{ error }

func (u unmetError) Unwrap() []error { return []error{u.error, ErrUnmet} }

// AsUnmet marks err, which must not be nil, as the reason why a check has failed.
func AsUnmet(err error) error { return unmetError{err} }

// Code returns the documented exit code for an error.
func Code(err error) int {
	var usage usageError
	switch {
	case err == nil:
		return Done
	case errors.As(err, &usage):
		return Usage
	case errors.Is(err, engine.ErrUnreachable), errors.Is(err, engine.ErrPermission):
		return Unreachable
	case errors.Is(err, ErrUnmet):
		return Unmet
	default:
		return Failed
	}
}

// Status makes ddsctl exit with this code and no message, for example with the code of a command in a container.
type Status int

func (e Status) Error() string { return fmt.Sprintf("exit status %d", int(e)) }

// UnmetUnless returns the status Unmet, unless the checks have passed.
func UnmetUnless(passed bool) error {
	if passed {
		return nil
	}
	return Status(Unmet)
}

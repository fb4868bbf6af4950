package control

import (
	"context"
	"errors"
	"fmt"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// Codes of errors that callers may need to distinguish.
const (
	CodeFailed    = "failed"
	CodeMethod    = "unknown-method" // or arguments that the method cannot decode
	CodeArguments = "bad-arguments"
	CodeCanceled  = "canceled"
	CodeBusy      = "busy"
)

// ErrClosed means that the connection to the helper ended before the call did.
var ErrClosed = errors.New("the connection to the lab's helper was closed")

// ErrOtherVersion means that a helper and this ddsctl differ in version, and cannot work together.
var ErrOtherVersion = hint.Wrap(errors.New("another version of ddsctl started this lab"),
	"run `ddsctl lab up` again, or `ddsctl attach` if it is an attached project")

// Error is a handler's error as it is sent over the stream. It includes the hint, which hint.Of finds on the other
// side. A handler that returns an *Error (wrapped or not) chooses the Code.
type Error struct {
	Code string `json:"code"`
	Text string `json:"text"`
	Hint string `json:"hint,omitempty"`
}

func (e *Error) Error() string { return e.Text }

// Is reports a canceled call as context.Canceled, and an unknown one as ErrOtherVersion.
func (e *Error) Is(target error) bool {
	switch e.Code {
	case CodeCanceled:
		return target == context.Canceled
	case CodeMethod:
		return target == ErrOtherVersion
	}
	return false
}

// outgoing converts a handler's error into the form that is sent.
func outgoing(err error) *Error {
	out := &Error{Code: CodeFailed, Text: err.Error(), Hint: hint.Of(err)}
	var own *Error
	switch {
	case errors.As(err, &own):
		out.Code = own.Code
		if out.Hint == "" {
			out.Hint = own.Hint
		}
	case errors.Is(err, context.Canceled):
		out.Code = CodeCanceled
	}
	return out
}

// incoming converts a received error into a Go error with its hint.
func incoming(e *Error) error {
	switch {
	case e.Hint != "":
		return hint.Wrap(e, "%s", e.Hint)
	case e.Code == CodeMethod:
		return fmt.Errorf("%w: %w", ErrOtherVersion, e)
	}
	return e
}

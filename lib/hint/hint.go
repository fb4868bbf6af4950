// Package hint adds a next step to an error, separate from the description of what went wrong.
//
// The text of the error stays short and easy to search for. The hint is printed on its own line, at the one place where
// errors are shown to the user (cmd/ddsctl).
package hint

import (
	"errors"
	"fmt"
)

type hinted struct {
	err  error
	next string
}

func (h *hinted) Error() string { return h.err.Error() }
func (h *hinted) Unwrap() error { return h.err }

// Wrap returns err with a hint. It returns nil if err is nil.
func Wrap(err error, format string, args ...any) error {
	if err == nil {
		return nil
	}
	return &hinted{err: err, next: fmt.Sprintf(format, args...)}
}

// Of returns the outermost hint in err's chain, or "" if there is none.
func Of(err error) string {
	var h *hinted
	if errors.As(err, &h) {
		return h.next
	}
	return ""
}

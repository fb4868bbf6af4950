// Package hint adds a next step to an error, separate from the description of what went wrong.
//
// The text of the error stays short and easy to search for. The hint is printed on its own line, at the one place where
// errors are shown to the user (cmd/ddsctl).
package hint

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

type hinted struct {
	err   error
	steps []step
}

type step struct {
	text  string
	topic Topic
}

func (h *hinted) Error() string { return h.err.Error() }
func (h *hinted) Unwrap() error { return h.err }

// Topic is what a step of a hint sends the user to. A caller that knows it to be unavailable can leave the step out.
type Topic int

// The topics.
const (
	general Topic = iota
	Output        // what was printed before the hint
	Doctor        // the command that checks the machine
	Log           // the log of a container that still exists
)

// Wrap returns err with a hint. It returns nil if err is nil.
func Wrap(err error, format string, args ...any) error { return general.Wrap(err, format, args...) }

// Wrap is like the function Wrap, for a hint about this topic.
func (t Topic) Wrap(err error, format string, args ...any) error {
	return wrap(err, step{fmt.Sprintf(format, args...), t})
}

// Add returns err with a step about this topic at the end of its hint.
func (t Topic) Add(err error, format string, args ...any) error {
	return wrap(err, append(stepsOf(err), step{fmt.Sprintf(format, args...), t})...)
}

// Of returns the outermost hint in err's chain, or "" if there is none.
func Of(err error) string { return Without(err) }

// Without is like Of, but leaves out the steps about some topics.
func Without(err error, topics ...Topic) string {
	var texts []string
	for _, s := range stepsOf(err) {
		if s.text != "" && !slices.Contains(topics, s.topic) {
			texts = append(texts, s.text)
		}
	}
	return strings.Join(texts, "; ")
}

func wrap(err error, steps ...step) error {
	if err == nil {
		return nil
	}
	return &hinted{err: err, steps: steps}
}

func stepsOf(err error) []step {
	if h, ok := errors.AsType[*hinted](err); ok {
		return slices.Clone(h.steps)
	}
	return nil
}

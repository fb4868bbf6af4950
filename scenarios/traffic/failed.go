package traffic

import (
	"errors"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// FailedResponse is an HTTP response that counted as an error. Its secrets are masked.
type FailedResponse struct {
	Kind    string   `json:"kind"`
	Request string   `json:"request"` // label of the operation
	Status  int      `json:"status"`
	Headers []string `json:"headers"`
	Body    string   `json:"body"` // its start
}

// Limits for failed responses.
const (
	failedPerKind = 3
	failedBody    = 1000 // characters
)

// failedResponses keeps the first failed responses of each kind.
type failedResponses struct {
	mu     sync.Mutex
	first  []FailedResponse
	counts map[string]int
}

// FailedResponses returns the first three failed HTTP responses of each kind. They are not part of the Report, because
// they contain the server's data.
func (r *Run) FailedResponses() []FailedResponse {
	f := &r.engine.failed
	f.mu.Lock()
	defer f.mu.Unlock()
	all := slices.Clone(f.first)
	slices.SortStableFunc(all, func(a, b FailedResponse) int { return strings.Compare(a.Kind, b.Kind) })
	return all
}

// add keeps the result of describe, or reports that it has enough of this kind.
func (f *failedResponses) add(kind string, describe func() FailedResponse) (enough bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.counts[kind] >= failedPerKind {
		return true
	}
	if f.counts == nil {
		f.counts = map[string]int{}
	}
	f.counts[kind]++
	f.first = append(f.first, describe())
	return false
}

// keepFailed offers the response of a failed request to the engine. It returns the error for the report.
func (w *worker) keepFailed(err error) error {
	var failure *protocol.Failure
	if !errors.As(err, &failure) {
		return err
	}
	d, kind := w.drawer, failure.Kind
	if !slices.Contains(w.enoughOf, kind) && w.engine.failed.add(kind, func() FailedResponse {
		hide := func(text []byte) string {
			return printable(workload.Hide(d.hideNamed(string(text), &w.request), d.plan.spec))
		}
		body := []rune(hide(w.answer.Response.Body))
		if len(body) > failedBody {
			body = append(body[:failedBody], []rune("...")...)
		}
		op := d.plan.spec.Requested()[d.last]
		if op.Path == "" {
			target, _ := workload.ParseTarget(d.plan.spec.Target[w.target.index]) // is valid
			op.Path = "/" + strings.TrimPrefix(target.Path, "/")
		}
		return FailedResponse{Kind: kind, Request: op.Label(), Status: w.answer.Status, Body: string(body),
			Headers: strings.FieldsFunc(hide(w.answer.Response.Header), func(r rune) bool { return r == '\n' })}
	}) {
		w.enoughOf = append(w.enoughOf, kind)
	}
	if kind == protocol.KindBody && d.plan.named != nil { // it quotes the expected text
		return &protocol.Failure{Kind: kind, Text: d.hideNamed(failure.Text, &w.request)}
	}
	return err
}

// hideNamed replaces the values from the CSV file and the captured ones with their placeholders, if they are long enough
// to be secrets.
func (d *drawer) hideNamed(text string, r *protocol.Request) string {
	const shortest = 6
	if d.plan.named == nil {
		return text
	}
	for i, value := range r.Named {
		if i > 0 && len(value) >= shortest {
			text = strings.ReplaceAll(text, string(value), "{"+d.plan.named.names[i]+"}")
		}
	}
	return text
}

// printable replaces the characters that would control a terminal.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\r':
			return -1
		case r == '\n' || r == '\t' || unicode.IsGraphic(r):
			return r
		}
		return unicode.ReplacementChar
	}, text)
}

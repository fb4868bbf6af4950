package protocol

import (
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// expected is what an HTTP response must look like for a request to succeed.
type expected struct {
	statuses []int  // any below 400 if empty
	text     []byte // must occur in the body
	back     []int  // for each length of a partial match, the longest shorter one that is also possible (Knuth, Morris, Pratt)
	// varying takes the place of the text if that has placeholders.
	varying template
}

func newExpected(op workload.Operation, names []string) expected {
	e := expected{statuses: op.ExpectStatus}
	e.setText([]byte(op.ExpectBody))
	if t := httpTemplate(op.ExpectBody, names); !t.fixed() {
		e.varying = t
	}
	return e
}

func (e *expected) setText(text []byte) {
	e.text, e.back = text, append(e.back[:0], make([]int, len(text)+1)...)
	for i, n := 1, 0; i < len(e.text); i++ {
		for n > 0 && e.text[i] != e.text[n] {
			n = e.back[n]
		}
		if e.text[i] == e.text[n] {
			n++
		}
		e.back[i+1] = n
	}
}

// status reports whether a response with this status is a success.
func (e *expected) status(code int) bool {
	if len(e.statuses) == 0 {
		return code < 400
	}
	return slices.Contains(e.statuses, code)
}

// search looks for the expected text in a body that arrives in parts.
type search struct {
	want  *expected // nil if the body is not searched
	found int       // how much of the text the last bytes match
	size  int       // of the body so far
	own   expected  // has the text of the current request, if that varies
}

func (s *search) begin(e *expected, r *Request) {
	s.want, s.found, s.size = nil, 0, 0
	if e.varying != nil {
		s.own.setText(e.varying.append(s.own.text[:0], r))
		e = &s.own
	}
	if len(e.text) > 0 {
		s.want = e
	}
}

// see searches the next part of the body.
func (s *search) see(part []byte) {
	s.size += len(part)
	text := s.want.text
	for _, b := range part {
		if s.found == len(text) {
			return
		}
		for s.found > 0 && text[s.found] != b {
			s.found = s.want.back[s.found]
		}
		if text[s.found] == b {
			s.found++
		}
	}
}

// Write searches the next part of the body.
func (s *search) Write(part []byte) (int, error) {
	s.see(part)
	return len(part), nil
}

// result returns an error if the text did not occur. It does not quote the body, because reports show the error.
func (s *search) result() error {
	if s.want == nil || s.found == len(s.want.text) {
		return nil
	}
	if s.size == 0 {
		return &Failure{Kind: KindBody, Text: fmt.Sprintf("the response has no body, so it does not contain %#.80q", s.want.text)}
	}

	text := fmt.Sprintf("the response does not contain %#.80q; it has %s", s.want.text, numfmt.Bytes(float64(s.size)))
	return &Failure{Kind: KindBody, Text: text}
}

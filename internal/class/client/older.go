package client

import (
	"errors"
	"maps"
	"net/http"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// olderServer reports whether a server refused a submission because it does not know a field of it.
func olderServer(err error) bool {
	var refusal *Refusal
	return errors.As(err, &refusal) && refusal.Status == http.StatusBadRequest && strings.Contains(refusal.Text, "unknown field")
}

// withoutParts returns a submission without the evidence of tasks that are done in part, and whether it had any.
func withoutParts(s class.Submission) (_ class.Submission, had bool) {
	s.Exercises, s.Parts = maps.Clone(s.Exercises), nil
	for id, e := range s.Exercises {
		had = had || e.Part != ""
		e.Part = ""
		s.Exercises[id] = e
	}
	return s, had
}

// forOlderServer returns a submission with the fields that the first released server knows. It expects evidence for each
// digest, so the digests of evidence that is too large are left out as well.
func forOlderServer(s class.Submission) class.Submission {
	s.Exercises = maps.Clone(s.Exercises)
	for id, e := range s.Exercises {
		if e.Size > 0 {
			e.Evidence = ""
		}
		e.Size, e.Wrong, e.LabVersion = 0, nil, ""
		s.Exercises[id] = e
	}
	return s
}

// forRoster adds the next step to the error of a server that does not know all identifiers of a roster.
func forRoster(err error) error {
	if olderServer(err) {
		return hint.Wrap(err, "the server is too old to store all identifiers of this list: start it again with this version of ddsctl")
	}
	return err
}

package class

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Limits of a submission. They bound what a student can make the server store at once. The server itself limits how
// often.
const (
	MaxBody          = 768 << 10 // size of a submission as JSON, in bytes
	MaxExercises     = 100       // exercises per submission
	MaxEvidence      = 20        // pieces of evidence per submission
	MaxAnswers       = 200       // answers per submission
	MaxEvidenceBytes = 64 << 10  // compressed size of a piece of evidence, in bytes
	MaxName          = 64        // characters in a student's name
	maxCount         = 100_000   // attempts or hints per exercise
	maxWorth         = 100       // points per exercise, as in lab.yaml
)

// ErrMalformed means that a submission or a name is invalid.
var ErrMalformed = errors.New("malformed")

// MalformedError is an ErrMalformed with its reason, such as "name: it is empty".
type MalformedError struct{ Reason string }

func (e MalformedError) Error() string { return ErrMalformed.Error() + " " + e.Reason }
func (MalformedError) Unwrap() error   { return ErrMalformed }

func malformed(format string, args ...any) error { return MalformedError{fmt.Sprintf(format, args...)} }

var (
	keyPattern = lazyre.New(`^[0-9a-f]{32}$`)
	idPattern  = lazyre.New(`^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$`)
	whoPattern = lazyre.New(`^[0-9a-f]{16}$`)
	sumPattern = lazyre.New(`^[0-9a-f]{64}$`)
)

// ID reports whether a text is a valid name for a lab or an exercise.
func ID(text string) bool { return idPattern.MatchString(text) }

// StudentID reports whether a text is a valid student ID. Other texts are never logged as IDs, because they might be
// misplaced tokens.
func StudentID(text string) bool { return whoPattern.MatchString(text) }

// Check returns an error if a submission is invalid. The error wraps ErrMalformed.
func (s Submission) Check() error {
	bad := func(format string, args ...any) error {
		return malformed("submission: %s", fmt.Sprintf(format, args...))
	}
	pieces := len(s.Evidence) + len(s.Parts) + len(s.Attempts)
	switch {
	case s.Version != Version:
		return bad("version %d is not supported; this server supports version %d", s.Version, Version)
	case !keyPattern.MatchString(s.Key):
		return bad("the key must have 32 hexadecimal digits")
	case !ID(s.Lab):
		return bad("%.80q is not a valid lab name", s.Lab)
	case len(s.Exercises) == 0:
		return bad("no exercises")
	case len(s.Exercises) > MaxExercises:
		return bad("%d exercises; the maximum is %d", len(s.Exercises), MaxExercises)
	case pieces > MaxEvidence:
		return bad("%d pieces of evidence; the maximum is %d", pieces, MaxEvidence)
	}
	for id, e := range s.Exercises {
		switch {
		case !ID(id):
			return bad("%.80q is not a valid exercise name", id)
		case e.Attempts < 0 || e.Attempts > maxCount || e.Hints < 0 || e.Hints > maxCount:
			return bad("%s: %d attempts and %d hints are out of range", id, e.Attempts, e.Hints)
		case e.Worth < 1 || e.Worth > maxWorth:
			return bad("%s: worth %d points; the range is 1 to %d", id, e.Worth, maxWorth)
		case math.IsNaN(e.Points) || e.Points < 0 || e.Points > float64(e.Worth):
			return bad("%s: %g points of %d are out of range", id, e.Points, e.Worth)
		case e.Size < 0 || e.Wrong != nil && (*e.Wrong < 0 || *e.Wrong > maxCount):
			return bad("%s: the size of the evidence or the number of wrong answers is out of range", id)
		case e.LabVersion != "" && !versionPattern.MatchString(e.LabVersion):
			return bad("%s: the version of the lab must have 16 hexadecimal digits", id)
		case e.Evidence != "" && !sumPattern.MatchString(e.Evidence), e.Part != "" && !sumPattern.MatchString(e.Part):
			return bad("%s: the digest of the evidence must have 64 hexadecimal digits", id)
		}
	}
	answers := 0
	for id, list := range s.Answers {
		_, known := s.Exercises[id]
		if !known || slices.ContainsFunc(list, func(a Answer) bool { return !a.valid() }) {
			return bad("the answers to %.80q are invalid", id)
		}
		answers += len(list)
	}
	if answers > MaxAnswers {
		return bad("%d answers; the maximum is %d", answers, MaxAnswers)
	}
	for id, e := range s.Evidence {
		state, known := s.Exercises[id]
		switch {
		case !known || state.Passed == nil:
			return bad("there is evidence for %.80q, which was not passed", id)
		case len(e.Gzip) == 0 || len(e.Gzip) > MaxEvidenceBytes:
			return bad("%s: %d bytes of evidence; the range is 1 to %d", id, len(e.Gzip), MaxEvidenceBytes)
		case e.Digest != state.Evidence || e.Digest == "":
			return bad("%s: the evidence does not match its digest", id)
		}
	}
	for id, e := range s.Parts {
		state := s.Exercises[id]
		switch {
		case state.Passed != nil || e.Digest != state.Part || e.Digest == "":
			return bad("the evidence for a part of %.80q does not match its digest", id)
		case len(e.Gzip) == 0 || len(e.Gzip) > MaxEvidenceBytes:
			return bad("%s: %d bytes of evidence; the range is 1 to %d", id, len(e.Gzip), MaxEvidenceBytes)
		}
	}
	for id, e := range s.Attempts {
		_, known := s.Exercises[id]
		switch {
		case !known || !sumPattern.MatchString(e.Digest):
			return bad("the attempt at %.80q lacks its exercise or its digest", id)
		case len(e.Gzip) == 0 || len(e.Gzip) > MaxEvidenceBytes:
			return bad("%s: %d bytes of source; the range is 1 to %d", id, len(e.Gzip), MaxEvidenceBytes)
		}
	}
	return nil
}

// Record returns the submission in its stored form.
func (s Submission) Record(student string, received time.Time) (Record, error) {
	stored, imported := received, s.Import
	if imported != nil {
		stored = imported.Time
	}
	s.Import = nil
	text, err := json.Marshal(s)
	if err != nil {
		return Record{}, err
	}
	sum := sha256.Sum256(text)
	return Record{
		Student: student, Received: received, Digest: hex.EncodeToString(sum[:]),
		Key: s.Key, Lab: s.Lab, Time: s.Time, Exercises: s.Exercises, Answers: s.Answers,
		Attempts: digestsOf(s.Attempts), Stored: stored, Import: imported,
	}, nil
}

func digestsOf(pieces map[string]Evidence) map[string]string {
	if len(pieces) == 0 {
		return nil
	}

	digests := map[string]string{}
	for id, e := range pieces {
		digests[id] = e.Digest
	}
	return digests
}

func round(v float64) float64 { return math.Round(v*100) / 100 }

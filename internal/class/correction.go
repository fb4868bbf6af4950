package class

import (
	"fmt"
	"math"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// Answer is a student's answer to a question, right or wrong. It is stored, so that the question can be
// graded again with a corrected answer key.
type Answer struct {
	// Key is that of the choice, or the number, in the form of the question that Seed and LabVersion name.
	Key        string `json:"key"`
	Seed       string `json:"seed,omitempty"`
	LabVersion string `json:"lab_version,omitempty"`
	// Right is what the student's machine found.
	Right bool `json:"right,omitempty"`
	// Before is the number of other answers, and Hints the number of hints, that came before it.
	Before int `json:"before,omitempty"`
	Hints  int `json:"hints,omitempty"`
}

func (a Answer) valid() bool {
	isDigest := func(text string) bool { return text == "" || versionPattern.MatchString(text) }
	inRange := min(a.Before, a.Hints) >= 0 && max(a.Before, a.Hints) <= maxCount
	return ID(a.Key) && isDigest(a.Seed) && isDigest(a.LabVersion) && inRange
}

// Regrade is the instructor's decision that the answer key of a version also applies to the answers in all versions
// that the class has offered until a time.
type Regrade struct {
	Lab        string    `json:"lab"`
	Exercise   string    `json:"exercise"`
	LabVersion string    `json:"lab_version,omitempty"`
	Time       time.Time `json:"time"`
	// Restored is set when a later regrading is undone. From then on, an undo must name this one.
	Restored bool `json:"restored,omitempty"`
}

// ID identifies a regrading. All questions that one request has regraded share it.
func (r Regrade) ID() string { return Digest([]byte(r.Time.UTC().Format(time.RFC3339Nano)))[:8] }

// RegradeRequest is the body of POST /api/regrade.
type RegradeRequest struct {
	// Exercises lists whole labs (LAB) and single questions (LAB/EXERCISE).
	Exercises []string `json:"exercises"`
	// Undo takes back their regrading with this ID. Without an ID, it takes back the last one, unless that is Restored.
	Undo bool   `json:"undo,omitempty"`
	ID   string `json:"id,omitempty"`
	// DryRun reports what would change, and changes nothing.
	DryRun bool `json:"dry_run,omitempty"`
}

// Regraded is what a regrading changes. `class regrade -o json` prints it, so its JSON must stay compatible.
type Regraded struct {
	// ID is that of the new regrading. It is "" if none was stored.
	ID string `json:"id,omitempty"`
	// Exercises lists the questions as LAB/EXERCISE.
	Exercises []string     `json:"exercises"`
	Changes   []MarkChange `json:"changes"`
	// Unstored lists the students who have given wrong answers that an older ddsctl has only counted.
	Unstored []string `json:"unstored"`
}

// MarkChange is a student's points in an exercise before and after a regrading.
type MarkChange struct {
	Student  string  `json:"student"` // the ID
	Name     string  `json:"name"`
	Lab      string  `json:"lab"`
	Exercise string  `json:"exercise"`
	Before   float64 `json:"before"`
	After    float64 `json:"after"`
	Worth    int     `json:"worth"`
}

// SetMark is a mark that the instructor has set. It replaces the calculated points.
type SetMark struct {
	Lab      string  `json:"lab"`
	Exercise string  `json:"exercise"`
	Points   float64 `json:"points"`
	// Worth is what the exercise was worth then. The server sets it.
	Worth  int    `json:"worth,omitempty"`
	Reason string `json:"reason"`
	// Time is when it was set, or zero in older classes. The server sets it.
	Time time.Time `json:"time,omitzero"`
	// Comment, unless it is nil, makes this a comment on the student's work, which changes no points. It replaces an
	// earlier comment, and an empty one only removes that.
	Comment *string `json:"comment,omitempty"`
}

// ID identifies a mark among those that were set in its exercise.
func (m SetMark) ID() string {
	return Digest(fmt.Appendf(nil, "%s %g %s", m.Time.UTC().Format(time.RFC3339Nano), m.Points, m.Reason))[:16]
}

// String returns a grade as in `0.5 of 2 points (oral exam)`.
func (m SetMark) String() string {
	return fmt.Sprintf("%g of %d points (%s)", m.Points, m.Worth, m.Reason)
}

// Undone is the response to an undo.
type Undone struct {
	// Marks are those that were taken back, the latest first.
	Marks []SetMark `json:"marks"`
	// Restored is the earlier mark that applies again, or nil.
	Restored *SetMark `json:"restored,omitempty"`
}

// The maximum numbers of characters in the reason for a mark, and in a comment.
const maxReason, maxComment = 200, 1000

// ErrTooLong is the error for a mark that is too large to be read and checked.
var ErrTooLong = fmt.Errorf("the text is too long: the maximum is %d characters for a comment, and %d for a reason",
	maxComment, maxReason)

// Check returns an error if the points, the reason or the comment are invalid.
func (m SetMark) Check() error {
	switch {
	case m.Comment != nil:
		return checkLine("comment", *m.Comment, maxComment)
	case math.IsNaN(m.Points) || m.Points < 0 || m.Points > float64(m.Worth):
		return fmt.Errorf("%s/%s cannot get %g points; the range is 0 to %d", m.Lab, m.Exercise, m.Points, m.Worth)
	case strings.TrimSpace(m.Reason) == "":
		return fmt.Errorf("a grade for %s/%s needs a reason", m.Lab, m.Exercise)
	}
	return checkLine("reason", m.Reason, maxReason)
}

// checkLine allows all kinds of spaces, because text that is pasted from a word processor often has them.
func checkLine(what, text string, maxLength int) error {
	if length := utf8.RuneCountInString(text); length > maxLength {
		return fmt.Errorf("the %s has %d characters, and the maximum is %d", what, length, maxLength)
	}

	for i, r := range []rune(text) {
		switch {
		case r == '\n' || r == '\r':
			return fmt.Errorf("the %s must be one line", what)
		case !printable(r) && !unicode.Is(unicode.Zs, r):
			return fmt.Errorf("the %s has the invisible character %U at position %d; delete it", what, r, i+1)
		}
	}
	return nil
}

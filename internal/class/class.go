// Package class defines the data of a classroom: students, their submissions, and the stored records. Related packages:
//
//	class/roster     reads an instructor's list of students
//	class/secret     creates, hashes and compares tokens
//	class/store      stores a class in embedded or external etcd
//	class/board      summarizes submissions: roster, progress, hardest exercises, export
//	class/gradebook  writes the marks for spreadsheets, Moodle and Canvas
//	class/assign     reads and describes due times, extensions and rules for marks
//	class/server     the web page and the API, with limits and the audit log; it grades evidence again
//	class/client     the API client for students and instructors
//	class/outbox     keeps submissions on the student's disk until the server has them
package class

import (
	"time"

	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// Version is the version of Submission that this package writes.
const Version = 1

// Student is a student of the class.
type Student struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	// Joined is zero for a student of the roster who has not joined yet.
	Joined time.Time `json:"joined"`
	// Family is the part of the name by which students are sorted. Number is the university's own ID of the student. They,
	// Email, Group and Accounts come from the instructor's roster. Group can name several groups: see [Groups].
	Family string `json:"family,omitempty"`
	Number string `json:"number,omitempty"`
	Email  string `json:"email,omitempty"`
	Group  string `json:"group,omitempty"`
	Accounts
	// Secret is the hash of the student's secret. Only the student has the secret itself.
	Secret secret.Hashed `json:"secret"`
	// Reopened is set by a reset: the personal link of a student who has joined works once more.
	Reopened bool `json:"reopened,omitempty"`
	// Dropped is set while the student is left out of the roster and the exports. The work stays.
	Dropped bool `json:"dropped,omitempty"`
	// Merged has the IDs of the student's other records, separated by spaces. Each of them has the student's ID in
	// MergedInto, and its submissions count for that student.
	Merged     string `json:"merged,omitempty"`
	MergedInto string `json:"merged_into,omitempty"`
	// Upload is nil if everything that the student has handed in could be used.
	Upload *Upload `json:"upload,omitempty"`
	// Uploaded is when an import last had a work file of the student, even one without new work.
	Uploaded time.Time `json:"uploaded,omitzero"`
	// WithoutWork has the assignments, separated by spaces, that the instructor grades without work of the student.
	WithoutWork string `json:"without_work,omitempty"`
}

// Submission is what a student submits: the state of one lab's exercises at one time.
type Submission struct {
	Version int `json:"version"`
	// Key identifies the submission: 32 hexadecimal digits. A submission that is sent again has the same key, and
	// counts once.
	Key string `json:"key"`
	Lab string `json:"lab"`
	// Time is when the submission was created, by the student's clock.
	Time      time.Time           `json:"time"`
	Exercises map[string]Exercise `json:"exercises"`
	// Evidence is the data collected from the lab when an exercise was passed, by exercise.
	Evidence map[string]Evidence `json:"evidence,omitempty"`
	// Answers are those to questions, by exercise and in their order. They may be missing.
	Answers map[string][]Answer `json:"answers,omitempty"`
	// Parts is the evidence of tasks that are done only in part, by exercise. It may be missing.
	Parts map[string]Evidence `json:"parts,omitempty"`
	// Attempts has the source of the last attempt at tasks that are not passed yet, by exercise. It earns no points,
	// and a class keeps only the newest one. It may be missing.
	Attempts map[string]Evidence `json:"attempts,omitempty"`
	// Import is set by the instructor, if the submission is from a file. It is no part of the Record's digest.
	Import *Import `json:"import,omitempty"`
}

// Exercise is a student's state in one exercise.
type Exercise struct {
	Attempts int `json:"attempts"`
	// Points are the points of the best attempt after the deduction for hints. Worth is the maximum.
	Points float64 `json:"points"`
	Worth  int     `json:"worth"`
	Hints  int     `json:"hints,omitempty"`
	// Revealed is when the answer was first revealed and Passed when the exercise was first passed, by the student's
	// clock.
	Revealed *time.Time `json:"revealed,omitempty"`
	Passed   *time.Time `json:"passed,omitempty"`
	// Evidence is the hexadecimal SHA-256 of the evidence, or "" if there is none.
	Evidence string `json:"evidence,omitempty"`
	// Size is the size in bytes of evidence that is too large to submit. It is 0 for all other evidence.
	Size int `json:"size,omitempty"`
	// Wrong is the number of different wrong answers to a question before it was passed, or nil if the submission
	// does not report it.
	Wrong *int `json:"wrong,omitempty"`
	// LabVersion is the version of the lecturer's lab that the evidence is from, or "" for the catalogue's.
	LabVersion string `json:"lab_version,omitempty"`
	// Part is the SHA-256 of the evidence for the points of a task that is not passed yet, or "".
	Part string `json:"part,omitempty"`
}

// Evidence is the evidence of a passed attempt (exercise.Evidence as JSON), compressed.
type Evidence struct {
	// Digest is the hexadecimal SHA-256 of the JSON.
	Digest string `json:"digest"`
	Gzip   []byte `json:"gzip"`
}

// Record is a stored submission. Evidence is stored separately.
type Record struct {
	Student  string    `json:"student"`
	Received time.Time `json:"received"`
	// Digest is the digest of the original submission. A submission with the same key but other contents is refused.
	Digest    string              `json:"digest"`
	Key       string              `json:"key"`
	Lab       string              `json:"lab"`
	Time      time.Time           `json:"time"`
	Exercises map[string]Exercise `json:"exercises"`
	Answers   map[string][]Answer `json:"answers,omitempty"`
	// Attempts has the digests of the submission's Attempts.
	Attempts map[string]string `json:"attempts,omitempty"`
	// Stored is when the class stored the record, by its own clock. It is zero if that is not known.
	Stored time.Time `json:"stored,omitzero"`
	// Import is set if the submission is from a file. Received is then by the student's clock.
	Import *Import `json:"import,omitempty"`
	// Trusted is set if the points count without their evidence, and OwnClock if Received may be the student's own
	// claim although there is no Import. Only Migrated sets them.
	Trusted, OwnClock bool `json:"-"`
}

// Migrated returns a loaded record in today's form. A stored record is never rewritten, so the store calls this
// whenever it reads one.
//
// Versions that did not write Stored gave points without evidence, and those stay. They also imported work files
// without saying so.
func (r Record) Migrated() Record {
	if r.Stored.IsZero() {
		r.Trusted = true
		r.OwnClock = r.Received.Equal(r.Time)
	}
	return r
}

// Receipt is the response that the student gets. It depends only on the Record, so sending a submission again returns
// the same receipt.
type Receipt struct {
	Key      string    `json:"key"`
	Lab      string    `json:"lab"`
	Received time.Time `json:"received"`
	Passed   int       `json:"passed"`
	Points   float64   `json:"points"`
	// Attempts is the number of the submission's Attempts.
	Attempts int `json:"attempts,omitempty"`
}

// Receipt returns the receipt for a record.
func (r Record) Receipt() Receipt {
	out := Receipt{Key: r.Key, Lab: r.Lab, Received: r.Received, Attempts: len(r.Attempts)}
	for _, e := range r.Exercises {
		out.Points += e.Points
		if e.Passed != nil {
			out.Passed++
		}
	}
	out.Points = round(out.Points)
	return out
}

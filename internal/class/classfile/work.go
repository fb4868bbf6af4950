package classfile

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// maxSubmissions is as many as a class keeps for one student.
const maxSubmissions = 5_000

// Work is the work file: the submissions that a student's program would have sent to a server, the oldest first.
type Work struct {
	// Class and Made are those of the class file. Made is zero if the student has joined through the server.
	Class string    `json:"class"`
	Made  time.Time `json:"made,omitzero"`
	// Student is the student's ID, and Name what the student has typed to join.
	Student     string             `json:"student"`
	Name        string             `json:"name"`
	Submissions []class.Submission `json:"-"`
}

// FileName returns the usual name of the file.
func (w Work) FileName() string {
	name, _, _ := strings.Cut(w.Name, "@")
	words := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !isLetter(r) })
	return "work-" + strings.Join(words, "-") + Extension
}

// Encode returns the contents of the file.
func (w Work) Encode() ([]byte, error) {
	if len(w.Submissions) > maxSubmissions {
		return nil, fmt.Errorf("it would have more than %d submissions", maxSubmissions)
	}
	values := []any{w}
	for _, s := range w.Submissions {
		values = append(values, s)
	}
	return encode(workFormat, maxWork, values...)
}

// ReadWork reads a work file. All of its submissions are valid.
func ReadWork(file io.Reader) (w Work, err error) {
	values, err := open(file, workFormat, maxWork)
	if err != nil {
		return w, err
	}
	if err := values.Decode(&w); err != nil {
		return w, damaged(err)
	}
	for {
		s, err := readSubmission(values)
		switch {
		case errors.Is(err, io.EOF):
			return w, nil
		case err != nil:
			return w, damaged(err)
		case len(w.Submissions) == maxSubmissions:
			return w, fmt.Errorf("it has more than %d submissions", maxSubmissions)
		}
		w.Submissions = append(w.Submissions, s)
	}
}

func readSubmission(values *json.Decoder) (s class.Submission, err error) {
	var text json.RawMessage
	if err := values.Decode(&text); err != nil {
		return s, err
	}
	if len(text) > class.MaxBody {
		return s, errors.New("a submission is too large")
	}
	if err := json.Unmarshal(text, &s); err != nil {
		return s, err
	}
	return s, s.Check()
}

// Package answer creates the submissions of a class for the benchmarks, from the real evidence of one measured answer.
package answer

import (
	"bytes"
	"encoding/json"
	"io"
	"strconv"
	"time"

	"github.com/klauspost/compress/gzip"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// Template is evidence with placeholders for what differs between labs and students.
type Template struct {
	evidence exercise.Evidence
	text     []byte
}

// Read reads the JSON of a piece of evidence.
func Read(r io.Reader) (t Template, err error) {
	if err := json.NewDecoder(r).Decode(&t.evidence); err != nil {
		return t, err
	}

	t.evidence.Lab, t.evidence.LabVersion = "LAB", "VERSION"
	for _, s := range t.evidence.Measure.Snapshots {
		if len(s.Nodes) > 0 {
			s.Nodes[0].ID = "CONTAINER"
		}
	}
	t.text, err = json.Marshal(t.evidence)
	return t, err
}

// Submission returns a correct answer in a lab, worth 3 points. Submissions with the same number have the same
// measurements.
func (t Template) Submission(packer *gzip.Writer, o class.Offer, number int) class.Submission {
	e, text := t.evidence, t.text
	now, from := time.Now().UTC(), e.Measure.From
	for old, own := range map[string]string{
		"LAB": o.Lab, "VERSION": o.Version, "CONTAINER": o.Lab + "-" + strconv.Itoa(number),
		e.Time.Format(time.RFC3339Nano): now.Format(time.RFC3339Nano),
		from.Format(time.RFC3339Nano):   from.Add(-time.Duration(number)).Format(time.RFC3339Nano),
	} {
		text = bytes.ReplaceAll(text, []byte(old), []byte(own))
	}

	var packed bytes.Buffer
	packer.Reset(&packed)
	_, _ = packer.Write(text) // a buffer accepts everything
	_ = packer.Close()

	state := class.Exercise{Attempts: 1, Points: 3, Worth: 3, Passed: &now, Wrong: new(0)}
	state.Evidence, state.LabVersion = class.Digest(text), o.Version
	return class.Submission{
		Version: class.Version, Key: secret.Key(), Lab: o.Lab, Time: now,
		Exercises: map[string]class.Exercise{e.Exercise: state},
		Evidence:  map[string]class.Evidence{e.Exercise: {Digest: state.Evidence, Gzip: packed.Bytes()}},
	}
}

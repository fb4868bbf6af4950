// Package timing knows how long the steps of the catalogue's lessons took, mostly in runs of `ddsctl lab test`.
//
// A time is found by a fingerprint of what the step runs. So it also applies to a copy of a lab, and no longer applies
// when the step changes. `make times` updates the table.
package timing

import (
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"encoding/json"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Table contains the measured times by "LAB/STEP". A step is named by its title, or by the ID of its exercise.
type Table map[string]Entry

// Entry is the time of one step.
type Entry struct {
	Key     Key `json:"key"`
	Seconds int `json:"seconds"`
}

// Key is a fingerprint of what a step runs. It does not depend on wording.
type Key string

//go:embed measured.json
var measuredJSON []byte

var measured = sync.OnceValue(func() (table Table) {
	_ = json.Unmarshal(measuredJSON, &table) // a test reads the file
	return table
})

// Measured returns how long a step took, or 0 if it has not been measured. Equal steps of several labs get the longest
// of their times.
func Measured(key Key) time.Duration {
	seconds := 0
	for _, entry := range measured() {
		if entry.Key == key {
			seconds = max(seconds, entry.Seconds)
		}
	}
	return time.Duration(seconds) * time.Second
}

// OfExercise returns the key for the measurement of a question, or for the checks of a task.
func OfExercise(ex format.Exercise) Key {
	if ex.Predict != nil && ex.Predict.Number != nil {
		personal := ex.Drawn != nil // its window never ends early
		return keyOf(ex.ID, ex.Variant, ex.Predict.Number.Measure, personal)
	}
	return keyOf(ex.ID, ex.Variant, ex.Checks())
}

// OfCommands returns the key for a step without an exercise. declared may be nil.
func OfCommands(commands []string, declared *format.LessonStep) Key {
	return keyOf(commands, declared)
}

func keyOf(parts ...any) Key {
	sum := sha256.Sum256([]byte(format.OmitWording(parts...)))
	return Key(hex.EncodeToString(sum[:8]))
}

package exercise

import (
	"encoding/json"
	"math"
	"testing"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// FuzzGrade checks that any evidence from a student gets a grade between zero and the worth of the exercise.
func FuzzGrade(f *testing.F) {
	for _, seed := range []string{
		`{}`, `{"version":1,"answer":"a","measure":{"ran":true,"output":"12 keys"}}`, `{"answer":"1e400","measure":{"snapshots":[{}]}}`,
		`{"checks":[{"ran":true,"exit":0,"output":"OK"},{"read":true,"file":"x"},{"snapshots":[{"time":"2026-01-01T00:00:00Z"}]},{"recorded":true,"history":[{}]}]}`,
		`{"checks":[{"problem":"gone"},{"blunt":"kill"}],"measure":{"from":"2026-01-02T00:00:00Z","to":"2026-01-01T00:00:00Z","snapshots":[{"traffic":[{"workload":"w","achieved":-1}]}]}}`,
	} {
		f.Add([]byte(seed))
	}
	var exercises []format.Exercise
	for _, slug := range []string{"sharded-redis", "topz"} {
		lab, err := labs.Open(f.Context(), slug, labs.Options{})
		if err != nil {
			f.Fatal(err)
		}
		exercises = append(exercises, lab.Format.Exercises...)
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var e Evidence
		if json.Unmarshal(text, &e) != nil {
			return
		}
		for _, ex := range exercises {
			if ex.Predict != nil && CheckAnswer(ex, e.Answer) != nil {
				continue // it is rejected before grading
			}
			r := Grade(ex, e)
			if r.Points < 0 || r.Points > float64(r.Worth) || math.IsNaN(r.Points) {
				t.Fatalf("%s: %v points of %v", ex.ID, r.Points, r.Worth)
			}
			if _, err := json.Marshal(r); err != nil {
				t.Fatalf("%s: %v", ex.ID, err)
			}
		}
	})
}

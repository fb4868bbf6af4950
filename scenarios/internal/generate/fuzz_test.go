package generate

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// FuzzNext checks that the arrivals of every valid workload move forward in time, and that the next arrival is found
// quickly, however rare arrivals are.
func FuzzNext(f *testing.F) {
	for _, seed := range []string{
		`{"rate":100}`, `{"process":"poisson","rate":0.001}`, `{"process":"ramp","rate":0,"to":10,"over":"10s"}`,
		`{"process":"step","steps":[{"rate":0,"for":"1s"},{"rate":5,"for":"2s"}],"repeat":true}`,
		`{"process":"step","steps":[{"rate":1e-300,"for":"1ns"}],"repeat":true}`,
		`{"process":"trace","rates":[1,0,3],"interval":"1s","repeat":true,"random":true}`,
		`{"process":"trace","at":["0s","10ms","1s"],"repeat":true}`, `{"process":"trace","at":["0s"],"repeat":true}`,
	} {
		f.Add([]byte(seed), uint64(1))
	}
	f.Fuzz(func(t *testing.T, text []byte, seed uint64) {
		var arrival workload.Arrival
		if json.Unmarshal(text, &arrival) != nil {
			return
		}
		spec := workload.Spec{Target: workload.Targets{"http://a/"}, Arrival: arrival}
		if spec.Validate() != nil {
			return
		}
		s := NewSchedule(arrival, seed)
		var last time.Duration
		for range 1000 {
			at, ok := s.Next()
			if !ok {
				return
			}
			if at < last {
				t.Fatalf("an arrival at %v after one at %v", at, last)
			}
			last = at
		}
	})
}

package board

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ddsctl/ddsctl/internal/class"
)

// BenchmarkView summarizes a large course: 1,000 students who have passed 60 exercises each, with 15 fingerprints per
// piece of evidence.
func BenchmarkView(b *testing.B) {
	var labs []Lab
	for i := range 12 {
		lab := Lab{Slug: fmt.Sprint("lab-", i)}
		for j := range 5 {
			lab.Exercises = append(lab.Exercises, Exercise{ID: fmt.Sprint("exercise-", j), Worth: 5})
		}
		labs = append(labs, lab)
	}
	judged := map[string]class.Judgement{}
	whole := New(Course{Labs: labs, Judged: func(_, _, digest string) (class.Judgement, bool) { j, ok := judged[digest]; return j, ok }})
	for i := range 1000 {
		who := fmt.Sprint(i)
		whole.Join(class.Student{ID: who, Name: who})
		for _, lab := range labs {
			exercises := map[string]class.Exercise{}
			for _, x := range lab.Exercises {
				digest := who + lab.Slug + x.ID
				var prints []string
				for k := range 15 {
					prints = append(prints, fmt.Sprintf("%s-%d", digest, k))
				}
				judged[digest] = class.Judgement{Verdict: class.Confirmed, Points: 5, Measured: strings.Join(prints, " ")}
				exercises[x.ID] = class.Exercise{Attempts: 1, Points: 5, Worth: 5, Passed: at(1), Evidence: digest}
			}
			whole.Submit(record(who, lab.Slug, lab.Slug, 1, exercises))
		}
	}
	whole.View() // indexes the fingerprints, which happens once
	for b.Loop() {
		if v := whole.View(); v.Students[0].Points != 300 {
			b.Fatal(v.Students[0])
		}
	}
}

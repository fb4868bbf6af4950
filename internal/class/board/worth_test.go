package board

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestAStoredGradeKeepsItsShareWhenAnUpdateChangesThePoints(t *testing.T) {
	for name, c := range map[string]struct {
		kind             Kind
		then, now, hints int
		claimed, want    float64
		isPartial        bool
	}{
		"raised":              {kind: Choice, then: 4, now: 8, claimed: 4, want: 8},
		"lowered":             {kind: Choice, then: 4, now: 2, claimed: 2, want: 1},
		"lowered, with hint":  {kind: Choice, then: 4, now: 2, claimed: 3, hints: 1, want: 1.5},
		"a part of a task":    {kind: Task, then: 4, now: 8, claimed: 1, want: 2, isPartial: true},
		"an invented maximum": {kind: Task, then: 2, now: 8, claimed: 1, want: 1, isPartial: true},
	} {
		t.Run(name, func(t *testing.T) {
			stored := class.Judgement{Verdict: class.Confirmed, Points: 4, Criteria: "old"}
			sent := class.Exercise{Attempts: 1, Points: c.claimed, Worth: c.then, Hints: c.hints}
			if c.isPartial {
				stored = class.Judgement{Verdict: class.Contradicted, Points: c.claimed, Criteria: "old"}
				sent.Part = "digest"
			} else {
				sent.Passed = at(10)
				sent.Evidence = "digest"
			}
			b := New(Course{
				Labs:           []Lab{{Slug: "quiz", Exercises: []Exercise{{ID: "q", Worth: c.now, Kind: c.kind}}}},
				Judged:         func(_, _, _ string) (class.Judgement, bool) { return stored, true },
				HintCost:       func(_, _ string, hints int) int { return hints },
				ReleasedWorths: func(_, _ string) map[string]int { return map[string]int{"old": 4} },
			})
			b.Join(class.Student{ID: "ada"})
			record := class.Record{Student: "ada", Received: *at(10)}
			record.Lab = "quiz"
			record.Exercises = map[string]class.Exercise{"q": sent}
			b.Submit(record)

			m := b.Marks("ada")[0]
			require.Equal(t, []any{c.want, c.now, true}, []any{m.Points, m.Worth, m.Counts}, m.Why)
		})
	}
}

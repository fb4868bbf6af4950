package store

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestDamagedEvidenceUnderAnotherStudentsDigestChangesNoJudgement(t *testing.T) {
	right := class.Judgement{Verdict: class.Confirmed, Criteria: "rules"}
	damaged := class.Judgement{Verdict: class.Contradicted}
	for _, order := range [][]class.Judgement{{right, damaged}, {damaged, right}} {
		q := NewJudgementQueue()
		for i, j := range order {
			q.Add(class.Record{Student: fmt.Sprint(i), Exercises: map[string]class.Exercise{"x": {Evidence: "d"}}})
			p, _ := q.Next()
			_, isStored := q.Settle(p, j)
			require.Equal(t, j == right, isStored)
		}
		found, _ := q.Known("", "x", "d")
		require.Equal(t, right, found)
	}
}

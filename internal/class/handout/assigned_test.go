package handout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestALabIsWithheldUntilOneOfItsPartsIsAssigned(t *testing.T) {
	offers := []class.Offer{{Lab: "exam"}, {Lab: "quiz"}, {Lab: "incident-quiz"}}
	assert.Empty(t, Assigned(offers, nil))

	for assigned, withheld := range map[string][]string{
		"exam":                 {"quiz", "incident-quiz"},
		"exam/first":           {"quiz", "incident-quiz"},
		"implement-exam":       {"quiz", "incident-quiz"},
		"incident-exam/case-1": {"quiz", "incident-quiz"},
		"incident-quiz":        {"exam", "quiz"},
		"exam-2":               {"exam", "quiz", "incident-quiz"},
		"sharded-redis/exam":   {"exam", "quiz", "incident-quiz"},
	} {
		assert.Equal(t, withheld, Withheld(offers, []class.Assignment{{Exercises: []string{assigned}}}), assigned)
	}
}

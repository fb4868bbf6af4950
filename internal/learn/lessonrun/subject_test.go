package lessonrun

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestFiguresAreHiddenWhileTheyCouldAnswerAQuestion(t *testing.T) {
	for name, hidden := range map[string]bool{
		"doc-search/four-words":              true, // it asks for the lab as it is
		"replicated-service/while-it-starts": true, // the replica that was killed before is loading now
		"retry-storm/afterwards":             true, // the storm of the previous measurement goes on
		"hot-shard/its-share":                true, // its share is the same at any rate
		"https-sidecar/price-of-a-handshake": false,
		"sharded-redis/failing-requests":     false,
	} {
		slug, id, _ := strings.Cut(name, "/")
		lab, err := labs.Open(t.Context(), slug, labs.Options{})
		require.NoError(t, err)
		steps := StepsOf(lab)
		at := slices.IndexFunc(steps, func(s lesson.Step) bool { return s.ID == "exercise "+id })
		assert.Equal(t, hidden, subjectOf(steps, at).Measurable, name)
	}
}

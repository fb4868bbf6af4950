package lecture

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestTheSolutionOfOpenHomeworkIsShownOnlyOnRequest(t *testing.T) {
	const solution = "auto_eject_hosts"
	atTheFix := func() *room {
		r := roomAt(t, "failing-requests").withoutEngine()
		r.markHomework([]class.Assignment{{Name: "week-1", Exercises: []string{"sharded-redis"}}})
		r.shows(`Open homework \(week-1\)`)
		r.keys("a", "n")
		r.shows("solves homework", `sharded-redis/eject\W+is\s+part\s+of\s+week-1`, "Enter skip it", "y show")
		require.NotContains(t, r.screen(), solution)
		return r
	}

	r := atTheFix()
	r.keys("r", "p", "e", down)
	assert.Nil(t, r.run)
	r.shows("solves homework")
	r.keys(enter)
	r.shows("End the lecture")

	r = atTheFix()
	r.keys("y")
	r.shows(solution)
}

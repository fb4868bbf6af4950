package standing

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

var due = time.Date(2027, 1, 15, 0, 0, 0, 0, time.UTC)

func TestTheCopiesOfAReleasedStandingExtensionBecomeOneRule(t *testing.T) {
	copies := []class.Extension{{Student: "bob", Due: due}, {Student: "ada", Due: due.Add(time.Hour), Standing: "2d"}}
	released := []class.Assignment{
		{Name: "one", Due: due, Extensions: copies}, {Name: "two", Due: due, Extensions: copies},
		{Name: "without", Due: due},
	}

	rules := Adopt(nil, released)
	require.Equal(t, []class.Extension{{Student: "ada", Standing: "2d"}}, List(rules))
	for _, a := range released {
		require.Equal(t, a, Derive(a, rules), "the stored dates stay")
		a.Due = due.AddDate(0, 1, 0)
		require.Equal(t, due.AddDate(0, 1, 2), Derive(a, rules).DueFor(class.Student{ID: "ada"}).UTC())
	}
	require.Empty(t, Change(rules, class.Extension{Student: "ada", Standing: Withdrawn}))
}

func TestADayEndsAtTheSameTimeWhenTheClocksChange(t *testing.T) {
	a := class.Assignment{Due: time.Date(2027, 10, 29, 16, 0, 0, 0, time.UTC), Zone: "Europe/Berlin"}
	require.Equal(t, "2027-11-01T18:00:00+01:00", Extension{Duration: "3d"}.Until(a).Format(time.RFC3339))
}

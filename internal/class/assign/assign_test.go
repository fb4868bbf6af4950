package assign

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func berlin(t *testing.T) *time.Location {
	zone, err := Zone("Europe/Berlin")
	require.NoError(t, err)
	return zone
}

func TestTimesAreReadInTheirZone(t *testing.T) {
	for text, want := range map[string]string{
		"2027-01-15 18:00":          "2027-01-15T17:00:00Z",
		"2027-01-15 9:00":           "2027-01-15T08:00:00Z",
		"2027-10-31 2:30":           "2027-10-31T01:30:00Z",
		"2027-07-15T18:00":          "2027-07-15T16:00:00Z",
		"2027-01-15":                "2027-01-15T22:59:59Z",
		"2027-01-15 18:00 -05:00":   "2027-01-15T23:00:00Z",
		"2027-01-15 18:00+01:00":    "2027-01-15T17:00:00Z",
		"2027-01-15T18:00:00Z":      "2027-01-15T18:00:00Z",
		" 2027-01-15 18:00 ":        "2027-01-15T17:00:00Z",
		"2027-10-31 02:30":          "2027-10-31T01:30:00Z", // this time comes twice, and the later one counts
		"2027-01-15T18:00:00+05:30": "2027-01-15T12:30:00Z",
	} {
		got, err := Time(text, berlin(t))
		require.NoError(t, err, text)
		require.Equal(t, want, got.UTC().Format(time.RFC3339), text)
	}
	for text, why := range map[string]string{
		"2027-03-28 2:30":  "does not exist in Europe/Berlin",
		"2027-03-28 02:30": "does not exist in Europe/Berlin", "15.1.2027": "is not a time", "": "is not a time", "2027-02-30 10:00": "is not a time", "tomorrow": "is not a time",
	} {
		_, err := Time(text, berlin(t))
		require.ErrorContains(t, err, why, text)
	}
	_, err := Zone("Europe/Nowhere")
	require.ErrorContains(t, err, `there is no time zone "Europe/Nowhere"`)
}

func TestTimesAreDescribedInWords(t *testing.T) {
	due := time.Date(2027, 1, 15, 17, 0, 0, 0, time.UTC)
	require.Equal(t, "Friday, 15 January 2027 at 18:00 CET", Words(due, berlin(t)))
	require.Equal(t, "Friday, 15 January 2027 at 17:00:59 UTC", Words(due.Add(59*time.Second), time.UTC))
	dubai, err := Zone("Asia/Dubai")
	require.NoError(t, err)
	require.Equal(t, "Friday, 15 January 2027 at 21:00 UTC+04:00", Words(due, dubai))
	for after, want := range map[time.Duration]string{
		time.Minute: "in 1 minute", -time.Second: "less than a minute ago", 90 * time.Minute: "in 90 minutes", 5 * time.Hour: "in 5 hours", 72 * time.Hour: "in 3 days", -3 * time.Hour: "3 hours ago",
	} {
		require.Equal(t, want, From(due, due.Add(after)))
	}
}

func TestAnExtensionIsATimeOrADuration(t *testing.T) {
	due, err := Time("2027-03-27 18:00", berlin(t)) // the night before the clocks go forward
	require.NoError(t, err)
	a := class.Assignment{Name: "one", Exercises: []string{"cache"}, Due: due, Zone: "Europe/Berlin"}
	for until, want := range map[string]string{
		"1d": "2027-03-28T16:00:00Z", "24h": "2027-03-28T17:00:00Z", "1w": "2027-04-03T16:00:00Z", "2027-04-01 12:00": "2027-04-01T10:00:00Z",
	} {
		b, err := Extension{Until: until, Student: "ada"}.Apply(a)
		require.NoError(t, err)
		require.Equal(t, due, b.Due)
		require.Equal(t, want, b.DueFor(class.Student{ID: "ada"}).UTC().Format(time.RFC3339), until)
		require.Equal(t, due, b.DueFor(class.Student{ID: "eve"}))
		c, err := Extension{Until: "2d", Student: "ada"}.Apply(b)
		require.NoError(t, err)
		require.Len(t, c.Extensions, 1, "it replaces the one before")
		all, err := Extension{Until: until}.Apply(a)
		require.NoError(t, err)
		require.Equal(t, want, all.Due.UTC().Format(time.RFC3339))
	}
	for until, why := range map[string]string{"2027-03-27 17:00": "is not later than", "0h": "longer than 0", "-2h": "longer than 0", "soon": "neither a time nor a duration"} {
		_, err := Extension{Until: until, Group: "B"}.Apply(a)
		require.ErrorContains(t, err, why)
	}
	_, err = Extension{Until: "1d"}.Apply(class.Assignment{Name: "one"})
	require.ErrorContains(t, err, "no due date")
}

func TestAChangeKeepsWhatItDoesNotName(t *testing.T) {
	a, err := Change{Exercises: []string{"cache", "cache"}, Due: "2027-01-15 18:00", Zone: "Europe/Berlin", Late: "50%"}.Apply(nil)
	require.NoError(t, err)
	due, err := Time("2027-01-15 18:00", berlin(t))
	require.NoError(t, err)
	require.Equal(t, class.Assignment{Name: "cache", Exercises: []string{"cache"}, Due: due, Zone: "Europe/Berlin", Late: 50}, a)
	a.Revision, a.Extensions = 7, []class.Extension{{Group: "B", Due: due.Add(time.Hour)}}

	b, err := Change{Name: "cache", Wrong: "25%", Tries: "3", Due: "2027-01-16 18:00"}.Apply([]class.Assignment{a})
	require.NoError(t, err)
	require.Equal(t, class.Assignment{Name: "cache", Exercises: a.Exercises, Due: due.AddDate(0, 0, 1), Zone: "Europe/Berlin", Late: 50, WrongCost: new(25), Tries: 3,
		Extensions: a.Extensions, Revision: 7}, b)
	b, err = Change{Exercises: []string{"cache"}, Wrong: "usual", Tries: "any", Late: "none", Due: "none"}.Apply([]class.Assignment{b})
	require.NoError(t, err)
	require.Equal(t, class.Assignment{Name: "cache", Exercises: a.Exercises, Revision: 7}, b)

	for _, bad := range []Change{
		{}, {Name: "other"}, {Exercises: []string{"cache"}, Late: "half"}, {Exercises: []string{"cache"}, Late: "101%"}, {Exercises: []string{"cache"}, Wrong: "-1%"},
		{Exercises: []string{"cache"}, Tries: "0"}, {Exercises: []string{"cache"}, Due: "soon"}, {Exercises: []string{"cache"}, Due: "2027-01-15", Zone: "Berlin"},
	} {
		_, err := bad.Apply([]class.Assignment{a})
		require.Error(t, err, "%+v", bad)
	}
}

func TestAnAssignmentIsFoundByItsNameOrItsExercises(t *testing.T) {
	all := []class.Assignment{{Name: "week-1", Exercises: []string{"cache", "ring/which"}}, {Name: "cache", Exercises: []string{"other"}}}
	for name, want := range map[string]string{"week-1": "week-1", "cache": "cache", "ring/which": "week-1"} {
		a, err := Find(all, name)
		require.NoError(t, err)
		require.Equal(t, want, a.Name)
	}
	only, err := Find(all[:1])
	require.NoError(t, err)
	require.Equal(t, "week-1", only.Name)
	_, err = Find(all)
	require.ErrorContains(t, err, "name one assignment")
	_, err = Find(all, "week-2")
	require.ErrorContains(t, err, `there is no assignment "week-2"`)
}

func TestRulesAreDescribedInWords(t *testing.T) {
	require.Equal(t, "earns 50 % of the points", Late(50))
	require.Equal(t, "the second answer earns half of the points, the third a quarter", Wrong(nil, 0))
	require.Equal(t, "only the first answer counts", Wrong(nil, 1))
	require.Equal(t, "each wrong answer costs 25 % of the points; only the first 3 answers count", Wrong(new(25), 3))
	require.Equal(t, "wrong answers cost nothing", Wrong(new(0), 0))
}

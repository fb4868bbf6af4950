package board

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

// changing is a lab of the catalogue that the lecturer replaces at 200 and changes at 300. Its evidence has the form
// VERSION@TIME.
func changing() Course {
	costs := func(each int) func(string, string, int) int {
		return func(_, _ string, hints int) int { return each * hints }
	}
	versions := []Version{
		{Exercises: []Exercise{{ID: "q", Worth: 3, Kind: Choice}}},
		{Name: "one", Since: *at(200), Exercises: []Exercise{{ID: "q", Worth: 4, Kind: Choice}, {ID: "gone", Worth: 2}}, HintCost: costs(1)},
		{Name: "two", Since: *at(300), Exercises: []Exercise{{ID: "q", Worth: 8, Kind: Choice, Varies: true}}, HintCost: costs(3)},
	}
	return Course{Labs: []Lab{{Slug: "quiz", Exercises: versions[2].Exercises, Versions: versions}},
		Judged: func(_, _, digest string) (class.Judgement, bool) {
			version, when, _ := strings.Cut(digest, "@")
			var seconds int64
			_, _ = fmt.Sscan(when, &seconds)
			return class.Judgement{Verdict: class.Confirmed, Points: 8, Time: *at(seconds), LabVersion: version}, true
		}}
}

func TestMarksKeepTheirVersionAndTheirShare(t *testing.T) {
	type sent struct {
		id       string
		received int64
		class.Exercise
	}
	passed := func(id, evidence string, received int64, points float64, hints int) sent {
		version, _, _ := strings.Cut(evidence, "@")
		return sent{id, received, class.Exercise{Attempts: 1, Points: points, Worth: 8, Hints: hints, Passed: at(received), Evidence: evidence, LabVersion: version, Wrong: new(0)}}
	}
	mislabelled := passed("q", "@310", 310, 8, 0)
	mislabelled.LabVersion = "two"
	for name, c := range map[string]struct {
		sent     []sent
		personal bool
		want     string
	}{
		"before the change": {
			sent: []sent{passed("q", "one@210", 210, 4, 0)},
			want: "one confirmed 8/8, total 8/8",
		},
		"submitted after it": {
			sent: []sent{passed("q", "one@210", 310, 4, 0)},
			want: "one confirmed 8/8, total 8/8",
		},
		"with the points of today": {
			sent: []sent{passed("q", "one@210", 310, 8, 0)},
			want: "one confirmed 8/8, total 8/8",
		},
		"with a hint at its old price": {
			sent: []sent{{"q", 205, class.Exercise{Hints: 1, Worth: 4}}, passed("q", "one@210", 210, 3, 1)},
			want: "one confirmed 6/8, total 6/8",
		},
		"before it became personal": {
			sent: []sent{passed("q", "one@210", 210, 4, 0)}, personal: true,
			want: "one confirmed 8/8, total 8/8",
		},
		"passed again": {
			sent: []sent{passed("q", "one@210", 210, 4, 0), passed("q", "two@310", 310, 8, 0)},
			want: "two confirmed 8/8, total 8/8",
		},
		"passed again when its hint costs more": {
			sent: []sent{
				{"q", 205, class.Exercise{Hints: 1, Worth: 4}},
				passed("q", "one@210", 210, 3, 1), passed("q", "two@310", 310, 5, 1),
			},
			want: "two confirmed 6/8, total 6/8",
		},
		"an exercise that was removed": {
			sent: []sent{passed("gone", "one@210", 210, 2, 0)},
			want: "one confirmed 2/2, total 0/8",
		},
		"a part of it": {
			sent: []sent{{"gone", 210, class.Exercise{Attempts: 1, Points: 1, Worth: 2}}},
			want: "one  1/2, total 0/8",
		},
		"only tried before": {
			sent: []sent{{"q", 210, class.Exercise{Attempts: 1, Worth: 4}}},
			want: "two  0/8, total 0/8",
		},
		"in the catalogue, in time": {
			sent: []sent{passed("q", "@150", 250, 3, 0)},
			want: " confirmed 8/8, total 8/8",
		},
		"in the catalogue, too late": {
			sent: []sent{passed("q", "@250", 250, 3, 0)},
			want: " unknown 8/8, total 0/8",
		},
		"the catalogue's, as the new": {
			sent: []sent{mislabelled},
			want: "two contradicted 8/8, total 0/8",
		},
		"a version that does not exist": {
			sent: []sent{passed("q", "three@310", 310, 8, 0)},
			want: "three unknown 8/8, total 0/8",
		},
	} {
		for range 2 {
			slices.Reverse(c.sent)
			b := New(changing())
			b.Join(class.Student{ID: "ada", Name: "Ada"})
			b.Assign(class.Assignment{Name: "quiz", Exercises: []string{"quiz"}, Personal: c.personal})
			for _, s := range c.sent {
				r := record("ada", fmt.Sprint(s.received), "quiz", s.received,
					map[string]class.Exercise{s.id: s.Exercise})
				b.Submit(r.Migrated())
			}
			all := b.Export(*at(400))
			m, row, due := all.Marks[0], all.Students[0], b.Due("ada")[0]
			require.Equal(t, c.want, fmt.Sprintf("%s %s %g/%d, total %g/%d", m.LabVersion, m.Judged, m.Points, m.Worth, row.Points, row.Worth), name)
			require.Equal(t, []any{row.Points, row.Worth}, []any{due.Points, due.Worth}, name)
		}
	}
}

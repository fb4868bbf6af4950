package lecture

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

func TestALectureAndARecordedLessonShowTheCardOfACurve(t *testing.T) {
	for _, slug := range []string{"deadlines", "retry-storm", "queue-autoscaling"} {
		lab, err := labs.Open(t.Context(), slug, labs.Options{})
		require.NoError(t, err)
		curves, err := builtin.Curves(lab.Format)
		require.NoError(t, err)
		require.NotEmpty(t, curves, slug)

		for _, c := range curves {
			want := c.Card().Canvas(slide.Width, slide.Rows).Encode(&cell.Palette{Plain: true})
			for _, r := range []*room{newRoom(t, slug), aloneIn(t, slug)} {
				r.skipTo(c.Step)
				for r.Page+1 < len(r.pages()) {
					r.keys(enter)
				}
				assert.Contains(t, r.screen(), want)
			}

			r := newRoom(t, slug)
			at := slices.IndexFunc(r.agenda, func(it *item) bool { return it.Title == c.Step })
			isLater := func(it *item) bool {
				return slices.Index(r.lecture.items, it) > slices.Index(r.lecture.items, r.agenda[at])
			}
			for _, it := range r.agenda[at+1:] {
				assert.True(t, isLater(it), "%s gives away %s", c.Step, it.ID)
			}

			question := r.lecture.items[r.questions()[0]].Exercise.ID
			short := newRoom(t, slug+"/"+question)
			assert.False(t, slices.ContainsFunc(short.agenda, func(it *item) bool { return it.curve != nil }))
			short.keys("d")
			assert.Contains(t, short.screen(), c.Step, "the menu has it")
		}
	}
}

// skipTo skips the items of the agenda until the one with a title is on display.
func (r *room) skipTo(title string) {
	for r.item().Title != title {
		require.False(r.t, r.finished, "the agenda lacks %q", title)
		r.next()
	}
}

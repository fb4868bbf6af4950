package lecture

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/scenarios/curve"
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

func TestTheProjectorDrawsEveryCurveWithLines(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	drawn := 0
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		curves, err := builtin.Curves(lab.Format)
		require.NoError(t, err)

		for _, c := range curves {
			r := newRoom(t, entry.Slug)
			r.skipTo(c.Step)
			svg := r.slide(t.Context()).SVG(theme.Options{})
			assert.Equal(t, len(c.Figures), strings.Count(svg, "<image "), c.Step)
			assert.Contains(t, svg, ">"+c.Scenario+"<", "the note stays")
			drawn++

			r.keys("?")
			assert.NotContains(t, r.slide(t.Context()).SVG(theme.Options{}), "<image ")
		}
	}
	assert.GreaterOrEqual(t, drawn, 3)
}

func TestTheProjectorSaysWhyACurveIsUnknown(t *testing.T) {
	c := curve.Recorded{Step: "The queue", Problem: "unrecorded"}.Card()
	s := slide.Slide{Curve: c, Body: slide.Picture(c.Canvas(slide.Width, slide.Rows))}
	assert.Contains(t, s.SVG(theme.Options{}), ">unrecorded<")
}

// skipTo skips the items of the agenda until the one with a title is on display.
func (r *room) skipTo(title string) {
	for r.item().Title != title {
		require.False(r.t, r.finished, "the agenda lacks %q", title)
		r.next()
	}
}

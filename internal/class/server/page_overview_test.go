package server

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// crowdedRoom serves a class in three groups that has worked on twelve labs. Every third student is stuck, every fifth
// has a doubt of their own, and every seventh has missed the assignment.
func crowdedRoom(t *testing.T, size int) *room {
	r := serve(t, func(o *Options) {
		o.Course = lectureCourse
		o.Judge = func(_, _ string, _ []byte, digest string) class.Judgement {
			return class.Judgement{Verdict: class.Contradicted, Why: "the evidence is from the run " + digest[:8]}
		}
	})
	now := time.Now().UTC()
	var students []class.Student
	for i := range size {
		name := pupils[i%len(pupils)] + strings.Repeat(" Jr", i/len(pupils)%2)
		students = append(students, class.Student{
			ID: fmt.Sprintf("%016x", i+1), Name: name, Number: strconv.Itoa(4711 + i), Group: "ABC"[i%3 : i%3+1],
		})
	}
	add := func([]class.Student) ([]class.Student, error) { return students, nil }
	require.NoError(t, r.store.Edit(t.Context(), add))
	week := class.Assignment{Name: "week-1", Exercises: []string{"queue-autoscaling"}, Due: now.Add(-time.Hour)}
	_, err := r.instructor().Assign(t.Context(), week)
	require.NoError(t, err)

	at := now.Add(-2 * time.Hour)
	submit := func(id string, s class.Submission) {
		s.Version, s.Key, s.Time = class.Version, secret.Key(), at
		_, _, err := r.store.Submit(t.Context(), id, s, at)
		require.NoError(t, err)
	}
	for _, lab := range lectureCourse.Labs {
		tried := map[string]class.Exercise{"which-shard": {Attempts: 1, Worth: 1}}
		submit(students[1].ID, class.Submission{Lab: lab.Slug, Exercises: tried})
	}
	for i, who := range students {
		if i%7 != 6 {
			submit(who.ID, troubledWork(t, i, now))
		}
	}
	return r
}

func troubledWork(t *testing.T, i int, now time.Time) class.Submission {
	s := class.Submission{Lab: "queue-autoscaling", Exercises: map[string]class.Exercise{
		"when-it-dies": {Attempts: 3 - i%3, Worth: 2},
	}}
	if i%5 == 0 {
		packed, err := class.Pack([]byte(strconv.Itoa(i)))
		require.NoError(t, err)
		s.Exercises["which-shard"] = class.Exercise{
			Attempts: 1, Points: 1, Worth: 1, Passed: &now, Evidence: packed.Digest,
		}
		s.Evidence = map[string]class.Evidence{"which-shard": packed}
	}
	return s
}

func TestTheOverviewShowsAllThatNeedsAttention(t *testing.T) {
	b := openBrowser(t)
	for _, c := range []struct{ size, stuck, cases int }{{30, 8, 6}, {300, 86, 53}} {
		t.Run(strconv.Itoa(c.size), func(t *testing.T) {
			b.t = t
			r := crowdedRoom(t, c.size)
			b.open(r.link.Server+"/#token="+r.tokens.Instructor, pageState, "live")
			b.until(textOf("#doubts")+`.includes("not checked yet")`, "false")
			b.until(`document.querySelectorAll("#stuck li").length`, strconv.Itoa(c.stuck))
			b.until(`document.querySelectorAll("#doubts li").length`, strconv.Itoa(c.cases))
			b.fits(fmt.Sprint("overview-", c.size))
			b.value(`document.querySelectorAll("#doubts details").forEach((d) => (d.open = true))`)
			b.fits(fmt.Sprint("commands-", c.size))

			choosesAGroup(b, c.size)
		})
	}
	b.t = t
}

func choosesAGroup(b *browser, size int) {
	const groups = `[...new Set([...document.querySelectorAll("#roster tbody th small:last-child")]` +
		`.map((e) => e.textContent))].join()`
	for _, c := range [][2]string{{"A", "A"}, {"group b", "B"}} {
		b.types("#search", c[0])
		b.until(groups, c[1])
		b.until(textOf("#found"), fmt.Sprint(size/3, " of ", size))
	}

	b.types("#search", "müller")
	b.value(`{ const e = document.querySelector("#group"); e.value = "C";
		e.dispatchEvent(new Event("change", {bubbles: true})); }`)
	want := fmt.Sprint(size/15, " of ", size)
	b.until(textOf("#found"), want)
	b.reload()
	require.Equal(b.t, []string{want, "C", "C"},
		[]string{b.value(textOf("#found")), b.value(groups), b.value(valueOf("#group"))})
}

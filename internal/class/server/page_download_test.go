package server

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func downloadsAGroup(t *testing.T, w week) {
	b, folder := w.b, t.TempDir()
	b.call("Page.setDownloadBehavior", map[string]any{"behavior": "allow", "downloadPath": folder}, nil)
	for id, group := range map[string]string{zoe: "A", lukasz: "A, B & C", firstJan: "B & C"} {
		_, err := w.store.Change(t.Context(), id, func(s *class.Student) error {
			s.Group = group
			return nil
		})
		require.NoError(t, err)
	}
	b.shows("[data-student='"+firstJan+"']", "B & C")
	b.shows("[data-student='"+lukasz+"']", "B & C")
	b.shows("[data-student='"+zoe+"'] th small", "A")
	b.value(`{ const e = document.querySelector("#group"); e.value = "B & C";
		e.dispatchEvent(new Event("change", {bubbles: true})); }`)
	b.shows("#found", "2 of 4")

	b.click("#grades", 1)
	b.shows("#result", "B-C-gradebook.csv has the grades of 2 students")
	b.reload()
	b.chooses("format", "moodle")
	b.shows("#result", "B-C-moodle.csv has the grades of 2 students")
	b.fits("group")
	b.click("#download", 1)
	var text []byte
	require.Eventually(t, func() bool {
		text, _ = os.ReadFile(filepath.Join(folder, "B-C-moodle.csv"))
		return len(text) > 0
	}, time.Minute, 50*time.Millisecond)
	require.Regexp(t, `^.*\n(.*(jn|lw)@example.org.*\n){2}$`, string(text))

	b.chooses("group", "")
	b.shows("#result", "moodle.csv has the grades of 3 students")
}

func showsARemovedAssignment(t *testing.T, w week) {
	b := w.b
	w.visit("/grades?assignment=week-2")
	require.NoError(t, w.instructor().Unassign(t.Context(), "week-2"))
	b.shows("#result", "There is no file")
	require.Equal(t, "week-2", b.value(valueOf("[name=assignment]")))
	b.fits("removed")

	b.chooses("assignment", "")
	b.shows("#download", "Download")
	require.NotContains(t, b.value(textOf("[name=assignment]")), "week-2")
}

func leadsToTheMergedWork(t *testing.T, w week) {
	b := w.b
	late := class.Assignment{Name: "late", Exercises: []string{sidecar + "/rotate"}, Due: time.Now().Add(-time.Hour)}
	_, err := w.instructor().Assign(t.Context(), late)
	require.NoError(t, err)
	w.passes(otherJan, "rotate", 1)
	w.visit("/student/" + otherJan)
	code, body := w.try(w.browser(), w.tokens.Instructor,
		request{"PUT", "/api/students/" + otherJan + "/merged", `{"into":"` + firstJan + `"}`})
	require.Less(t, code, 300, body)
	b.shows("#board", "This record was merged into Jan Novák")
	b.fits("merged")

	b.click("#board a", 1)
	b.shows(rowOf("rotate"), "The student's machine reported 1 point.")
	require.Equal(t, "/student/"+firstJan, b.value("location.pathname"))
}

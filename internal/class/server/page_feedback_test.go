package server

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestWhatTheInstructorTypesIsStoredOrVisiblyNot(t *testing.T) {
	b := openBrowser(t)
	for _, c := range []struct {
		name string
		try  func(*testing.T, week)
	}{
		{"one form saves the grade and the comment of an untried exercise", savesBoth},
		{"a refused form stores nothing and keeps its text", keepsRefusedText},
		{"a colleague's comment is not overwritten unseen", showsAColleaguesComment},
		{"a colleague's grade is not overwritten unseen", showsAColleaguesGrade},
		{"the text outlasts the server and the student", keepsTextWithoutAServer},
		{"the text outlasts the login, and the source does not", keepsTextWithoutALogin},
		{"a repeated undo takes back one grade", undoesOneGrade},
		{"an unconfirmed undo is repeated for the same grade", repeatsAnUnconfirmedUndo},
		{"notes end when the grade changes", clearsOutdatedNotes},
		{"nothing can be typed if a script is missing", locksTheFormWithoutItsScript},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWeek(t, b)
			b.takeDialogs(false)
			c.try(t, w)
		})
	}
	b.t = t
}

// strict is the form of an exercise on a student's page.
var strict = rowOf("strict") + "form "

// opensForm opens that form on Zoë's page.
func (w week) opensForm() {
	w.visit("/student/" + zoe)
	w.b.click(rowOf("strict")+"summary", 1)
}

// stored returns the grade and the comment that the store has for a student in that exercise.
func (w week) stored(id string) string {
	marks, err := w.instructor().Marks(w.t.Context(), id)
	require.NoError(w.t, err)
	for _, m := range marks {
		if m.Exercise == "strict" {
			return fmt.Sprintf("%g|%s|%s", m.Points, strings.TrimPrefix(m.Why, "set by the instructor: "), m.Comment)
		}
	}
	return "nothing"
}

// colleagueSets sets a grade or a comment for Zoë, as `class mark` does.
func (w week) colleagueSets(m class.SetMark) {
	m.Lab, m.Exercise = sidecar, "strict"
	require.NoError(w.t, w.instructor().SetMark(w.t.Context(), zoe, m))
}

func valueOf(selector string) string {
	return fmt.Sprintf(`document.querySelector(%q)?.value`, selector)
}

func (b *browser) enter() { b.press("Enter", "Enter", 13) }

func savesBoth(t *testing.T, w week) {
	const comment = "<b>see</b> line\u00a012, \"=1+1\""
	b := w.b
	w.opensForm()
	b.shows(rowOf("strict")+".result", "Not tried")
	b.types(strict+"[name=comment]", comment)
	b.types(strict+"[name=points]", "1,5")
	b.types(strict+"[name=reason]", "oral exam")
	b.shows(strict+".outcome", "Not saved yet")
	b.enter()
	b.enter()
	b.shows(rowOf("strict")+".result", "Grade set")
	b.shows(strict+".outcome", "Saved the grade and the comment.")
	require.Equal(t, "1.5|oral exam|"+comment, w.stored(zoe))
	b.fits("saved")

	b.click(rowOf("strict")+"[data-key=undo]", 1)
	b.shows(rowOf("strict")+".result", "Not tried")
	require.Equal(t, "0||"+comment, w.stored(zoe))
	b.reload()
	require.Equal(t, comment, b.value(textOf(rowOf("strict")+"q")))
	require.Empty(t, b.takeDialogs(false), "nothing is unsaved")
}

func keepsRefusedText(t *testing.T, w week) {
	b, long := w.b, strings.Repeat("x", 1001)
	w.opensForm()
	for _, c := range []struct{ comment, points, reason, want string }{
		{"good", "3", "generous", "the range is 0 to 2"},
		{"good", "one", "generous", "a grade needs points"},
		{"good", "1", " ", "needs a reason"},
		{long, "1", "fair", "has 1001 characters, and the maximum is 1000"},
		{strings.Repeat(long, 30), "1", "fair", "the maximum is 1000 characters for a comment"},
		{"go\u00adod", "1", "fair", "invisible character U+00AD at position 3"},
	} {
		b.types(strict+"[name=comment]", c.comment)
		b.types(strict+"[name=points]", c.points)
		b.types(strict+"[name=reason]", c.reason)
		b.enter()
		b.shows(strict+".outcome.failed", c.want)
		require.Equal(t, c.comment, b.value(valueOf(strict+"[name=comment]")))
		require.Equal(t, "nothing", w.stored(zoe))
	}

	w.passes(zoe, "strict", 2)
	b.shows(rowOf("strict")+".result", "Passed")
	b.shows(strict+".outcome.failed", "Not saved")
	require.Equal(t, "fair", b.value("document.activeElement.value"))
	b.fits("refused")
	w.visit("/")
	require.Contains(t, b.takeDialogs(false), "beforeunload")
}

func showsAColleaguesComment(t *testing.T, w week) {
	b, field := w.b, strict+"[name=comment]"
	w.opensForm()
	b.types(field, "mine")
	b.enter()
	b.shows(strict+".outcome", "Saved the comment.")
	w.colleagueSets(class.SetMark{Comment: new("theirs")})
	b.until(valueOf(field), "theirs")
	require.Empty(t, b.value(textOf(strict+".outcome")))

	b.types(field, "mine again")
	w.colleagueSets(class.SetMark{Comment: new("theirs <again>")})
	b.enter()
	b.shows(strict+".outcome", "Not saved: the comment has changed in the meantime")
	b.shows(strict+".conflict", "It is now: “theirs <again>”")
	b.enter()
	b.shows(strict+".outcome", "Not saved: ")
	require.Equal(t, "0||theirs <again>", w.stored(zoe))
	require.Equal(t, "mine again", b.value(valueOf(field)))
	b.fits("conflict")

	b.click(strict+".conflict button", 1)
	b.shows(strict+".outcome", "Saved the comment.")
	require.Equal(t, "0||mine again", w.stored(zoe))
}

func showsAColleaguesGrade(t *testing.T, w week) {
	b := w.b
	w.opensForm()
	b.types(strict+"[name=comment]", "mine")
	b.types(strict+"[name=points]", "1")
	b.types(strict+"[name=reason]", "half")
	forAll := class.SetMark{Lab: sidecar, Exercise: "strict", Points: 2, Reason: "unclear"}
	require.NoError(t, w.instructor().SetMarkForAll(t.Context(), forAll))
	b.enter()
	b.shows(strict+".outcome", "Not saved: the grade has changed in the meantime")
	b.shows(strict+".conflict", "It is now: 2 (unclear)")
	require.Equal(t, "2|unclear|", w.stored(zoe))

	b.click(strict+".conflict button + button", 1)
	b.until(valueOf(strict+"[name=points]"), "2")
	b.click(strict+"> button", 1)
	b.shows(strict+".outcome", "Saved the comment.")
	require.Equal(t, "2|unclear|mine", w.stored(zoe))
}

func keepsTextWithoutAServer(t *testing.T, w week) {
	b := w.b
	w.opensForm()
	w.stop()
	b.types(strict+"[name=comment]", "first")
	b.enter()
	b.shows(strict+".outcome.failed", "Not saved yet")
	w.startAgain()
	b.until(pageState, "live")
	b.enter()
	b.shows(strict+".outcome", "Saved the comment.")
	require.Equal(t, "0||first", w.stored(zoe))

	b.types(strict+"[name=comment]", "second")
	require.NoError(t, w.instructor().Remove(t.Context(), zoe))
	b.shows("#orphans", "your comment for https-sidecar/strict, “second”")
	b.open("about:blank", "location.href", "about:blank")
	require.Contains(t, b.takeDialogs(false), "beforeunload")
}

func keepsTextWithoutALogin(t *testing.T, w week) {
	const hasData = `/add_header|Zoë/.test(document.documentElement.outerHTML)`
	b, source := w.b, "/student/"+zoe+"/source/"+sidecar+"/strict"
	w.failsStrict(zoe)
	b.shows("#stuck", "Zoë")
	w.visit(source)
	b.types("[name=comment]", "add always")
	typing := b.session
	reading := b.newTab(false)
	w.visit(source)
	require.Equal(t, "true", b.value(hasData))
	desk := b.newTab(false)
	w.visit("/")

	b.click("[action='/logout'] button", 1)
	b.session = reading.session
	b.until(`Boolean(document.querySelector("#login"))`, "true")
	b.closeTab(desk, typing)
	b.closeTab(reading, typing)
	b.until(pageState, "logged out")
	require.Equal(t, "false", b.value(hasData))
	b.fits("logged-out")

	b.types("#relogin input", "wrong")
	b.enter()
	b.shows("#relogin .outcome", "not the instructor's token")
	b.types("#relogin input", w.tokens.Instructor)
	b.enter()
	b.until(valueOf("[name=comment]"), "add always")
	b.click("#board form > button", 1)
	b.shows("#board .outcome", "Saved the comment.")
	require.Equal(t, "0||add always", w.stored(zoe))
}

func undoesOneGrade(t *testing.T, w week) {
	b, row := w.b, rowOf("strict")
	points, undo := textOf(row+"td:nth-child(3)"), row+"[data-key=undo]"
	for i, grade := range []float64{0.25, 0.5, 1, 2, 2} { // the last request is a repetition
		w.colleagueSets(class.SetMark{Points: grade, Reason: strings.Repeat("a long reason ", 1+3*min(i, 3))})
	}
	w.visit("/student/" + zoe)
	b.until(points, "2 of 2")
	sent := b.value(fmt.Sprintf(`document.querySelector(%q).dataset.send`, undo))

	b.value(fmt.Sprintf(`document.querySelector(%q).focus()`, undo))
	b.enter()
	b.until(points, "1 of 2") // the worst moment for a repetition
	b.enter()
	b.shows(row+".done", "Undid the grade 2 of 2 points (a long reason")
	b.shows(row+".done", "That restored the grade 1 of 2 points")
	code, _ := w.try(w.browser(), w.tokens.Instructor, request{"DELETE", sent, ""})
	require.Equal(t, http.StatusConflict, code)
	b.reload()
	require.Equal(t, "1 of 2", b.value(points))

	b.screen(360, 720, "light")
	at := b.middleOf(undo)
	b.clickAt(at, 1)
	b.until(points, "0.5 of 2")
	b.clickAt(at, 1)
	require.Empty(t, b.takeDialogs(false), "the second tap has not hit a button")
	b.fits("undone")

	b.click(undo, 1)
	require.Equal(t, []string{"confirm"}, b.takeDialogs(true))
	require.Regexp(t, `^0.5\|`, w.stored(zoe))
	b.click(undo, 1)
	b.until(points, "0.25 of 2")

	b.click(row+".done button", 1) // enters the first of the two again
	b.click(strict+"> button", 1)
	b.until(points, "1 of 2")
}

// breaksNextUndo makes the page's next undo fail as if the connection broke, before or after it reaches the server.
func (b *browser) breaksNextUndo(isReceived bool) {
	b.value(fmt.Sprintf(`{ const real = fetch; window.fetch = async (address, options) => {
		if (options.method !== "DELETE") return real(address, options);
		window.fetch = real;
		if (%t) await real(address, options);
		throw new TypeError("Failed to fetch");
	} }`, isReceived))
}

func repeatsAnUnconfirmedUndo(t *testing.T, w week) {
	b, row := w.b, rowOf("strict")
	undo := row + "[data-key=undo]"
	for _, grade := range []float64{0.4, 0.5, 0.6} {
		w.colleagueSets(class.SetMark{Points: grade, Reason: "oral"})
	}
	w.visit("/student/" + zoe)
	b.shows(undo, "0.6 of 2")

	b.breaksNextUndo(true)
	b.click(undo, 1)
	b.shows(row+".done .failed", "has not confirmed “Undo the grade 0.6 of 2”")
	b.shows(undo, "0.5 of 2")
	b.fits("unconfirmed")
	b.click(undo, 1)
	require.Equal(t, []string{"confirm"}, b.takeDialogs(true))
	b.click(row+".done .failed button", 1)
	b.shows(row+".done .failed", "Nothing was changed: this grade is already undone")
	require.Equal(t, "0.5|oral|", w.stored(zoe))

	b.breaksNextUndo(false)
	b.click(undo, 1)
	b.shows(row+".done .failed", "has not confirmed")
	require.Equal(t, "0.5|oral|", w.stored(zoe))
	b.click(row+".done .failed button", 1)
	b.shows(row+".done", "Undid the grade 0.5 of 2")
	require.Equal(t, "0.4|oral|", w.stored(zoe))
	require.Equal(t, "null", b.value(fmt.Sprintf("String(document.querySelector(%q))", row+".failed")))
}

func clearsOutdatedNotes(t *testing.T, w week) {
	b, row := w.b, rowOf("strict")
	undo := row + "[data-key=undo]"
	w.colleagueSets(class.SetMark{Points: 1, Reason: "first"})
	w.colleagueSets(class.SetMark{Points: 2, Reason: "second"})
	w.opensForm()
	b.shows(undo, "2 of 2")
	b.click(undo, 1)
	b.shows(row+".done", "That restored the grade 1 of 2")
	w.passes(zoe, "rotate", 2)
	b.shows(rowOf("rotate")+".result", "Passed")
	require.Contains(t, b.value(textOf(row+".done")), "Undid", "another change leaves the note alone")

	w.colleagueSets(class.SetMark{Points: 0, Reason: "copied"})
	b.shows(undo, "0 of 2")
	require.Empty(t, b.value(textOf(row+".done")))

	b.takeDialogs(true)
	b.breaksNextUndo(false)
	b.click(undo, 1)
	b.shows(row+".done .failed", "has not confirmed")
	b.types(strict+"[name=comment]", "see me")
	b.enter()
	b.shows(strict+".outcome", "Saved the comment.")
	require.Empty(t, b.value(textOf(row+".done")))
}

func locksTheFormWithoutItsScript(t *testing.T, w week) {
	const warning = `String(document.querySelector("#scriptless")?.checkVisibility({visibilityProperty: true}))`
	b := w.b
	w.failsStrict(zoe)
	b.shows("#stuck", "Zoë")
	block := func(urls ...string) {
		b.call("Network.setBlockedURLs", map[string]any{"urls": append([]string{}, urls...)}, nil)
	}
	defer block()

	for _, path := range []string{"/student/" + zoe, "/student/" + zoe + "/source/" + sidecar + "/strict"} {
		field := "[data-send$=strict] [name=comment]"
		block("*/static/send.js")
		b.open(w.link.Server+path, warning, "true")
		b.types(field, "lost")
		require.Empty(t, b.value(valueOf(field)))
		require.Equal(t, "null", b.value(`String(document.querySelector("#board :is(input, button):enabled"))`))
		b.fits("scriptless")

		block()
		b.reload()
		require.Equal(t, "undefined", b.value(warning))
		b.types(field, "kept")
		require.Equal(t, "kept", b.value(valueOf(field)))
	}
	w.visit("/")
}

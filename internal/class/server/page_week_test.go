package server

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// The students of week. The two who are called Jan Novák differ only in their numbers.
const (
	zoe, lukasz        = "0000000000000001", "0000000000000002"
	firstJan, otherJan = "0000000000000003", "0000000000000004"

	sidecar     = "https-sidecar"
	failedCheck = "even an error page has the header <b>"
)

// week is the first week of a class, with its instructor's browser.
type week struct {
	*room
	b *browser
}

// newWeek serves a class with two assignments, which were due an hour ago, and logs in.
func newWeek(t *testing.T, b *browser) week {
	b.t = t
	b.screen(1280, 720, "light")
	w := week{serveWeek(t, func(*Options) {}), b}
	w.visit("/#token=" + w.tokens.Instructor)
	return w
}

func serveWeek(t *testing.T, change func(*Options)) *room {
	r := serve(t, func(o *Options) {
		change(o)
		o.JoinLink, o.Code = "https://class.test/join#token=common", "class.test/7KQ2M-9XWTP"
		o.Course = board.Course{Labs: []board.Lab{{Slug: sidecar, Exercises: []board.Exercise{
			{ID: "the-other-door", Worth: 1, Kind: board.Choice},
			{ID: "price-of-a-handshake", Worth: 3, Kind: board.Number},
			{ID: "strict", Worth: 2}, {ID: "rotate", Worth: 2}, {ID: "mutual", Worth: 3},
		}}}}
	})
	for _, s := range []class.Student{
		{ID: zoe, Name: "Zoë Müller", Family: "Müller", Email: "zm@example.org"},
		{ID: lukasz, Name: "Łukasz Weiß", Family: "Weiß", Email: "lw@example.org"},
		{ID: firstJan, Name: "Jan Novák", Family: "Novák", Number: "0042", Email: "jn@example.org"},
		{ID: otherJan, Name: "Jan Novák", Family: "Novák", Number: "0043"},
	} {
		add := func([]class.Student) ([]class.Student, error) { return []class.Student{s}, nil }
		require.NoError(t, r.store.Edit(t.Context(), add))
	}
	due := time.Now().Add(-time.Hour)
	for _, a := range []class.Assignment{
		{Name: "week-1", Exercises: []string{sidecar + "/the-other-door"}, Due: due, Late: 100,
			Extensions: []class.Extension{{Student: zoe, Due: due.AddDate(0, 0, 2)}}},
		{Name: "week-2", Exercises: []string{sidecar + "/strict", sidecar + "/price-of-a-handshake"}, Late: 100},
	} {
		_, err := r.instructor().Assign(t.Context(), a)
		require.NoError(t, err)
	}
	return r
}

const pageState = `document.querySelector("#state")?.textContent`

func (w week) visit(path string) { w.b.open(w.link.Server+path, pageState, "live") }

func (w week) hands(who string, s class.Submission) {
	s.Version, s.Key = class.Version, secret.Key()
	s.Lab, s.Time = sidecar, time.Now()
	_, _, err := w.store.Submit(w.t.Context(), who, s, s.Time)
	require.NoError(w.t, err)
}

func (w week) passes(who, id string, points float64) {
	state := class.Exercise{Attempts: 1, Points: points, Worth: 3, Passed: new(time.Now())}
	w.hands(who, class.Submission{Exercises: map[string]class.Exercise{id: state}})
}

// failsStrict submits the third failure, with a line that lacks its last word.
func (w week) failsStrict(who string) {
	lab, err := labs.Open(w.t.Context(), sidecar, labs.Options{Inspect: true})
	require.NoError(w.t, err)
	start, err := lab.File("nginx.conf")
	require.NoError(w.t, err)
	edited := exercise.SourceFile{Name: "nginx.conf", Text: string(start) + "add_header Strict-Transport-Security;\n"}
	text, err := json.Marshal(exercise.Evidence{Source: []exercise.SourceFile{edited}, Failed: []string{failedCheck}})
	require.NoError(w.t, err)
	packed, err := class.Pack(text)
	require.NoError(w.t, err)

	w.hands(who, class.Submission{
		Exercises: map[string]class.Exercise{"strict": {Attempts: 3, Worth: 2}},
		Attempts:  map[string]class.Evidence{"strict": packed},
	})
}

func textOf(selector string) string {
	return fmt.Sprintf(`document.querySelector(%q)?.textContent`, selector)
}

// rowOf returns the selector of an exercise on a student's page.
func rowOf(id string) string { return "[id='" + sidecar + "." + id + "'] " }

// shows waits until an element contains a text.
func (b *browser) shows(selector, text string) {
	b.t.Helper()
	b.until(fmt.Sprintf(`%s?.includes(%q)`, textOf(selector), text), "true")
}

// click clicks an element with the mouse. count is 2 for the second click of a double click.
func (b *browser) click(selector string, count int) {
	b.t.Helper()
	b.clickAt(b.middleOf(selector), count)
}

type point struct{ X, Y float64 }

// middleOf scrolls to an element, and returns its place in the window.
func (b *browser) middleOf(selector string) (at point) {
	b.t.Helper()
	middle := b.value(fmt.Sprintf(`{ const e = document.querySelector(%q); e.scrollIntoView({block: "center"});
		const r = e.getBoundingClientRect();
		JSON.stringify({x: r.x + r.width / 2, y: r.y + r.height / 2}); }`, selector))
	require.NoError(b.t, json.Unmarshal([]byte(middle), &at), selector)
	return at
}

func (b *browser) clickAt(at point, count int) {
	b.t.Helper()
	for _, kind := range []string{"mousePressed", "mouseReleased"} {
		event := map[string]any{"type": kind, "x": at.X, "y": at.Y, "button": "left", "clickCount": count}
		b.call("Input.dispatchMouseEvent", event, nil)
	}
}

// types replaces the text of a field.
func (b *browser) types(selector, text string) {
	b.t.Helper()
	b.value(fmt.Sprintf(`{ const e = document.querySelector(%q); e.focus(); e.select(); }`, selector))
	b.call("Input.insertText", map[string]any{"text": text}, nil)
}

func (b *browser) chooses(name, value string) {
	b.value(fmt.Sprintf(`{ const e = document.querySelector("[name=%s]"); e.value = %q;
		e.dispatchEvent(new Event("change", {bubbles: true})); }`, name, value))
}

// reload loads the page again until it is live. As in open, a change of the machine's networks may drop its script.
func (b *browser) reload() {
	b.t.Helper()
	for range 5 {
		b.value(`window.isOld = true`)
		b.call("Page.reload", nil, nil)
		for end := time.Now().Add(30 * time.Second); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
			if b.value(`!window.isOld && `+pageState) == "live" {
				return
			}
		}
	}
	b.t.Fatalf("the page never became live; seen: %v", b.seen())
}

func TestAnInstructorsWeekInABrowser(t *testing.T) {
	b := openBrowser(t)
	for _, c := range []struct {
		name string
		try  func(*testing.T, week)
	}{
		{"a download names what it lacks", downloadsGrades},
		{"a download has the chosen group", downloadsAGroup},
		{"a removed assignment stays in the menu of the download", showsARemovedAssignment},
		{"a merged record leads to its work", leadsToTheMergedWork},
		{"a page is current after a restart", survivesARestart},
		{"a stuck student gets help", helpsAStudent},
		{"the projector counts what is assigned", projectsWhatIsAssigned},
		{"a closed link is not offered", hidesAClosedLink},
		{"names are found as people type them", findsNames},
		{"a personal link tells namesakes apart", tellsNamesakesApart},
		{"logging out ends the login", logsOutAndIn},
	} {
		t.Run(c.name, func(t *testing.T) { c.try(t, newWeek(t, b)) })
	}
	b.t = t
}

func downloadsGrades(t *testing.T, w week) {
	b, folder := w.b, t.TempDir()
	b.call("Page.setDownloadBehavior", map[string]any{"behavior": "allow", "downloadPath": folder}, nil)
	w.passes(zoe, "the-other-door", 1)
	b.click("a[href='/grades']", 1)
	b.shows("#result", "gradebook.csv has the grades of 4 students")
	b.reload()

	b.chooses("format", "csv")
	b.shows("#result", "class.csv has the grades of 1 student.")
	b.shows("#result", "no result in any exercise: Jan Novák (0042), Jan Novák (0043), Łukasz Weiß")

	b.chooses("format", "moodle")
	b.chooses("assignment", "week-1")
	b.shows("#result", "week-1-moodle.csv has the grades of 3 students")
	b.reload()
	b.shows("#result", "would not identify them: Jan Novák (0043)")
	b.shows("#result", "week-1 is not due yet for Zoë Müller")
	b.shows("#doubts", "no work for week-1")
	b.fits("grades")

	b.click("[name=early]", 1)
	b.until(textOf("#result")+`.includes("not due yet")`, "false")
	b.click("#download", 1)
	require.Eventually(t, func() bool {
		text, _ := os.ReadFile(filepath.Join(folder, "week-1-moodle.csv"))
		return strings.Contains(string(text), `"Zoë Müller",100,1`)
	}, time.Minute, 50*time.Millisecond)

	for _, id := range []string{zoe, lukasz, firstJan, otherJan} {
		_, err := w.store.Change(t.Context(), id, func(s *class.Student) error {
			s.Email, s.Number = "", ""
			return nil
		})
		require.NoError(t, err)
	}
	b.shows("#result", "no student of this class has one")
	b.open(w.link.Server+"/grades/file?format=moodle", textOf("h1"), "Download grades")
	b.shows("#result", "class roster --import")

	b.until(pageState, "live")
	b.chooses("format", "gradebook")
	b.shows("#result", "gradebook.csv has the grades of 4 students")
	require.NotContains(t, b.value(textOf("#result")), "There is no file")
}

func survivesARestart(t *testing.T, w week) {
	points := textOf("[data-student='" + zoe + "'] .points b")
	w.passes(zoe, "the-other-door", 1)
	w.stop() // both starts then see the same number of changes
	w.startAgain()
	w.visit("/")
	require.Equal(t, "1", w.b.value(points))

	w.stop()
	w.b.until(pageState, "connection lost, trying again")
	require.NoError(t, w.store.ChangeMarks(t.Context(), zoe, func([]class.SetMark) ([]class.SetMark, error) {
		return []class.SetMark{{Lab: sidecar, Exercise: "strict", Points: 2, Worth: 2, Reason: "oral exam"}}, nil
	}))
	w.startAgain()

	w.b.until(pageState, "live")
	require.Equal(t, "3", w.b.value(points))
}

func helpsAStudent(t *testing.T, w week) {
	b, row := w.b, rowOf("strict")
	w.failsStrict(zoe)
	w.failsStrict(otherJan)
	w.hands(zoe, class.Submission{
		Exercises: map[string]class.Exercise{
			"price-of-a-handshake": {Attempts: 2, Points: 1.5, Worth: 3, Passed: new(time.Now()), Wrong: new(1)},
		},
		Answers: map[string][]class.Answer{"price-of-a-handshake": {{Key: "3"}, {Key: "16", Right: true, Before: 1}}},
	})
	b.shows("#stuck", "Zoë Müller strict")
	b.shows("#stuck", "Jan Novák (0043) strict")
	b.shows("#doubts", "Jan Novák (0042)")
	b.shows("[data-student='"+firstJan+"'] th", "Novák, Jan 0042")
	b.fits("desk")

	b.click("#stuck a[href*='"+zoe+"']", 1)
	b.shows("#due", "extended until")
	b.reload()
	b.shows(rowOf("price-of-a-handshake"), "Wrong answer: 3")
	b.shows(row+".failed", failedCheck)
	require.Equal(t, "+add_header Strict-Transport-Security;\n", b.value(textOf(row+".added")))

	b.types(row+"[name=comment]", "see <line> 12")
	w.passes(lukasz, "the-other-door", 1)
	w.passes(zoe, "the-other-door", 1)
	b.shows(rowOf("the-other-door"), "Passed") // an update does not disturb the typing
	b.click(row+"form > button", 1)
	b.click(row+"form > button", 2)
	b.shows(row, "Comment: see <line> 12")
	b.reload()
	b.fits("student")

	b.open(w.link.Server+"/student/"+zoe+"/source/"+sidecar+"/strict", "document.readyState + location.protocol",
		"completehttps:")
	b.shows(".failed", failedCheck)
	b.shows(".diff .added", "add_header")
	b.fits("source")
	b.types("[name=comment]", "add always")
	b.press("Enter", "Enter", 13)
	b.shows(".reply[data-send] .outcome", "Saved the comment.")

	w.visit("/student/" + zoe)
	b.shows(row, "Comment: add always")
	b.types(row+"[name=points]", "1.5")
	b.types(row+"[name=reason]", "explained in the office hour")
	b.press("Enter", "Enter", 13)
	b.shows(row+".result", "Grade set")
	w.visit("/")
	require.NotContains(t, b.value(textOf("#stuck")), "Zoë")
}

func projectsWhatIsAssigned(t *testing.T, w week) {
	require.NoError(t, w.instructor().Unassign(t.Context(), "week-2"))
	for _, id := range []string{zoe, lukasz, firstJan, otherJan} {
		w.passes(id, "the-other-door", 1)
	}
	w.b.until(textOf("#roster tfoot .lab"), "100 %")
	w.visit("/projector")
	require.Equal(t, "100 %", w.b.value(textOf(".labs b")))

	require.NoError(t, w.instructor().Unassign(t.Context(), "week-1"))
	w.b.until(textOf(".labs b"), "20 %")
	require.Equal(t, "the-other-door,price-of-a-handshake,strict,rotate,mutual",
		w.b.value(`[...document.querySelectorAll(".part .name")].map((e) => e.innerText).join()`))
	w.b.fits("projector")

	w.b.screen(360, 720, "light")
	const size = `((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a)`
	require.Equal(t, "true", w.b.value(size+`(document.querySelector(".chart .to")) >= 12`))
}

func hidesAClosedLink(t *testing.T, w week) {
	w.b.shows("#links", "token=common")
	require.NoError(t, w.instructor().Set(t.Context(), class.Settings{Closed: new(true)}))
	w.b.shows("#links", "The common link is closed")
	w.b.reload()
	require.NotRegexp(t, "token=common|7KQ2M|Anyone with", w.b.value("document.body.textContent"))

	require.NoError(t, w.instructor().Set(t.Context(), class.Settings{Closed: new(false)}))
	w.b.shows("#links", "token=common")
}

func findsNames(t *testing.T, w week) {
	for _, c := range [][2]string{
		{"lukasz", "Weiß, Łukasz"}, {"Müller, Zoë", "Müller, Zoë"}, {"Weiss", "Weiß, Łukasz"},
	} {
		w.b.types("#search", c[0])
		w.b.until(`[...document.querySelectorAll("#roster tbody th a")].map((a) => a.textContent).join()`, c[1])
	}
	w.b.reload()
	require.Equal(t, []string{"Weiß, Łukasz"}, w.b.names())
}

func tellsNamesakesApart(_ *testing.T, w week) {
	for id, number := range map[string]string{firstJan: "0042", otherJan: "0043"} {
		w.b.open(w.personalLink(id).String("/join"), `Boolean(document.querySelector("#join"))`, "true")
		w.b.shows("#steps", "This link is for Jan Novák ("+number+").")
	}
}

func logsOutAndIn(t *testing.T, w week) {
	b := w.b
	var jar struct {
		Cookies []struct{ Name, Value string }
	}
	b.call("Network.getCookies", nil, &jar)
	require.Len(t, jar.Cookies, 1)
	copyOpens := func() bool {
		ask, err := http.NewRequestWithContext(t.Context(), http.MethodGet, w.link.Server+"/api/roster", nil)
		require.NoError(t, err)
		ask.AddCookie(&http.Cookie{Name: jar.Cookies[0].Name, Value: jar.Cookies[0].Value})
		answer, err := w.browser().Do(ask)
		require.NoError(t, err)
		require.NoError(t, answer.Body.Close())
		return answer.StatusCode == http.StatusOK
	}
	logOut := func() {
		b.click("[action='/logout'] button", 1)
		b.until(`document.querySelector("#login") && document.readyState`, "complete")
	}
	require.True(t, copyOpens())

	logOut()
	require.False(t, copyOpens())
	w.stop()
	w.startAgain()
	require.False(t, copyOpens())

	link := client.Link{Server: w.link.Server, Token: w.tokens.Instructor, Pin: w.link.Pin}.String("/")
	b.call("Page.navigate", map[string]any{"url": link}, nil) // in the tab with the login page
	b.until(pageState, "live")
	require.Equal(t, w.link.Server+"/", b.value("location.href"))

	logOut()
	b.types("#token", link)
	b.press("Enter", "Enter", 13)
	b.until(pageState, "live")
}

func TestAnAcceptanceDoesNotCoverWorkThatThePageHasNotShown(t *testing.T) {
	r := serve(t, nil)
	ada := r.join("Ada")
	submit := func(points float64) (accept request) {
		_, err := ada.Submit(t.Context(), ada.ID, claim(t, points, fmt.Sprint(points), true))
		require.NoError(t, err)
		marks, err := r.instructor().Export(t.Context())
		require.NoError(t, err)
		return request{"PUT", "/api/students/" + ada.ID + "/accepted/cache/share?work=" + marks.Marks[0].WorkID(), ""}
	}
	seen, newer := submit(1), submit(5)

	code, _ := r.try(r.browser(), r.tokens.Instructor, seen)
	require.Equal(t, http.StatusConflict, code)
	code, _ = r.try(r.browser(), r.tokens.Instructor, newer)
	require.Equal(t, http.StatusNoContent, code)
}

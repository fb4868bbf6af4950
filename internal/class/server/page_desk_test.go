package server

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestTheInstructorsPages tries the pages of a full class in one browser.
func TestTheInstructorsPages(t *testing.T) {
	r := fullRoom(t)
	b := openBrowser(t)
	link := r.link
	link.Token = r.tokens.Instructor
	for _, c := range []struct {
		name string
		try  func(*testing.T, *room, *browser)
	}{
		{"the table is sorted and searched", sortsAndSearches}, {"headings and names stay in sight and nothing is cut", staysInSight},
		{"an empty bar is never the brightest thing", hasDarkBars}, {"a doubt is one click from its reason", explainsDoubts},
		{"the token leaves the address bar of every page", hidesTokens},
	} {
		t.Run(c.name, func(t *testing.T) {
			b.t = t
			b.screen(1366, 768, "light")
			b.open(link.String("/"), `document.querySelector("#state")?.dataset.live`, "yes")
			c.try(t, r, b)
		})
	}
	b.t = t
}

// press presses a key in the element that has the focus.
func (b *browser) press(key, code string, number int) {
	b.t.Helper()
	for _, kind := range []string{"rawKeyDown", "char", "keyUp"} {
		event := map[string]any{"type": kind, "key": key, "code": code, "windowsVirtualKeyCode": number}
		if kind == "char" && key == "Enter" {
			event["text"] = "\r"
		}
		b.call("Input.dispatchKeyEvent", event, nil)
	}
}

// names returns the visible students in the order of the table.
func (b *browser) names() []string {
	b.t.Helper()
	var names []string
	require.NoError(b.t, json.Unmarshal([]byte(b.value(`JSON.stringify([...document.querySelectorAll("#roster tbody tr:not([hidden]) th a")].map((a) => a.textContent))`)), &names))
	return names
}

func sortsAndSearches(t *testing.T, _ *room, b *browser) {
	require.Equal(t, pupils, b.names(), "Émile is after Emil, and Žofia is last")
	require.Equal(t, "ascending", b.value(`document.querySelector("#roster [data-column=name]").ariaSort`))

	// With the keyboard: Tab from one heading to the next, and Enter.
	b.value(`document.querySelector("#roster [data-column=name] button").focus()`)
	b.press("Tab", "Tab", 9)
	require.Equal(t, "Points", b.value(`document.activeElement.textContent`))
	b.press("Enter", "Enter", 13)
	b.until(`document.querySelector("#roster [data-column=points]").ariaSort`, "descending")
	require.Empty(t, b.value(`document.querySelector("#roster [data-column=name]").getAttribute("aria-sort") ?? ""`))
	points := b.value(`[...document.querySelectorAll("#roster .points b")].slice(0, 30).map((x) => Number(x.textContent)).every((x, i, all) => !i || x <= all[i - 1])`)
	require.Equal(t, "true", points, "the most points are first")
	require.NotEqual(t, pupils, b.names())

	b.value(`{ const s = document.getElementById("search"); s.value = "emile"; s.dispatchEvent(new Event("input", { bubbles: true })); }`)
	b.until(`document.getElementById("found").textContent`, "1 of 30")
	require.Equal(t, []string{"Émile Lefèvre"}, b.names(), "without the accent")
	b.value(`{ const s = document.getElementById("search"); s.value = "004711"; s.dispatchEvent(new Event("input", { bubbles: true })); }`)
	b.until(`document.querySelector("#roster tbody a").textContent`, "Aylin Yılmaz")
	require.Equal(t, []string{"Aylin Yılmaz"}, b.names(), "by number")
}

func staysInSight(t *testing.T, _ *room, b *browser) {
	overflow := `document.documentElement.scrollWidth > document.documentElement.clientWidth`
	for _, width := range []int{390, 1280, 1366, 1920} {
		b.screen(width, 800, "light")
		require.Equal(t, "false", b.value(overflow), "all columns fit into %d", width)
	}
	b.screen(900, 500, "light") // too narrow for twelve labs
	require.Equal(t, "true", b.value(overflow))
	b.value(`document.querySelector("#roster tbody tr:nth-child(20)").scrollIntoView({block: "center"})`)
	b.value(`scrollBy(400, 0)`)
	visible := func(selector string) string {
		return b.value(`{ const e = document.querySelector("` + selector + `"); const r = e.getBoundingClientRect(); e.contains(document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2)); }`)
	}
	require.Equal(t, "true", visible("#roster thead th"), "the heading of the names")
	require.Equal(t, "true", visible("#roster tbody tr:nth-child(20) th"), "a name beside the last labs")
	require.Equal(t, "true", visible("#roster thead th:nth-child(14)"), "the heading of a lab")
}

func hasDarkBars(t *testing.T, _ *room, b *browser) {
	b.screen(1366, 768, "dark")
	light := func(expression string) string {
		return `((c) => Number(c[0]) + Number(c[1]) + Number(c[2]))(` + expression + `.match(/[\d.]+/g))`
	}
	track := light(`getComputedStyle(document.querySelector("#roster progress")).backgroundColor`)
	require.Equal(t, "true", b.value(track+" < "+light(`getComputedStyle(document.querySelector("#roster progress")).color`)), "the full part of a bar is brighter")
	require.Equal(t, "true", b.value(track+" * 3 < "+light(`getComputedStyle(document.body).color`)), "so is text")
}

func explainsDoubts(t *testing.T, r *room, b *browser) {
	b.until(`document.querySelector("#roster tr[data-student='000000000000000c'] .doubt")?.textContent`, "1 doubtful")
	require.Contains(t, b.value(`document.querySelector("#doubts").textContent`), "the evidence is from another lab")
	b.value(`document.querySelector("#roster .doubt").click()`)
	b.until(`document.querySelector("tbody:target")?.id`, "sharded-redis.which-shard")
	require.Contains(t, b.value(`document.querySelector("tbody:target").textContent`), "the evidence is from another lab")
	require.Equal(t, "Jürgen Groß", b.value(`document.querySelector("h1").textContent`))

	b.value(`document.querySelector("tbody:target button").click()`)
	b.until(`document.querySelector("tbody:target .result").textContent`, "Accepted")
	require.Equal(t, "Do not accept", b.value(`document.querySelector("tbody:target button").textContent`))

	// A student who is not there, and a browser that is not logged in.
	web := r.browser()
	code, text := r.try(web, r.tokens.Instructor, request{"GET", "/student/ffffffffffffffff", ""})
	require.Equal(t, 404, code)
	require.Contains(t, text, "was removed")
	code, text = r.try(web, "", request{"GET", "/student/000000000000000c", ""})
	require.Equal(t, 303, code)
	require.NotContains(t, text, "Jürgen")
}

func hidesTokens(t *testing.T, r *room, b *browser) {
	for _, path := range []string{"/", "/projector", "/student/000000000000000c", "/join"} {
		b.open(r.link.Server+path+"#token="+r.tokens.Instructor+"&ca=x", "location.href", r.link.Server+path)
	}
	require.NotContains(t, strings.Join(b.seen(), ""), r.tokens.Instructor)
}

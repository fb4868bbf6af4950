package server

import (
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// projectorLink returns the token of the projector view as the instructor's page shows it.
func (r *room) projectorToken() string {
	r.t.Helper()
	_, text := r.try(r.browser(), r.tokens.Instructor, request{"GET", "/", ""})
	_, rest, found := strings.Cut(text, "/projector#token=")
	require.True(r.t, found)
	token, _, _ := strings.Cut(rest, "<")
	return token
}

func TestTheProjectorsLinkShowsNoNamesAndOpensNothingElse(t *testing.T) {
	r := fullRoom(t)
	// A student can name a lab of her own.
	s := class.Submission{Version: class.Version, Key: secret.Key(), Lab: "emil-is-lazy", Time: time.Now(), Exercises: map[string]class.Exercise{"emil": {Attempts: 9, Worth: 1}}}
	_, _, err := r.store.Submit(t.Context(), "0000000000000001", s, time.Now())
	require.NoError(t, err)

	web := r.browser()
	code, text := r.try(web, "", request{"GET", "/projector", ""})
	require.Equal(t, 200, code)
	require.NotContains(t, text, "sharded-redis", "without the link there is nothing to see")
	wrong, err := web.PostForm(r.link.Server+"/projector", url.Values{"token": {r.link.Token}})
	require.NoError(t, err)
	require.NoError(t, wrong.Body.Close())
	require.Equal(t, http.StatusUnauthorized, wrong.StatusCode)

	token := r.projectorToken()
	entered, err := web.PostForm(r.link.Server+"/projector", url.Values{"token": {token}})
	require.NoError(t, err)
	require.NoError(t, entered.Body.Close())
	require.Equal(t, http.StatusSeeOther, entered.StatusCode)
	require.Eventually(t, func() bool {
		_, text = r.try(web, "", request{"GET", "/projector", ""})
		return strings.Contains(text, `<b id="students">30</b>`)
	}, time.Minute, 20*time.Millisecond)
	require.Contains(t, text, "sharded-redis")
	for _, name := range pupils {
		require.NotContains(t, text, name)
	}
	for _, hidden := range []string{"emil", "000000000000", "0047", token, r.tokens.Join, r.tokens.Instructor} {
		require.NotContains(t, text, hidden)
	}
	for _, path := range []string{
		"/api/roster", "/api/export", "/api/export?format=gradebook", "/api/students/0000000000000001",
	} {
		code, _ := r.try(web, "", request{"GET", path, ""})
		require.Equal(t, http.StatusUnauthorized, code, path)
		code, _ = r.try(web, token, request{"GET", path, ""})
		require.Equal(t, http.StatusUnauthorized, code, path)
	}
	_, text = r.try(web, "", request{"GET", "/", ""})
	require.Contains(t, text, "Instructor's token")

	// New tokens of the class revoke the link.
	_, _, _, err = Prepare(t.Context(), r.store, "", true, time.Now())
	require.NoError(t, err)
	require.Eventually(t, func() bool {
		_, text := r.try(web, "", request{"GET", "/projector", ""})
		return !strings.Contains(text, "sharded-redis")
	}, time.Minute, 20*time.Millisecond)
}

func TestTheProjectorViewFillsTheScreenInLargeTypeAndIsLive(t *testing.T) {
	r := fullRoom(t)
	b := openBrowser(t)
	b.screen(1920, 1080, "dark")
	b.open(r.link.Server+"/projector#token="+r.projectorToken(), `document.querySelector("#state")?.dataset.live`, "yes")
	require.Equal(t, r.link.Server+"/projector", b.value("location.href"), "the token is gone from the address")
	b.until(`document.querySelectorAll(".labs li").length`, "12")
	require.Equal(t, "true", b.value(`document.documentElement.scrollHeight <= 1080 && document.documentElement.scrollWidth <= 1920`), "it needs no scrolling")
	require.Equal(t, "true", b.value(`document.querySelector("main").getBoundingClientRect().bottom > 1020 && document.querySelector("main").getBoundingClientRect().right > 1850`), "it fills the screen")
	smallest := `Math.min(...[...document.querySelectorAll("main *")].filter((e) => [...e.childNodes].some((n) => n.nodeType === 3 && n.data.trim())).map((e) => parseFloat(getComputedStyle(e).fontSize) * (e.ownerSVGElement ? e.getScreenCTM().a : 1)))`
	require.Equal(t, "true", b.value(smallest+" >= 22"), "the smallest letters have %s pixels", b.value(smallest))
	b.until(`document.querySelectorAll(".chart rect:not(.slot)").length > 5`, "true")

	r.join("Newcomer")
	b.until(`document.querySelector("#students").textContent`, "31")
	require.Empty(t, b.seen())
}

func TestTheChartShowsTheLectureOrDays(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	counts := func(c chart) (list []int) {
		for _, b := range c.Bars {
			list = append(list, b.Count)
			require.LessOrEqual(t, b.Y+b.Height, b.Whole)
			require.GreaterOrEqual(t, b.Above, 20, "a count is not above the picture")
		}
		return list
	}
	c := newChart([]time.Time{now.Add(-time.Minute), now.Add(-11 * time.Minute), now.Add(-12 * time.Minute), now.Add(-100 * time.Hour), now.Add(time.Minute)}, now)
	require.Equal(t, "time", c.Format)
	require.Equal(t, append(make([]int, 16), 2, 2), counts(c), "a clock that is a little ahead is now")
	c = newChart([]time.Time{now.Add(-4 * time.Hour), now.Add(-50 * time.Hour), now.Add(-51 * time.Hour)}, now)
	require.Equal(t, "date", c.Format)
	require.Equal(t, []int{0, 0, 0, 0, 2, 0, 1}, counts(c))
	require.Len(t, counts(newChart([]time.Time{now.Add(-5000 * time.Hour)}, now)), maxDays)
	require.Len(t, counts(newChart(nil, now)), lectureSlots)
}

func TestAPageThatIsUpToDateIsNotSentAgain(t *testing.T) {
	r := serve(t, nil)
	r.join("Ada")
	var version string
	require.Eventually(t, func() bool {
		_, text := r.try(r.browser(), r.tokens.Instructor, request{"GET", "/", ""})
		_, version, _ = strings.Cut(text, `data-version="`)
		version, _, _ = strings.Cut(version, `"`)
		return strings.Contains(text, "Ada")
	}, time.Minute, 10*time.Millisecond)
	for _, path := range []string{"/", "/projector"} {
		ask, err := http.NewRequestWithContext(t.Context(), http.MethodGet, r.link.Server+path+"?since="+version, nil)
		require.NoError(t, err)
		ask.Header.Set("Authorization", "Bearer "+r.tokens.Instructor)
		answer, err := r.browser().Do(ask)
		require.NoError(t, err)
		text, err := io.ReadAll(answer.Body)
		require.NoError(t, err)
		require.NoError(t, answer.Body.Close())
		require.Equal(t, http.StatusNoContent, answer.StatusCode)
		require.Empty(t, text)
	}
}

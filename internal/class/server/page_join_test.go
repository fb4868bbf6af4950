package server

import (
	"html"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// serveDownloads serves a class with the programs for Windows and Linux on amd64, and a private file beside them.
func serveDownloads(t *testing.T) *room {
	dir := t.TempDir()
	for _, name := range []string{"ddsctl-linux-amd64", "ddsctl-windows-amd64.exe", "links.json"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("contents of "+name), 0o600))
	}
	files, err := ScanDownloads(t.Context(), dir, t.Logf)
	require.NoError(t, err)
	return serve(t, func(o *Options) { o.Downloads = files })
}

// steps returns the status and the text of the steps for a link.
func (r *room) steps(link, system string) (int, string) {
	r.t.Helper()
	answer, err := r.browser().PostForm(r.link.Server+"/join", url.Values{"link": {link}, "system": {system}})
	require.NoError(r.t, err)
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	require.NoError(r.t, err)
	return answer.StatusCode, html.UnescapeString(string(text))
}

// untilSteps waits until the steps for a link contain a text, and returns them.
func (r *room) untilSteps(link, want string) (text string) {
	r.t.Helper()
	require.Eventually(r.t, func() bool {
		_, text = r.steps(link, "")
		return strings.Contains(text, want)
	}, time.Minute, 50*time.Millisecond)
	return text
}

func (r *room) personalLink(id string) client.Link {
	kept, _, err := r.store.Class(r.t.Context())
	require.NoError(r.t, err)
	return client.Link{Server: r.link.Server, Token: personal(kept, id), Pin: r.link.Pin}
}

var downloadPath = regexp.MustCompile(`/download/[^/]+/[^']+`)

func TestOnlyALinkOfTheClassLeadsToItsDownloads(t *testing.T) {
	r := serveDownloads(t)
	web := r.browser()
	_, text := r.steps(r.link.String("/join"), "windows-amd64")
	paths := downloadPath.FindAllString(text, -1)
	require.Len(t, paths, 2)
	for i, name := range []string{"ddsctl-windows-amd64.exe", "ddsctl-linux-amd64"} {
		_, got := r.try(web, "", request{"GET", paths[i], ""})
		require.Equal(t, "contents of "+name, got)
	}
	folder := strings.TrimSuffix(paths[1], "ddsctl-linux-amd64")
	for _, path := range []string{
		folder, folder + "links.json", folder + "..%2flinks.json", folder + "ddsctl-windows-amd64.exe",
		"/download/guess/ddsctl-linux-amd64",
	} {
		code, _ := r.try(web, "", request{"GET", path, ""})
		require.Equal(t, http.StatusNotFound, code, path)
	}

	for _, link := range []client.Link{
		{Server: r.link.Server, Token: secret.Token(), Pin: r.link.Pin},
		{Server: r.link.Server, Token: r.link.Token},
		{Server: r.link.Server, Token: r.link.Token, Pin: secret.Token()},
		{Server: r.link.Server, Token: r.link.Token + "'; id; '", Pin: r.link.Pin},
		{Server: "https://a';id;'", Token: r.link.Token, Pin: r.link.Pin},
		r.personalLink(secret.ID()), // of a removed student
	} {
		code, text := r.steps(link.String("/join"), "")
		require.Equal(t, http.StatusUnauthorized, code, link)
		require.NotRegexp(t, downloadPath, text)
	}

	require.NoError(t, r.store.ChangeClass(t.Context(), func(c *store.Class) { c.Closed = true }))
	require.NotRegexp(t, downloadPath, r.untilSteps(r.link.String("/join"), "personal links"))

	_, _, _, err := Prepare(t.Context(), r.store, "", true, time.Now())
	require.NoError(t, err)
	r.untilSteps(r.link.String("/join"), "does not belong")
	code, _ := r.try(web, "", request{"GET", paths[0], ""})
	require.Equal(t, http.StatusNotFound, code, "new tokens end the old addresses")
}

func TestAPersonalLinkAsksForNoNameAndIsNotUsedUpByThePage(t *testing.T) {
	r := serve(t, nil)
	ada := class.Student{ID: secret.ID(), Name: "Ada Lovelace"}
	require.NoError(t, r.store.Join(t.Context(), ada))
	link := r.personalLink(ada.ID)
	text := r.untilSteps(link.String("/join"), "This link is for Ada Lovelace.")
	require.Contains(t, text, ">ddsctl class join '"+link.String("/join")+"'<")
	require.NotContains(t, text, `name="name"`)
	require.NotContains(t, text, "used already")

	_, err := r.client("").JoinPersonally(t.Context(), link.Token, secret.Token())
	require.NoError(t, err)
	r.untilSteps(link.String("/join"), "used already")
}

func TestWithoutDownloadsTheStepsPromiseNone(t *testing.T) {
	r := serveDownloads(t)
	_, text := r.steps(r.link.String("/join"), "darwin-arm64")
	require.Regexp(t, `(?s)Docker Desktop for Mac.*no download.*builds its images.*ddsctl doctor.*ddsctl learn<`, text)
	require.NotContains(t, text, "curl")
}

func TestTheJoinPageShowsTheCommandAndKeepsTheToken(t *testing.T) {
	r := serveDownloads(t)
	_, err := r.store.Assign(t.Context(), class.Assignment{Name: "week-1", Exercises: []string{"cache"}})
	require.NoError(t, err)
	b := openBrowser(t)
	link := r.link.String("/join")
	b.open(link, `document.querySelector("#lab")?.textContent`, "ddsctl learn cache")
	enter := func(id, value string) {
		b.value(`{ const field = document.getElementById("` + id + `"); field.value = "` + value + `";
			field.dispatchEvent(new Event("input", {bubbles: true})); }`)
	}
	const command = `document.querySelector("#join")?.textContent`
	enter("name", "<b>O'Neil")
	b.until(command, "ddsctl class join '"+link+`' --name '<b>O'"'"'Neil'`)
	enter("system", "windows-amd64")
	b.until(command, "ddsctl class join '"+link+`' --name '<b>O''Neil'`)
	require.Contains(t, b.value(`document.querySelector("#install").textContent`), "curl.exe")
	require.Empty(t, b.seen())
	require.NotContains(t, r.audit.String()+r.errors.String(), r.tokens.Join)

	b.open(link[:len(link)-20], `/part of the link is missing/.test(document.body.innerText)`, "true")
}

package server

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

var hannahs = []class.Listed{
	{Line: 2, Name: "Hannah Müller", Number: "1", Email: "h1@example.org", Group: "A"}, {Line: 3, Name: "Hannah Müller", Number: "2"}, {Line: 4, Name: "Ada Lovelace", Number: "1815"},
}

// seen waits until the page of the server shows a class.
func (r *room) seen(condition func(class.Links) bool) class.Links {
	r.t.Helper()
	var links class.Links
	require.Eventually(r.t, func() bool {
		var err error
		links, err = r.instructor().Links(r.t.Context())
		require.NoError(r.t, err)
		return condition(links)
	}, time.Minute, 10*time.Millisecond)
	return links
}

// personal returns the links of the students by number.
func (r *room) personal(n int) map[string]client.Link {
	r.t.Helper()
	out := map[string]client.Link{}
	for _, s := range r.seen(func(l class.Links) bool { return len(l.Students) == n }).Students {
		link, err := client.ParseLink(s.Link)
		require.NoError(r.t, err)
		require.NoError(r.t, link.Whole())
		require.Equal(r.t, s.ID, link.Personal())
		require.Equal(r.t, r.link.Pin, link.Pin)
		out[s.Number] = link
	}
	return out
}

// listed serves a class whose own address is in its links.
func listed(t *testing.T) *room {
	t.Helper()
	r := serve(t, func(o *Options) {
		o.URLs = []string{"https://127.0.0.1:1", "https://localhost:1"}
		o.Failure = Rate{PerSecond: 1000, Burst: 1000}
	})
	_, err := r.instructor().Import(t.Context(), class.RosterRequest{Students: hannahs})
	require.NoError(t, err)
	return r
}

func TestNobodyJoinsAsSomebodyElseOfTheRoster(t *testing.T) {
	r := listed(t)
	links := r.personal(3)
	first := secret.Token()
	hannah, err := r.client("").JoinPersonally(t.Context(), links["1"].Token, first)
	require.NoError(t, err)
	require.Equal(t, "Hannah Müller", hannah.Name)
	require.Equal(t, first, hannah.Secret)
	again, err := r.client("").JoinPersonally(t.Context(), links["1"].Token, first)
	require.NoError(t, err, "the response may have been lost, or the student has a new machine and the old secret")
	require.Equal(t, hannah, again)
	_, err = r.client("").JoinPersonally(t.Context(), links["1"].Token, secret.Token())
	require.Equal(t, http.StatusConflict, status(t, err))
	require.ErrorContains(t, err, "Hannah Müller has already joined with this link on another machine")
	// A client may join with a personal link and no secret of its own. The server then creates the secret.
	old, err := r.client("").Join(t.Context(), links["2"].Token, "whatever")
	require.NoError(t, err)
	require.Equal(t, "Hannah Müller", old.Name)
	require.NotEqual(t, hannah.ID, old.ID)

	for _, name := range []string{"ada lovelace", "HANNAH MÜLLER", "Adа"} { // the last one has a Cyrillic letter
		_, err = r.client("").Join(t.Context(), r.link.Token, name)
		require.Error(t, err, name)
	}
	_, err = r.client("").Join(t.Context(), r.link.Token, "Ada Lovelace")
	require.ErrorContains(t, err, "join with the personal link")
	for _, forged := range []string{hannah.ID + "." + links["2"].Token[17:], links["1"].Token + "x", "." + first, hannah.ID + ".", "x.y"} {
		_, err = r.client("").JoinPersonally(t.Context(), forged, first)
		require.Equal(t, http.StatusUnauthorized, status(t, err), forged)
	}
	_, err = r.client("").JoinPersonally(t.Context(), links["1815"].Token, "password")
	require.Equal(t, http.StatusBadRequest, status(t, err))

	// New tokens for the class also replace the personal links.
	_, fresh, _, err := Prepare(t.Context(), r.store, "", true, time.Now())
	require.NoError(t, err)
	r.tokens = fresh
	require.Eventually(t, func() bool {
		_, err = r.client("").JoinPersonally(t.Context(), links["1815"].Token, secret.Token())
		return err != nil && status(t, err) == http.StatusUnauthorized
	}, time.Minute, 10*time.Millisecond)
}

func TestAResetOpensThePersonalLinkOnce(t *testing.T) {
	r := listed(t)
	link := r.personal(3)["1815"].Token
	ada, err := r.client("").JoinPersonally(t.Context(), link, secret.Token())
	require.NoError(t, err)
	_, err = r.instructor().Reset(t.Context(), ada.ID)
	require.NoError(t, err)
	second, err := r.client("").JoinPersonally(t.Context(), link, secret.Token())
	require.NoError(t, err)
	require.Equal(t, ada.ID, second.ID)
	_, err = r.client("").JoinPersonally(t.Context(), link, secret.Token())
	require.Equal(t, http.StatusConflict, status(t, err))

	// A student who uses the secret of the reset closes the link.
	reset, err := r.instructor().Reset(t.Context(), ada.ID)
	require.NoError(t, err)
	require.Eventually(t, func() bool {
		_, err := r.client(ada.ID+"."+reset.Secret).Student(t.Context(), ada.ID)
		return err == nil
	}, time.Minute, 10*time.Millisecond)
	_, err = r.client("").JoinPersonally(t.Context(), link, secret.Token())
	require.Equal(t, http.StatusConflict, status(t, err))
}

func TestAClosedClassIsJoinedWithPersonalLinksOnly(t *testing.T) {
	r := listed(t)
	closed := true
	require.NoError(t, r.instructor().Set(t.Context(), class.Settings{Closed: &closed}))
	links := r.seen(func(l class.Links) bool { return l.Closed && len(l.Students) == 3 })
	_, err := r.client("").Join(t.Context(), r.link.Token, "Eve")
	require.Equal(t, http.StatusForbidden, status(t, err))
	require.ErrorContains(t, err, "personal links")
	link, err := client.ParseLink(links.Students[0].Link)
	require.NoError(t, err)
	_, err = r.client("").JoinPersonally(t.Context(), link.Token, secret.Token())
	require.NoError(t, err)
	closed = false
	require.NoError(t, r.instructor().Set(t.Context(), class.Settings{Closed: &closed}))
	r.seen(func(l class.Links) bool { return !l.Closed })
	r.join("Eve")
}

func TestARosterIsImportedWholeAndAgainWithoutDuplicates(t *testing.T) {
	r := serve(t, nil)
	grace := r.join("grace hopper")
	_, err := grace.Submit(t.Context(), grace.ID, work(t, 5))
	require.NoError(t, err)
	list := append([]class.Listed{{Line: 1, Name: "Grace Hopper", Number: "1906"}}, hannahs...)

	bad := append([]class.Listed{{Line: 9, Name: ""}}, list...)
	_, err = r.instructor().Import(t.Context(), class.RosterRequest{Students: bad})
	require.ErrorContains(t, err, "line 9")
	dry, err := r.instructor().Import(t.Context(), class.RosterRequest{Students: list, DryRun: true})
	require.NoError(t, err)
	require.Len(t, dry.Added, 3)
	require.Len(t, dry.Changed, 1)
	marks, err := r.instructor().Export(t.Context())
	require.NoError(t, err)
	require.Len(t, marks.Students, 1, "neither a bad line nor a dry run changes anything")

	done, err := r.instructor().Import(t.Context(), class.RosterRequest{Students: list})
	require.NoError(t, err)
	require.Equal(t, dry, done)
	marks, err = r.instructor().Export(t.Context())
	require.NoError(t, err)
	require.Len(t, marks.Students, 4)
	for _, s := range marks.Students {
		if s.ID == grace.ID {
			require.Equal(t, "Grace Hopper 1906", s.Name+" "+s.Number)
			require.Equal(t, 5.0, s.Points, "the work of a student who joined before is kept")
		}
	}
	again, err := r.instructor().Import(t.Context(), class.RosterRequest{Students: list})
	require.NoError(t, err)
	require.Equal(t, class.Imported{Added: []class.Change{}, Changed: []class.Change{}, Same: 4, Others: []string{}}, again)
}

func TestAStudentIsRenamed(t *testing.T) {
	r := listed(t)
	eve := r.join("Eve")
	require.NoError(t, r.instructor().Rename(t.Context(), eve.ID, " Eva  Adams "))
	row, err := eve.Student(t.Context(), eve.ID)
	require.NoError(t, err)
	require.Equal(t, "Eva Adams", row.Name)
	r.join("Eve")
	require.Equal(t, http.StatusConflict, status(t, r.instructor().Rename(t.Context(), eve.ID, "ada lovelace")))
	require.Equal(t, http.StatusBadRequest, status(t, r.instructor().Rename(t.Context(), eve.ID, "")))
	require.Equal(t, http.StatusNotFound, status(t, r.instructor().Rename(t.Context(), "0123456789abcdef", "X")))
}

func TestAStudentsProgramLearnsWhatTheServerLacks(t *testing.T) {
	r := listed(t)
	ada := r.join("Ada")
	s := work(t, 5)
	_, err := ada.Submit(t.Context(), ada.ID, s)
	require.NoError(t, err)
	for last, known := range map[string]bool{"": true, s.Key: true, secret.Key(): false} {
		got, err := ada.Contact(t.Context(), ada.ID, last)
		require.NoError(t, err)
		require.Equal(t, class.Contact{Class: "Systems <b>101</b>", Name: "Ada", URLs: []string{"https://127.0.0.1:1", "https://localhost:1"}, Known: known}, got)
	}
}

func TestStudentsSeeTheirOwnMarksAndWhichAreDoubtful(t *testing.T) {
	r := serve(t, func(o *Options) {
		o.Judge = func(string, string, []byte, string) class.Judgement {
			return class.Judgement{Verdict: class.Confirmed, Points: 5}
		}
	})
	ada, eve := r.join("Ada"), r.join("Eve")
	_, err := ada.Submit(t.Context(), ada.ID, work(t, 5))
	require.NoError(t, err)
	verdict := func() class.Verdict {
		marks, err := ada.Marks(t.Context(), ada.ID)
		require.NoError(t, err)
		require.Len(t, marks, 1)
		require.Equal(t, ada.ID, marks[0].Student)
		return marks[0].Judged
	}
	require.Eventually(t, func() bool { return verdict() == class.Confirmed }, time.Minute, 20*time.Millisecond)
	_, err = eve.Submit(t.Context(), eve.ID, work(t, 5))
	require.NoError(t, err)
	require.Eventually(t, func() bool { return verdict() == class.Shared }, time.Minute, 20*time.Millisecond)
	marks, err := ada.Marks(t.Context(), ada.ID)
	require.NoError(t, err)
	require.NotContains(t, marks[0].Why, "Eve", "students do not learn who it was")
	marks, err = r.instructor().Marks(t.Context(), ada.ID)
	require.NoError(t, err)
	require.Contains(t, marks[0].Why, "Eve submitted the same measurements later")
	_, err = eve.Marks(t.Context(), ada.ID)
	require.Equal(t, http.StatusForbidden, status(t, err))
}

func TestOnlyTheInstructorChangesTheRoster(t *testing.T) {
	r := listed(t)
	eve := r.join("Eve")
	ada := r.seen(func(l class.Links) bool { return len(l.Students) == 4 }).Students[0].ID
	for _, bearer := range []string{"", eve.bearer, r.tokens.Join} {
		for _, q := range []request{
			{"GET", "/api/links", ""}, {"POST", "/api/roster", `{"students":[]}`}, {"PUT", "/api/class", `{"closed":true}`}, {"PUT", "/api/students/" + ada + "/name", `{"name":"x"}`},
			{"GET", "/api/students/" + ada + "/marks", ""}, {"GET", "/api/students/" + ada + "/contact", ""},
		} {
			code, text := r.try(r.browser(), bearer, q)
			require.Contains(t, []int{401, 403}, code, "%s %s: %s", q.method, q.path, text)
		}
	}
}

package traffic_test

import (
	"fmt"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// tracker is a site with a session in a cookie, and a CSRF token in its forms.
type tracker struct {
	mu               sync.Mutex
	sessions, logins int
	issues           []string // the header Cookie of each
}

func (s *tracker) serve(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	session, err := r.Cookie("session")
	switch route := r.Method + " " + r.URL.Path; {
	case route == "GET /login" && err != nil:
		s.sessions++
		w.Header().Add("Set-Cookie", fmt.Sprintf("session=s%d; Path=/; Secure; Domain=example.org", s.sessions))
		w.Header().Add("Set-Cookie", "flash=hello; Path=/")
		w.Header().Add("Set-Cookie", "lang=en; Path=/")
		w.Header().Add("Set-Cookie", "admin=1; Path=/admin")
		const form = `<!-- <input name="token" value="old"> --><INPUT value='s%d+&amp;' name=token>`
		_, _ = fmt.Fprintf(w, form, s.sessions)
	case err != nil:
		w.WriteHeader(http.StatusForbidden)
	case route == "POST /login" && r.PostFormValue("token") == session.Value+"+&":
		s.logins++
		w.Header().Add("Set-Cookie", "session=user-"+session.Value+"; Path=/")
		w.Header().Add("Set-Cookie", "flash=; Path=/; Max-Age=0")
		http.Redirect(w, r, "/home", http.StatusSeeOther)
	case route == "GET /home":
		_, _ = io.WriteString(w, `<meta name="csrf-token" content="`+session.Value+`" />`)
	case route == "POST /issues" && r.Header.Get("X-Csrf") == session.Value:
		s.issues = append(s.issues, r.Header.Get("Cookie"))
	default:
		w.WriteHeader(http.StatusUnprocessableEntity)
	}
}

const loginSteps = `
requests: 6
follow_redirects: 1
steps:
  - {path: /login, prepare: true, capture: {token: html.token}}
  - path: /login
    prepare: true
    headers: {Content-Type: application/x-www-form-urlencoded}
    body: token={token}
    capture: {token: html.csrf-token}
  - {path: /issues, method: POST, headers: {X-Csrf: "{token}", Cookie: lang=de}}
`

func TestEachUserKeepsItsOwnCookiesAndTakesTokensFromHTML(t *testing.T) {
	overHTTP1And2(t, loginSteps, "", func(t *testing.T) (http.HandlerFunc, func(*traffic.Run, traffic.Report)) {
		var site tracker
		return site.serve, func(_ *traffic.Run, r traffic.Report) {
			require.Equal(t, uint64(6), r.TotalSucceeded, "%+v", r.Errors)
			require.Equal(t, []string{"lang=de; session=user-s1", "lang=de; session=user-s2"}, site.issues)
		}
	})
}

func TestAPreparedUserGoesOnWithoutAnotherLogin(t *testing.T) {
	overHTTP1And2(t, loginSteps, "", func(t *testing.T) (http.HandlerFunc, func(*traffic.Run, traffic.Report)) {
		var site tracker
		return site.serve, func(run *traffic.Run, _ traffic.Report) {
			send := func(probe response.Probe, logins, issues int) {
				require.NoError(t, run.SendNext(response.WithProbe(t.Context(), &probe), 1))
				assert.Equal(t, []int{logins, issues}, []int{site.logins, len(site.issues)})
			}
			send(response.Probe{Prepare: true, User: 7}, 3, 2)
			send(response.Probe{Prepare: true, User: 8}, 4, 2)
			send(response.Probe{User: 8}, 4, 3)
			send(response.Probe{}, 5, 4)
			send(response.Probe{User: 7}, 5, 5)
			require.Equal(t, "lang=de; session=user-s3", site.issues[4])
			send(response.Probe{User: 7}, 6, 6)
		}
	})
}

func TestAMissingFieldOfAFormIsNamed(t *testing.T) {
	const steps = "requests: 1\nsteps: [{path: /login, capture: {t: html.csrf}}, {path: '/{t}'}]"
	overHTTP1And2(t, steps, "", func(t *testing.T) (http.HandlerFunc, func(*traffic.Run, traffic.Report)) {
		return new(tracker).serve, func(_ *traffic.Run, r traffic.Report) {
			require.Contains(t, fmt.Sprint(r.Errors), "no <input> or <meta> with the name csrf")
		}
	})
}

func TestAUserSendsOnlyTheLastRequestAgain(t *testing.T) {
	for spec, requests := range map[string]int{
		"requests: 1\nmix: [{operation: request, path: '/pay/{uuid}'}]": 2,
		"requests: 2\nsteps: [{path: /cart}, {path: '/pay/{uuid}'}]":    3,
	} {
		overHTTP1And2(t, "\n"+spec+"\n", "", func(t *testing.T) (http.HandlerFunc, func(*traffic.Run, traffic.Report)) {
			var seen sync.Map
			var count atomic.Int64
			failsOnce := func(w http.ResponseWriter, r *http.Request) {
				count.Add(1)
				if _, again := seen.LoadOrStore(r.URL.Path, true); !again && r.URL.Path != "/cart" {
					w.WriteHeader(http.StatusServiceUnavailable)
				}
			}
			return failsOnce, func(run *traffic.Run, _ traffic.Report) {
				count.Store(0)
				var first response.Probe
				require.Error(t, run.SendNext(response.WithProbe(t.Context(), &first), 1))
				user := first.Reply.User
				for successes := range 3 { // a new user would fail
					next := response.Probe{User: user}
					require.NoError(t, run.SendNext(response.WithProbe(t.Context(), &next), 1))
					require.EqualValues(t, requests+successes, count.Load())
					user = next.Reply.User
				}
			}
		})
	}
}

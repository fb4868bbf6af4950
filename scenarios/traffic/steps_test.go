package traffic_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// overHTTP1And2 runs a workload over HTTP/1.1 and over HTTP/2, each against a new handler.
func overHTTP1And2(t *testing.T, text, csv string, setUp func(*testing.T) (http.HandlerFunc, func(*traffic.Run, traffic.Report))) {
	t.Helper()
	for _, scheme := range []string{"http", "h2c"} {
		t.Run(scheme, func(t *testing.T) {
			handler, check := setUp(t)
			server := httptest.NewUnstartedServer(handler)
			server.Config.Protocols = new(http.Protocols)
			server.Config.Protocols.SetHTTP1(true)
			server.Config.Protocols.SetUnencryptedHTTP2(true)
			server.Start()
			defer server.Close()
			spec := workload.Spec{Target: workload.Targets{scheme + "://" + server.Listener.Addr().String()}, Loop: workload.LoopClosed, Connections: 1}
			require.NoError(t, yaml.UnmarshalWithOptions([]byte("timeout: 1m\n"+text), &spec, yaml.Strict()))
			spec, err := spec.Bind(map[string]string{"TOKEN": "from-the-environment"}, func(string) ([]byte, error) { return []byte(csv), nil })
			require.NoError(t, err)
			run, err := traffic.Start(t.Context(), traffic.Options{Workload: spec})
			require.NoError(t, err)
			check(run, run.Wait())
		})
	}
}

func TestEachPassUsesTheValuesThatItCaptured(t *testing.T) {
	overHTTP1And2(t, `
connections: 8
requests: 400
follow_redirects: 1
csv: users.csv
steps:
  - path: /login
    body: '{"user": "{user}", "id": "{uuid}"}'
    capture: {a: json.items.1.id, list: json.list, b: header.x-id, c: cookie.sid}
  - path: /use/{a}?user={user}
    headers: {X-B: "{b}", Cookie: "sid={c}"}
    body: '{"id": "{uuid}", "list": {list}}'
`, "user\nada\n\"b \"\"o\"\" & b\"\n", func(t *testing.T) (http.HandlerFunc, func(*traffic.Run, traffic.Report)) {
		var mu sync.Mutex
		users, used := map[string]string{}, map[string]int{}
		return func(w http.ResponseWriter, r *http.Request) {
				mu.Lock()
				defer mu.Unlock()
				if id := r.FormValue("welcome"); id != "" {
					w.Header().Set("X-Id", id)
					_, _ = fmt.Fprintf(w, `{"items": [{}, {"id": %q}], "list": [1, "2"], "pad": %q}`, id, strings.Repeat("x", 40_000))
					return
				}
				var body struct {
					User, ID string
					List     []any
				}
				assert.NoError(t, json.NewDecoder(r.Body).Decode(&body))
				assert.Equal(t, "application/json", r.Header.Get("Content-Type"))
				if r.URL.Path == "/login" {
					assert.Regexp(t, `^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$`, body.ID)
					assert.NotContains(t, users, body.ID)
					users[body.ID] = body.User
					w.Header().Set("Set-Cookie", "sid="+body.ID+"; HttpOnly")
					http.Redirect(w, r, "/?welcome="+body.ID, http.StatusSeeOther)
					return
				}
				assert.Equal(t, []any{"/use/" + body.ID, body.ID, "sid=" + body.ID, users[body.ID], []any{1.0, "2"}},
					[]any{r.URL.Path, r.Header.Get("X-B"), r.Header.Get("Cookie"), r.FormValue("user"), body.List})
				used[r.FormValue("user")]++
			}, func(_ *traffic.Run, r traffic.Report) {
				mu.Lock()
				defer mu.Unlock()
				require.Equal(t, uint64(400), r.TotalSucceeded, "%+v", r.Errors)
				require.Len(t, r.Operations, 2)
				require.InDelta(t, 200, r.Operations[0].Count, 8)
				require.InDelta(t, 100, used["ada"], 8)
				require.InDelta(t, 100, used[`b "o" & b`], 8)
			}
	})
}

func TestAFailedStepEndsItsPassAndItsResponseIsKeptWithoutSecrets(t *testing.T) {
	overHTTP1And2(t, `
requests: 30
csv: users.csv
steps:
  - {path: "/login/{user}", headers: {X-A: "${TOKEN}"}, capture: {t: json.t}}
  - {path: /orders, headers: {X-A: "{t}"}, expect_body: accepted}
  - {path: /never}
`, "user\nlocked\nodd\nada\n", func(t *testing.T) (http.HandlerFunc, func(*traffic.Run, traffic.Report)) {
		return func(w http.ResponseWriter, r *http.Request) {
				switch r.URL.Path {
				case "/login/locked":
					w.Header().Set("Set-Cookie", "sid=new-cookie")
					http.Error(w, "\x1b[2Jwrong: "+r.Header.Get("X-A")+strings.Repeat(".", 20_000), http.StatusForbidden)
				case "/login/odd":
					_, _ = io.WriteString(w, `{"access_token": "never-captured"}`)
				case "/login/ada":
					_, _ = io.WriteString(w, `{"t": "captured-value"}`)
				case "/orders":
					_, _ = io.WriteString(w, "refused "+r.Header.Get("X-A"))
				default:
					t.Errorf("%s was requested after a failed step", r.URL)
				}
			}, func(run *traffic.Run, r traffic.Report) {
				failed := run.FailedResponses()
				require.Len(t, failed, 9)
				require.Equal(t, []any{"body", "GET /orders", 200, "refused {t}"}, []any{failed[0].Kind, failed[0].Request, failed[0].Status, failed[0].Body})
				require.Equal(t, "capture", failed[3].Kind)
				require.Equal(t, "status_403", failed[6].Kind)
				require.Contains(t, failed[6].Body, "wrong: xxxxx...")
				require.Less(t, len(failed[6].Body), 1100)
				require.Contains(t, failed[6].Headers, "Set-Cookie: sid=xxxxx")
				all := fmt.Sprintf("%+v %+v", failed, r)
				require.Contains(t, all, "cannot capture {t}: the JSON of the response has no value at t")
				require.NotRegexp(t, "from-the-environment|captured-value|never-captured|new-cookie|\x1b", all)
			}
	})
}

func TestAMixTakesRowsInTurnAndKeepsItsContentType(t *testing.T) {
	overHTTP1And2(t, `
requests: 3
csv: users.csv
mix: [{headers: {content-type: application/x-www-form-urlencoded, X-User: "{user}"}, body: "user={user}"}]
`, "user\na&b\n\"c\nX-Other: d\"\n", func(t *testing.T) (http.HandlerFunc, func(*traffic.Run, traffic.Report)) {
		seen := make(chan string, 6)
		return func(_ http.ResponseWriter, r *http.Request) {
				seen <- r.PostFormValue("user") + "|" + r.Header.Get("X-User")
			}, func(_ *traffic.Run, r traffic.Report) {
				require.Equal(t, uint64(3), r.TotalSucceeded, "%+v", r.Errors)
				require.Equal(t, []string{"a&b|a&b", "c\nX-Other: d|c X-Other: d", "a&b|a&b"}, []string{<-seen, <-seen, <-seen})
			}
	})
}

func TestAStepCanExpectWhatAnEarlierOneHasWritten(t *testing.T) {
	const steps = `
requests: 20
steps:
  - {path: /note, method: PUT, body: "{uuid} {key}"}
  - {path: /note, expect_body: "{uuid} {key}"}
`
	for forgets, succeeded := range map[bool]uint64{false: 20, true: 11} {
		overHTTP1And2(t, steps, "", func(t *testing.T) (http.HandlerFunc, func(*traffic.Run, traffic.Report)) {
			var mu sync.Mutex
			var note []byte
			store := func(w http.ResponseWriter, r *http.Request) {
				mu.Lock()
				defer mu.Unlock()
				if r.Method == http.MethodPut && (note == nil || !forgets) {
					note, _ = io.ReadAll(r.Body)
				}
				_, _ = w.Write(note)
			}
			return store, func(_ *traffic.Run, r traffic.Report) {
				require.Equal(t, succeeded, r.TotalSucceeded, "%+v", r.Errors)
			}
		})
	}
}

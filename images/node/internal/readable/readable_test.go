package readable

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEveryRouteIsAvailableAsTextAndRunsOnce(t *testing.T) {
	runs := 0
	say := func(code int, kind, format string) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			runs++
			w.Header().Set("Content-Type", kind)
			w.WriteHeader(code)
			fmt.Fprintf(w, format, r.URL.Query().Get("of")+r.PathValue("key"))
		}
	}
	stats := say(200, "application/json", `{"waiting":3,"of":%q}`)
	mux := http.NewServeMux()
	mux.HandleFunc("GET /stats", stats)
	mux.HandleFunc("GET /page", say(200, "text/plain", "hello%s"))
	mux.HandleFunc("GET /gone", say(404, "application/json", `{"error":"gone%s"}`))
	mux.HandleFunc("GET /lines", say(200, "application/x-ndjson", "\"a%s\"\n\"b\"\n"))
	HandleNamed(mux, "GET /keys/{key...}", stats, func(r *http.Request) bool {
		return r.PathValue("key") == "notes.txt"
	})
	mux.HandleFunc("POST /stats", stats)
	mux.HandleFunc("GET /page.txt", say(200, "application/json", `{"own":%q}`))
	mux.HandleFunc("GET /plain", say(200, "text/plain", "hello%s"))
	mux.HandleFunc("GET /keys/all", say(200, "application/json", `{"keys":"all%s"}`))
	mux.HandleFunc("POST /keys/{key}/renew", stats)
	mux.HandleFunc("PUT /keys/{key...}", stats)
	mux.HandleFunc("/function/", say(404, "application/json", `{"error":"gone%s"}`))

	for _, c := range []struct {
		method, path string
		code, runs   int
		body         string
	}{
		{"GET", "/stats", 200, 1, `{"waiting":3,"of":""}`},
		{"GET", "/stats.txt?of=me", 200, 1, "waiting  3\nof       me\n"},
		{"GET", "/plain.txt", 200, 1, "hello"},
		{"GET", "/page.txt", 200, 1, `{"own":""}`},
		{"GET", "/gone.txt", 404, 1, "error  gone\n"},
		{"GET", "/lines.txt", 200, 1, "a\nb\n"},
		{"GET", "/keys/a/b", 200, 1, `{"waiting":3,"of":"a/b"}`},
		{"GET", "/keys/a/b.txt", 200, 1, "waiting  3\nof       a/b\n"},
		{"GET", "/keys/notes.txt", 200, 1, `{"waiting":3,"of":"notes.txt"}`},
		{"GET", "/keys/all.txt", 200, 1, "keys  all\n"},
		{"POST", "/stats.txt?of=me", 200, 1, "waiting  3\nof       me\n"},
		{"POST", "/keys/a%2Fb/renew.txt", 200, 1, "waiting  3\nof       a/b\n"},
		{"PUT", "/keys/new.txt", 200, 1, `{"waiting":3,"of":"new.txt"}`},
		{"POST", "/function/order.txt", 404, 1, `{"error":"gone"}`},
		{"GET", "/other.txt", 404, 0, "404 page not found\n"},
	} {
		runs = 0
		got := httptest.NewRecorder()
		Routes(mux).ServeHTTP(got, httptest.NewRequestWithContext(t.Context(), c.method, c.path, nil))
		require.Equal(t, []any{c.code, c.runs, c.body}, []any{got.Code, runs, got.Body.String()}, "%s %s", c.method, c.path)
	}
}

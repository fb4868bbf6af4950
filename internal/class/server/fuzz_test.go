package server

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// FuzzAPI checks that no request from a student can break the server, reach the instructor's functions, or change
// another student's record.
func FuzzAPI(f *testing.F) {
	methods := []string{"GET", "PUT", "POST", "DELETE"}
	for i, seed := range []request{
		{"GET", "/", ""}, {"GET", "/api/class", ""}, {"POST", "/api/join", `{"token":"x","name":"Eve"}`}, {"POST", "/api/join", `{"token":"TOKEN","name":"Eve\u0000"}`},
		{"PUT", "/api/students/ME/submissions/0123456789abcdef0123456789abcdef", `{"version":1,"key":"0123456789abcdef0123456789abcdef","lab":"cache","exercises":{"share":{"points":1e308}}}`},
		{"GET", "/api/students/ME/evidence/cache/share/00", ""}, {"GET", "/api/students/%2e%2e%2fOTHER", ""}, {"POST", "/login", "token=x"}, {"DELETE", "/api/students/OTHER", ""},
		{"GET", "/static/..%2fpage.go", ""}, {"GET", "/api/export?format=csv", ""},
	} {
		f.Add(byte(slices.Index(methods, seed.method)), seed.path, seed.body, i%2 == 0)
	}
	unlimited := Rate{PerSecond: 1e9, Burst: 1e9}
	r := serve(f, func(o *Options) { o.Student, o.Failure, o.Address = unlimited, unlimited, unlimited })
	name := "Ada " + secret.Key()[:12]
	eve, ada := r.join("Eve"), r.join(name)
	_, err := ada.Submit(f.Context(), ada.ID, work(f, 5))
	if err != nil {
		f.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(f.Context()))
	s := New(r.store, Options{Course: course, Audit: &r.audit, Errors: &r.errors, Student: unlimited, Failure: unlimited, Address: unlimited})
	var following sync.WaitGroup
	following.Go(func() { s.follow(ctx) })
	f.Cleanup(func() { cancel(); following.Wait() })
	if err := s.live.wait(ctx); err != nil {
		f.Fatal(err)
	}
	names := strings.NewReplacer("ME", eve.ID, "OTHER", ada.ID, "TOKEN", r.tokens.Join)
	f.Fuzz(func(t *testing.T, method byte, path, body string, known bool) {
		ask, err := http.NewRequestWithContext(t.Context(), methods[int(method)%len(methods)], "http://class"+names.Replace(path), strings.NewReader(names.Replace(body)))
		if err != nil {
			return // not a valid request
		}
		if known {
			ask.Header.Set("Authorization", "Bearer "+eve.bearer)
		}
		answer := httptest.NewRecorder()
		s.handler.ServeHTTP(answer, ask)
		if answer.Code >= 500 {
			t.Fatalf("%s %s: %d %s", ask.Method, ask.URL, answer.Code, answer.Body)
		}
		if strings.Contains(answer.Body.String(), name) {
			t.Fatalf("%s %s tells of another student: %s", ask.Method, ask.URL, answer.Body)
		}
	})
}

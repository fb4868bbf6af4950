package protocol

import (
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

func TestRedirectsAreFollowedOnRequest(t *testing.T) {
	for name, scheme := range map[string]string{"http": "http", "no keep-alive": "http", "h2c": "h2c"} {
		t.Run(name, func(t *testing.T) {
			var mu sync.Mutex
			var asked []string
			s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				mu.Lock()
				asked = append(asked, r.Method+" "+r.URL.Path)
				mu.Unlock()
				switch r.URL.Path {
				case "/login":
					http.Redirect(w, r, "/home?a=b", http.StatusFound)
				case "/moved":
					http.Redirect(w, r, "new", http.StatusTemporaryRedirect)
				case "/loop":
					http.Redirect(w, r, "/loop", http.StatusFound)
				case "/away":
					http.Redirect(w, r, "http://other.test/", http.StatusFound)
				}
			}))
			s.Config.Protocols = new(http.Protocols)
			s.Config.Protocols.SetHTTP1(true)
			s.Config.Protocols.SetUnencryptedHTTP2(true)
			s.Config.SetKeepAlivesEnabled(name != "no keep-alive")
			s.Start()
			t.Cleanup(s.Close)
			c := opened(t, scheme+"://"+s.Listener.Addr().String(), func(c *Config) { c.Redirects = 3 })
			post := func(path string) workload.Operation {
				return workload.Operation{Operation: workload.Request, Method: "POST", Path: path, Body: "x"}
			}
			next := func() *client {
				if name == "no keep-alive" {
					return opened(t, scheme+"://"+s.Listener.Addr().String(), func(c *Config) { c.Redirects = 3 })
				}
				return c
			}
			require.Equal(t, 200, c.must(post("/login"), "", "").Status)
			require.Equal(t, 200, next().must(post("/moved"), "", "").Status)
			require.Equal(t, 302, next().must(get("/loop"), "", "").Status)
			_, err := next().do(get("/away"), "", "")
			require.Equal(t, KindRedirect, KindOf(err), "%v", err)
			require.ErrorContains(t, err, "http://other.test/")
			require.Equal(t, 200, next().must(get("/"), "", "").Status, "the connection can still be used")
			mu.Lock()
			defer mu.Unlock()
			require.Equal(t, []string{"POST /login", "GET /home", "POST /moved", "POST /new", "GET /loop", "GET /loop", "GET /loop", "GET /loop", "GET /away", "GET /"}, asked)
		})
	}
}

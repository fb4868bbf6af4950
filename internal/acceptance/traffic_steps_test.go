package acceptance

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

// shopWithLogin serves a shop in which an order needs the token of a login. Like Flask, it reads JSON only with its
// Content-Type.
func shopWithLogin(t *testing.T) string {
	t.Helper()
	var mu sync.Mutex
	tokens, orders := map[string]bool{}, map[string]string{}
	routes := http.NewServeMux()
	routes.HandleFunc("POST /login", func(w http.ResponseWriter, r *http.Request) {
		var login struct{ User, Password string }
		switch {
		case r.Header.Get("Content-Type") != "application/json" || json.NewDecoder(r.Body).Decode(&login) != nil:
			w.WriteHeader(http.StatusUnsupportedMediaType)
		case login.User != "ada" || login.Password != "secret":
			http.Error(w, "no user has the password "+login.Password, http.StatusUnauthorized)
		default:
			token := rand.Text()
			tokens["Bearer "+token] = true
			_, _ = fmt.Fprintf(w, `{"token": %q}`, token)
		}
	})
	routes.HandleFunc("POST /orders", func(w http.ResponseWriter, r *http.Request) {
		if !tokens[r.Header.Get("Authorization")] {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		orders[fmt.Sprint(len(orders)+1)] = r.Header.Get("Authorization")
		w.WriteHeader(http.StatusCreated)
		_, _ = fmt.Fprintf(w, `{"id": %d}`, len(orders))
	})
	routes.HandleFunc("GET /orders/{id}", func(w http.ResponseWriter, r *http.Request) {
		if owner, ok := orders[r.PathValue("id")]; !ok || owner != r.Header.Get("Authorization") {
			w.WriteHeader(http.StatusUnauthorized)
		}
	})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		routes.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// documentedLogin writes the login workload of docs/traffic.md to a file, and returns its path.
func documentedLogin(t *testing.T) string {
	t.Helper()
	document, err := os.ReadFile("../../docs/traffic.md")
	require.NoError(t, err)
	block := regexp.MustCompile("(?s)```yaml\r?\n(# lab.yaml.*?)```").FindSubmatch(document)
	require.NotNil(t, block)
	require.LessOrEqual(t, strings.Count(string(block[1]), "\n"), 15)
	lab, err := format.Decode("lab.yaml", block[1])
	require.NoError(t, err)
	text, err := json.Marshal(lab.Workloads[0])
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "login.json")
	require.NoError(t, os.WriteFile(file, text, 0o600))
	return file
}

func TestTheLoginWorkloadOfTheManualPlacesOrders(t *testing.T) {
	t.Setenv("PASSWORD", "secret")
	r := reported(t, "-f", documentedLogin(t), shopWithLogin(t), "--rate", "300", "-n", "60", "--timeout", "1m", "--connections", "2")
	require.Equal(t, uint64(60), r.TotalSucceeded, "%+v", r.Errors)
	require.Len(t, r.Operations, 3)
	require.Equal(t, "GET /orders/{id}", r.Operations[2].Name)
	require.InDelta(t, 20, r.Operations[2].Count, 2)
}

func TestAFailedLoginIsShownWithoutItsPassword(t *testing.T) {
	run := []string{"traffic", "run", "-f", documentedLogin(t), shopWithLogin(t), "--rate", "300", "-n", "6"}
	t.Setenv("PASSWORD", "")
	code, _, words := called(t.Context(), "", run...)
	require.Equal(t, int(exit.Usage), code)
	require.Contains(t, words, "the environment variable PASSWORD is not set")

	t.Setenv("PASSWORD", "hunter2")
	_, out, words := called(t.Context(), "", run...)
	require.NotContains(t, out, "no user has")
	require.Contains(t, words, "sends $PASSWORD to 127.0.0.1")
	_, out, _ = called(t.Context(), "", append(run, "--show-failed")...)
	require.Equal(t, 3, strings.Count(out, "status_401: POST /login returned 401"), out)
	require.Contains(t, out, "no user has the password xxxxx")
	require.NotContains(t, out+words, "hunter2")
}

func TestNoResultOfTrafficContainsASecret(t *testing.T) {
	page, url := filepath.Join(t.TempDir(), "page.html"), shopWithLogin(t)
	t.Setenv("KEY", "SECRET-3")
	for _, form := range []string{"table", "json", "yaml", "junit"} {
		_, out, words := called(t.Context(), "", "traffic", "run", url+"/a?api_key=SECRET-1", url+"/${KEY}", "-n", "4", "-H", "Authorization: Bearer SECRET-2",
			"--html", page, "--show-failed", "-o", form)
		html, err := os.ReadFile(page)
		require.NoError(t, err, words)
		require.Contains(t, string(html), "api_key=xxxxx")
		require.NotContains(t, out+words+string(html), "SECRET", form)
	}
}

func TestTrafficWritesJUnit(t *testing.T) {
	run := []string{"traffic", "run", "-n", "30", "-o", "junit"}
	code, out, _ := called(t.Context(), "", append(run, shop(t), "--expect", "errors < 1%", "--expect", "errors > 50%")...)
	require.Equal(t, int(exit.Unmet), code)
	require.Contains(t, out, `<testsuites tests="2" failures="1" errors="0">`)
	code, out, _ = called(t.Context(), "", append(run, shop(t))...)
	require.Zero(t, code)
	require.Contains(t, out, `<testsuites tests="1" failures="0" errors="0">`)
	code, out, _ = called(t.Context(), "", append(run, shopWithLogin(t))...)
	require.NotZero(t, code)
	require.Contains(t, out, `<testsuites tests="1" failures="1" errors="0">`)
	require.Contains(t, out, "404")
}

func TestAnAddressInPlaceOfAWorkloadNeedsTheFlagTarget(t *testing.T) {
	code, _, words := called(t.Context(), "", "traffic", "start", "shop", "http://nginx/")
	require.Equal(t, int(exit.Usage), code)
	require.Contains(t, words, "ddsctl traffic start shop --target http://nginx/")
}

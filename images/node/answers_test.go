package node_test

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/ledger"
	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/images/node/web"
)

// ask sends a request to a service and returns the status and the body of its response.
func ask(t *testing.T, service http.Handler, method, path, body string) (int, string) {
	t.Helper()
	response := httptest.NewRecorder()
	service.ServeHTTP(response, httptest.NewRequestWithContext(t.Context(), method, path, strings.NewReader(body)))
	return response.Code, response.Body.String()
}

func TestTheWebServerReloadsItsConfiguration(t *testing.T) {
	file := filepath.Join(t.TempDir(), "app.conf")
	require.NoError(t, os.WriteFile(file, []byte("colour=red"), 0o600))
	server := web.New(web.Options{ConfigFile: file}).Handler()
	require.NoError(t, os.WriteFile(file, []byte("colour=blue"), 0o600))
	code, text := ask(t, server, "POST", "/reload", "")
	require.Equal(t, http.StatusOK, code)
	require.Equal(t, "colour=blue", text)
	_, text = ask(t, server, "GET", "/config", "")
	require.Equal(t, "colour=blue", text)
}

func TestTheLedgerCountsItsRecords(t *testing.T) {
	service := ledger.New(ledger.Options{Same: "item"}).Handler()
	for range 2 {
		code, text := ask(t, service, "POST", "/orders", `{"item": "a"}`)
		require.Equal(t, http.StatusCreated, code, text)
	}
	code, text := ask(t, service, "GET", "/counts", "")
	require.Equal(t, http.StatusOK, code)
	require.Regexp(t, `"records": ?2\b`, text)
	require.Regexp(t, `"duplicates": ?1\b`, text)
}

func TestTheQueueReportsAndRevivesItsItems(t *testing.T) {
	manager := services(t)["workqueue/dispatch"]
	code, text := ask(t, manager, "GET", "/stats", "")
	require.Equal(t, http.StatusOK, code)
	require.Regexp(t, `"backlog": ?0\b`, text)
	code, text = ask(t, manager, "POST", "/dead/retry", "")
	require.Equal(t, http.StatusOK, code)
	require.JSONEq(t, `{"again": 0}`, text)
	code, text = ask(t, manager, "POST", "/tasks/unknown/release", "")
	require.GreaterOrEqual(t, code, 400, text)
	require.NotContains(t, text, "404 page not found")
	code, _ = ask(t, manager, "GET", "/settled?within=1ms", "")
	require.Equal(t, http.StatusConflict, code, "the source has not answered yet")
}

func TestServicesAnswerThatTheyAreHealthy(t *testing.T) {
	served := services(t)
	for _, name := range []string{"functions", "join", "join/producer", "kafka", "ledger", "logstore", "reduce",
		"workqueue/dispatch", "workqueue/job", "workqueue/source", "workqueue/worker"} {
		code, _ := ask(t, served[name], "GET", "/healthz", "")
		require.Equal(t, http.StatusOK, code, name)
	}
}

// serve runs a service as its program does, and returns a function that sends it a request.
func serve(t *testing.T, service http.Handler) func(route, body string) (int, string) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	var wait sync.WaitGroup
	t.Cleanup(wait.Wait)
	wait.Go(func() { _ = serving.HTTP(t.Context(), listener, service, serving.Options{}) })
	return func(route, body string) (int, string) {
		method, path, _ := strings.Cut(route, " ")
		url := "http://" + listener.Addr().String() + path
		request, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
		require.NoError(t, err)
		response, err := http.DefaultClient.Do(request)
		require.NoError(t, err)
		defer func() { _ = response.Body.Close() }()
		text, err := io.ReadAll(response.Body)
		require.NoError(t, err)
		return response.StatusCode, string(text)
	}
}

func TestRoutesThatChangeSomethingAnswerAsText(t *testing.T) {
	all := services(t)
	all["ledger"] = ledger.New(ledger.Options{}).Handler()
	for _, c := range []struct{ service, route, body, want string }{
		{"functions", "POST /events/uploaded.txt", "{}", `^id  \w+\n$`},
		{"functions", "POST /dead/retry.txt", "", `^\w+  0\n$`},
		{"functions", "POST /call/missing.txt", "", `^error  no function "missing"\n$`},
		{"ledger", "POST /notes.txt", `{"item": "pen"}`, ``},
		{"ledger", "GET /notes.txt", "", `"item": ?"pen"`}, // a collection with this very name
		{"ledger", "POST /forget.txt", "", `(?m)^records +0$`},
		{"reduce", "GET /api/v1/items/missing.txt", "", `^error  `},
		{"workqueue/dispatch", "POST /tasks/unknown/renew.txt", "", `^error  `},
		{"workqueue/source", "GET /api/v1/items/missing.txt", "", `^error  there is no item "missing"\n$`},
	} {
		_, text := serve(t, all[c.service])(c.route, c.body)
		require.Regexp(t, c.want, text, "%s: %s", c.service, c.route)
	}
}

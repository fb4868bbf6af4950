// Package node_test checks that the services in this folder still have the HTTP routes of their released versions.
package node_test

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/dictionary"
	"github.com/ddsctl/ddsctl/images/node/functions"
	"github.com/ddsctl/ddsctl/images/node/join"
	joinproducer "github.com/ddsctl/ddsctl/images/node/join/producer"
	"github.com/ddsctl/ddsctl/images/node/kafka"
	"github.com/ddsctl/ddsctl/images/node/kafka/consumer"
	"github.com/ddsctl/ddsctl/images/node/kafka/counter"
	"github.com/ddsctl/ddsctl/images/node/kafka/producer"
	"github.com/ddsctl/ddsctl/images/node/ledger"
	"github.com/ddsctl/ddsctl/images/node/logstore"
	"github.com/ddsctl/ddsctl/images/node/mysqlhealth"
	"github.com/ddsctl/ddsctl/images/node/oddlog"
	"github.com/ddsctl/ddsctl/images/node/pager"
	"github.com/ddsctl/ddsctl/images/node/records"
	"github.com/ddsctl/ddsctl/images/node/reduce"
	"github.com/ddsctl/ddsctl/images/node/search/leaf"
	"github.com/ddsctl/ddsctl/images/node/tier"
	"github.com/ddsctl/ddsctl/images/node/topz"
	"github.com/ddsctl/ddsctl/images/node/vault"
	"github.com/ddsctl/ddsctl/images/node/web"
	"github.com/ddsctl/ddsctl/images/node/workqueue/dispatch"
	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
	"github.com/ddsctl/ddsctl/images/node/workqueue/source"
	"github.com/ddsctl/ddsctl/images/node/workqueue/worker"
)

// closeAtTheEnd makes a service close its files, which it does when it stops serving.
func closeAtTheEnd(t *testing.T, serve func(context.Context, net.Listener) error) {
	t.Cleanup(func() {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		require.NoError(t, serve(t.Context(), listener)) // this context has ended
	})
}

// services returns the HTTP handler of each service, by package. The test sends no requests to them, so most need no
// options.
func services(t *testing.T) map[string]http.Handler {
	t.Helper()
	config, err := functions.ParseConfig([]byte("functions: {resize: {run: [/bin/false], on: [uploaded]}}"))
	require.NoError(t, err)
	host, err := functions.New(functions.Options{Config: config, Events: filepath.Join(t.TempDir(), "events.db")})
	require.NoError(t, err)
	manager, err := dispatch.New(dispatch.Options{Source: "http://127.0.0.1:1", Journal: filepath.Join(t.TempDir(), "queue.db"), Lease: time.Minute, Attempts: 2})
	require.NoError(t, err)
	closeAtTheEnd(t, host.Serve)
	closeAtTheEnd(t, manager.Serve)
	sender, err := producer.New(producer.Options{Brokers: []string{"127.0.0.1:1"}})
	require.NoError(t, err)
	return map[string]http.Handler{
		"dictionary":         new(dictionary.Server).Handler(),
		"functions":          host.Handler(),
		"join":               new(join.Server).Handler(),
		"join/producer":      new(joinproducer.Producer).Handler(),
		"kafka":              kafka.Pages(func(chan<- prometheus.Metric) {}),
		"kafka/consumer":     new(consumer.Consumer).Handler(),
		"kafka/counter":      counter.New().Handler(),
		"kafka/producer":     sender.Handler(),
		"ledger":             new(ledger.Ledger).Handler(),
		"logstore":           new(logstore.Store).Handler(),
		"mysqlhealth":        new(mysqlhealth.Checker).Handler(),
		"oddlog":             new(oddlog.Service).Handler(),
		"pager":              new(pager.Server).Handler(),
		"records":            new(records.Service).Handler(),
		"reduce":             new(reduce.Coordinator).Handler(),
		"search/leaf":        new(leaf.Leaf).Handler(),
		"tier":               new(tier.Server).Handler(),
		"topz":               new(topz.Sampler).Handler(),
		"vault":              new(vault.Vault).Handler(),
		"web":                new(web.Server).Handler(),
		"workqueue/dispatch": manager.Handler(),
		"workqueue/job":      job.NewStage(nil, 1).Handler(),
		"workqueue/source":   new(source.Source).Handler(),
		"workqueue/worker":   new(worker.Worker).Handler(),
	}
}

// removedServices lists the released packages whose roles were removed when the last lab stopped using them.
var removedServices = []string{
	"cacheaside",
	"kafka/stage",
	"search/root",
	"servicebroker",
	"workqueue/scaler",
}

// variable is a part of a route that the client chooses, for example {name}.
var variable = regexp.MustCompile(`\{[^$}]*\}`)

// router looks up routes, like http.ServeMux.
type router interface {
	Handler(*http.Request) (handler http.Handler, pattern string)
}

// eachReleasedRoute calls check with every released route, its service, and the method and path of a request for it.
func eachReleasedRoute(t *testing.T, check func(name string, service router, pattern, method, path string)) {
	t.Helper()
	lists, err := filepath.Glob("../../testdata/released/*/routes.json")
	require.NoError(t, err)
	require.NotEmpty(t, lists)
	served := services(t)
	for _, list := range lists {
		text, err := os.ReadFile(list)
		require.NoError(t, err)
		var routes map[string][]string
		require.NoError(t, json.Unmarshal(text, &routes))
		for folder, patterns := range routes {
			name, ours := strings.CutPrefix(folder, "images/node/")
			if !ours {
				continue // internal/class/server has its own test
			}
			if name == "contender" || name == "tally" {
				continue // Python programs serve these routes now
			}
			if slices.Contains(removedServices, name) {
				require.NoDirExists(t, name)
				continue
			}

			service, ok := served[name].(router)
			require.True(t, ok, "%s has no routes", folder)
			for _, pattern := range patterns {
				method, path, found := strings.Cut(pattern, " ")
				if !found {
					method, path = http.MethodGet, pattern
				}
				path = variable.ReplaceAllString(strings.ReplaceAll(path, "{$}", ""), "x")
				check(name, service, pattern, method, path)
			}
		}
	}
}

func TestEveryReleasedRouteIsServed(t *testing.T) {
	eachReleasedRoute(t, func(name string, service router, pattern, method, path string) {
		// A catch-all route would also match a path whose own route is gone, so the test compares the patterns.
		// Their variables may be renamed.
		_, now := service.Handler(httptest.NewRequest(method, path, nil))
		if variable.ReplaceAllString(now, "{}") != variable.ReplaceAllString(pattern, "{}") {
			t.Errorf("%s: the released route %s is gone (%q answers now): keep it beside its successor",
				name, pattern, now)
		}
	})
}

// routeNames has the routes of a service, but each of them only responds with its own pattern, as JSON.
type routeNames struct{ router }

func (s routeNames) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, pattern := s.Handler(r)
	_ = json.NewEncoder(w).Encode(map[string]string{"route": pattern})
}

func TestEveryReleasedRouteIsAvailableAsText(t *testing.T) {
	checked := 0
	eachReleasedRoute(t, func(name string, service router, pattern, method, path string) {
		endsWithName := strings.HasSuffix(pattern, "}") || strings.HasSuffix(pattern, "/")
		if endsWithName || pattern == "GET /topz" { // topz has its own text
			return
		}
		_, now := service.Handler(httptest.NewRequest(method, path, nil))
		_, text := serve(t, routeNames{service})(method+" "+path+".txt", "")
		require.Equal(t, "route  "+now+"\n", text, name)
		checked++
	})
	require.Greater(t, checked, 100)
}

package server

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// variable is a part of a route that the client chooses, such as {student}.
var variable = regexp.MustCompile(`\{[^$}]*\}`)

// removedRoutes served only earlier versions of the pages. The changelog has the step for each.
var removedRoutes = []string{"GET /board", "GET /live", "GET /projector/live"}

// TestEveryReleasedRouteIsServed checks that the server has every other route that a checkpoint lists.
func TestEveryReleasedRouteIsServed(t *testing.T) {
	lists, err := filepath.Glob("../../../testdata/released/*/routes.json")
	require.NoError(t, err)
	require.NotEmpty(t, lists)
	changelog, err := os.ReadFile("../../../CHANGELOG.md")
	require.NoError(t, err)
	mux := new(Server).routes()
	for _, list := range lists {
		text, err := os.ReadFile(list)
		require.NoError(t, err)
		var routes map[string][]string
		require.NoError(t, json.Unmarshal(text, &routes))
		require.NotEmpty(t, routes["internal/class/server"])
		for _, pattern := range routes["internal/class/server"] {
			if slices.Contains(removedRoutes, pattern) {
				require.Contains(t, string(changelog), "`"+pattern+"`")
				continue
			}
			method, path, _ := strings.Cut(pattern, " ")
			request := httptest.NewRequest(method, variable.ReplaceAllString(strings.ReplaceAll(path, "{$}", ""), "x"), nil)
			if _, now := mux.Handler(request); variable.ReplaceAllString(now, "{}") != variable.ReplaceAllString(pattern, "{}") {
				t.Errorf("the released route %s is gone (%q answers now): keep it beside its successor", pattern, now)
			}
		}
	}
}

func TestTheInstructorLogsOut(t *testing.T) {
	r := serve(t, nil)
	web := r.browser()
	login, err := web.PostForm(r.link.Server+"/login", url.Values{"token": {r.tokens.Instructor}})
	require.NoError(t, err)
	require.NoError(t, login.Body.Close())
	code, _ := r.try(web, "", request{"GET", "/api/roster", ""})
	require.Equal(t, http.StatusOK, code)
	code, _ = r.try(web, "", request{"POST", "/logout", ""})
	require.Equal(t, http.StatusSeeOther, code)
	code, _ = r.try(web, "", request{"GET", "/api/roster", ""})
	require.Equal(t, http.StatusUnauthorized, code)
}

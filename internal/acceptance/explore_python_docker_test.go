//go:build linux

package acceptance

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
)

// pythonBugs are the routes with a bug in testdata/calls/python-shop, the tries that show each, and its rule.
var pythonBugs = []struct{ route, only, rule string }{
	{"GET /bug/session", "error,lose-response", calls.WorksAgain},
	{"POST /bug/mail", earlyJob, calls.NoLostWrite},
	{"GET /bug/report", "error,lose-response", calls.WorksAgain},
	{"GET /bug/summary", "outage", calls.WorksAgain},
	{"POST /bug/sync", failedListing, ""}, // gets the remark about its deletion
}

const (
	earlyJob      = "hold-request web->db COMMIT"
	failedListing = "error web->partner"
	deletion      = "this write changes data only under the fault: web → db DELETE contacts"
)

func newPythonShop(t *testing.T, project string) twins {
	t.Helper()
	// The libraries must fit the Python of the image, and not that of this machine.
	const fetch = "python3 -m pip install --quiet --no-compile --target vendor --python-version 3.13 " +
		"--only-binary :all: --requirement requirements.txt"
	return twinsOf(t, newSweptProject(t, "calls/python-shop", project), "web", fetch)
}

// How many bugs fit into the budget depends on the machine, so this test only reports that.
func TestCallsOfAPythonShopReachEachActionInTheDefaultBudget(t *testing.T) {
	s := newPythonShop(t, "python-budget")
	var routes []string
	for _, bug := range pythonBugs {
		routes = append(routes, bug.route)
	}
	s.serve(t, "", routes...)

	r := s.explore(t)
	var actions []string
	for _, o := range r.Outcomes {
		t.Logf("%5.1f s  %-7s  %s  %s", o.Seconds, o.Verdict, o.Title(), o.Why)
		actions = append(actions, o.Action.Name)
	}
	for _, f := range r.Findings {
		t.Log("finding:", f.Text)
	}
	t.Logf("remarks: %q\n%s It took %.0f s.", r.Notes(), r.Summary(), r.Seconds)

	assert.Empty(t, r.Stopped)
	assert.ElementsMatch(t, routes, actions[:min(len(actions), len(routes))])
}

func TestCallsOfTwinsInPythonShowTheirBugs(t *testing.T) {
	s := newPythonShop(t, "python-bugs")
	for _, bug := range pythonBugs {
		t.Run(filepath.Base(bug.route), func(t *testing.T) {
			s.serve(t, "", bug.route)
			r := s.explore(t, "--skip", "kill-*", "--only", bug.only)

			var broken []string
			for _, f := range r.Findings {
				t.Log(f.Text)
				broken = append(broken, f.Invariant)
			}
			if bug.rule == "" {
				require.Contains(t, strings.Join(r.Notes(), "\n"), deletion)
			} else {
				require.Contains(t, broken, bug.rule)
			}
		})
	}
}

func TestCallsOfTwinsInPythonShowNothingInRepairsAndOrdinaryRoutes(t *testing.T) {
	s := newPythonShop(t, "python-healthy")

	// This repair has other flaws: a user's retry can enqueue twice, and RQ exits after an error of Redis.
	s.serve(t, "", "POST /fix/mail")
	r := s.explore(t, "--skip", "kill-*", "--only", earlyJob)
	assert.Equal(t, []expect.Verdict{expect.Holds}, verdictsOfTries(r))

	s.requireNoFinding(t, []string{
		"GET /fix/session", "GET /fix/report", "GET /fix/summary", "POST /fix/sync",
		"GET /ok/products", "PUT /ok/profile", "POST /ok/orders", "POST /ok/login", "POST /ok/tags",
	})
}

func verdictsOfTries(r calls.Result) (all []expect.Verdict) {
	for _, o := range r.Outcomes {
		all = append(all, o.Verdict)
	}
	return all
}

func TestCallsOfTwinsInPythonShowANewDeletionBesideABaseline(t *testing.T) {
	s := newPythonShop(t, "python-gate")
	explore := []string{"explore", s.folder, "--calls", "--skip", "kill-*", "--only", failedListing}
	baseline := filepath.Join(t.TempDir(), "known.json")

	s.serve(t, "", "POST /api/sync")
	out, err := s.command(slices.Concat(explore, []string{"-o", "json"})...).Output()
	require.NoError(t, err)
	require.NotContains(t, string(out), deletion)
	require.NoError(t, writeFile(baseline, string(out)))

	s.serve(t, "sync", "POST /api/sync")
	out, err = s.command(slices.Concat(explore, []string{"--compare", baseline})...).CombinedOutput()
	require.NoError(t, err, "a remark fails no build: %s", out)
	require.Regexp(t, "Changed since .*\n  - POST /api/sync: .*"+deletion, string(out))
}

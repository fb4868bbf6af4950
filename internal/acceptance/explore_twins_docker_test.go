//go:build linux

package acceptance

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
)

// twinBugs are the routes with a bug in testdata/calls/twins, and the rule that each breaks.
var twinBugs = []struct{ route, rule string }{
	{"POST /bug/pay", calls.DoneOnce},
	{"GET /bug/search?q={uuid}", calls.NotCached},
	{"POST /bug/late", calls.NoLostWrite},
	{"POST /bug/webhook", calls.NoLostWrite},
	{"POST /bug/signup", calls.NoDoubleWrite},
	{"GET /bug/me", calls.NotHidden},
	{"GET /bug/admin?user=guest", calls.KeepsOut},
	{"GET /bug/usage", "a broken call does not crash app"},
	{"GET /bug/quote", calls.Answered},
	{"GET /bug/single", calls.WorksAgain},
	{"POST /bug/leak", calls.WorksAgain},
	{"GET /bug/limit?user={uuid}", ""}, // only an invariant shows a counter without an expiry
}

// slowFaults are for the bugs that a single error or lost response cannot show.
var slowFaults = map[string]string{"GET /bug/quote": "hang", "POST /bug/leak": "outage"}

var ordinaryRoutes = []string{
	"POST /ok/insert", "POST /ok/post", "GET /ok/counter", "GET /ok/touch", "GET /ok/graphql",
	"GET /ok/cached?q={uuid}",
}

// twins is a copy of a project with such routes.
type twins struct {
	sweptProject
	lab     string // the text of lab.yaml, without workloads
	service string // has the routes
}

func newTwins(t *testing.T, project string) twins {
	t.Helper()
	return twinsOf(t, newSweptProject(t, "calls/twins", project), "app", "npm install --silent --ignore-scripts")
}

// twinsOf runs the command that fetches the libraries of a project, and removes the project after the test.
func twinsOf(t *testing.T, s sweptProject, service, fetch string) twins {
	t.Helper()
	s.fetchLibraries(t, fetch)
	t.Cleanup(func() { s.run(t, "lab", "down", s.project, "-v") })

	lab, err := os.ReadFile(filepath.Join(s.folder, "lab.yaml"))
	require.NoError(t, err)
	return twins{s, string(lab), service}
}

// serve starts or updates the project, with users of some routes. bug is the route below /api that has its bug, or "".
func (s twins) serve(t *testing.T, bug string, routes ...string) {
	t.Helper()
	const workload = "workloads:\n  - name: user\n    target: http://%s:8000\n    arrival: {rate: 1}\n    mix:\n"
	lab := s.lab + fmt.Sprintf(workload, s.service)
	for _, route := range routes {
		method, path, _ := strings.Cut(route, " ")
		keys := fmt.Sprintf("operation: request, method: %s, path: %q", method, path)
		if method != "GET" {
			keys += `, headers: {Content-Type: application/json}, body: '{"id": "{uuid}"}'`
		}
		if strings.HasSuffix(path, "user=guest") {
			keys += ", expect_status: [403]"
		}
		lab += "      - {" + keys + "}\n"
	}

	require.NoError(t, writeFile(filepath.Join(s.folder, "lab.yaml"), lab))
	require.NoError(t, writeFile(filepath.Join(s.folder, ".env"), "PROJECT="+s.project+"\nBUGS="+bug+"\n"))
	s.start(t)
}

func TestCallsOfTwinsShowTheirBugs(t *testing.T) {
	s := newTwins(t, "twins-bugs")
	for _, bug := range twinBugs {
		action, _, _ := strings.Cut(bug.route, "?")
		t.Run(filepath.Base(action), func(t *testing.T) {
			s.serve(t, "", bug.route)
			r := s.explore(t, "--skip", "kill-*", "--only", cmp.Or(slowFaults[action], "error,lose-response"))
			require.Contains(t, r.Actions[0].Action.Name, action)
			require.True(t, r.HasJudged())

			var broken []string
			for _, f := range r.Findings {
				t.Log(f.Text)
				broken = append(broken, f.Invariant)
			}
			if bug.rule == "" {
				require.Empty(t, broken, "the manual says that this bug is missed")
			} else {
				require.Contains(t, broken, bug.rule)
			}
		})
	}
}

func TestCallsOfTwinsShowNothingInRepairsAndOrdinaryRoutes(t *testing.T) {
	s := newTwins(t, "twins-healthy")
	routes := slices.Clone(ordinaryRoutes)
	for _, bug := range twinBugs {
		routes = append(routes, strings.Replace(bug.route, "/bug/", "/fix/", 1))
	}
	s.requireNoFinding(t, routes)
}

// requireNoFinding makes a complete sweep of some healthy routes.
func (s twins) requireNoFinding(t *testing.T, routes []string) {
	t.Helper()
	s.serve(t, "", routes...)

	r := s.explore(t, "--budget", "1h")
	assert.Empty(t, findingsOf(r))
	assert.Empty(t, r.Gaps())
	assert.Empty(t, r.Timers)

	judged := map[string]bool{}
	remarks := map[string]bool{}
	for _, o := range r.Outcomes {
		if o.Kind == "lose-response" && o.Verdict == expect.Holds {
			judged[o.Action.Name] = true
		}
		if len(o.Remarks) > 0 {
			remarks[o.Action.Name] = true
		}
	}
	assert.Len(t, judged, len(routes))
	t.Logf("routes with remarks: %q", slices.Sorted(maps.Keys(remarks)))
}

func TestCallsOfAPaymentShowItsDoubleChargeBesideAnUnrelatedInvariant(t *testing.T) {
	s := newTwins(t, "twins-invariant")
	s.lab += "invariants:\n" +
		"  - {text: the queue is empty, command: {node: redis, run: [redis-cli, llen, jobs], number: {max: 0}}}\n"
	s.serve(t, "", "POST /bug/pay")

	r := s.explore(t, "--only", "lose-response")
	require.Equal(t, []string{"the queue is empty"}, r.Invariants)
	require.Equal(t, []string{"lose-response app → partner POST /charges: " + calls.DoneOnce}, findingsOf(r))
}

func TestCallsOfABuildAreComparedWithABaseline(t *testing.T) {
	s := newTwins(t, "twins-gate")
	routes := []string{"POST /api/note", "GET /api/product", "POST /api/late"}
	explore := []string{"explore", s.folder, "--calls", "--skip", "kill-*", "--only"}
	baseline := filepath.Join(t.TempDir(), "known.json")
	save := func(bug, only string) {
		s.serve(t, bug, routes...)
		out, err := s.command(slices.Concat(explore, []string{only, "-o", "json"})...).Output()
		require.NoError(t, err)
		require.NoError(t, writeFile(baseline, string(out)))
	}
	compare := func(bug, budget string, code int, says string) {
		t.Helper()
		s.serve(t, bug, routes...)
		flags := []string{"error,lose-response", "--budget", budget, "--compare", baseline}
		cmd := s.command(slices.Concat(explore, flags)...)
		out, _ := cmd.CombinedOutput() // the exit code is checked
		t.Logf("BUGS=%s\n%s", bug, out)
		assert.Equal(t, code, cmd.ProcessState.ExitCode())
		assert.Regexp(t, says, string(out))
	}

	save("", "error,lose-response")
	for _, budget := range []string{"5m", "50s", "1s"} {
		compare("", budget, 0, "No regression since")
	}
	compare("note", "5m", 4, `Worse than .*\n  - POST /api/note: lose-response .* gets 201, .* makes a write twice`)
	compare("product", "5m", 4, `Can no longer be judged.*\n  - GET /api/product: it fails without a fault`)
	compare("late", "1s", 4, `Worse than .*\n  - POST /api/late: error app → postgres COMMIT: .* loses a write`)

	save("late", "lose-response")
	compare("late", "5m", 0, `Newly covered.*\n  - POST /api/late: error app → postgres COMMIT`)
}

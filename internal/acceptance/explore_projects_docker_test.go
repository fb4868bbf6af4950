//go:build linux

package acceptance

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// runningProject starts a project in testdata/calls.
func runningProject(t *testing.T, name string) sweptProject {
	t.Helper()
	s := newSweptProject(t, "calls/"+name, name)
	t.Cleanup(func() { s.run(t, "lab", "down", s.project, "-v") })
	s.start(t)
	return s
}

func findingsOf(r calls.Result) (all []string) {
	for _, f := range r.Findings {
		all = append(all, f.Words()+": "+f.Invariant)
	}
	return all
}

func TestCallsOfACeleryShopShowALostJobAndADoubleChargeInTheDefaultBudget(t *testing.T) {
	r := runningProject(t, "celery-shop").explore(t)
	for _, o := range r.Outcomes {
		t.Logf("%5.1f s  %-7s  %s  %s", o.Seconds, o.Verdict, o.Words(), o.Why)
	}
	t.Logf("%d tries in %.0f s, %.1f per minute: %+v", len(r.Outcomes), r.Seconds,
		60*float64(len(r.Outcomes))/r.Seconds, r.Spent)
	for i := range r.Findings { // the names of tables and keys are those of Django and Celery
		r.Findings[i].Call.Name = ""
	}
	require.Subset(t, findingsOf(r), []string{
		"lose-response worker → redis BRPOP: every order is paid",
		"lose-response web → db COMMIT: every order is paid",
		"lose-response web → redis LPUSH: no order is charged twice",
		"lose-response worker → payments POST /charge: no order is charged twice",
	})
	var links []string
	for _, o := range r.Outcomes {
		if !slices.Contains(links, o.Call.Link()) {
			links = append(links, o.Call.Link())
		}
	}
	want := []string{"web->db", "web->redis", "client->web", "worker->redis", "worker->db", "worker->payments"}
	require.ElementsMatch(t, want, links)
	require.ElementsMatch(t, want[:2], links[:2], "the user waits for these")
}

func TestCallsOfAWorkerIncludeThePollThatFetchesItsJob(t *testing.T) {
	s := runningProject(t, "blocking-pop")
	const lost = "lose-response worker → redis BRPOP jobs: every accepted job is done"
	require.Equal(t, []string{lost}, findingsOf(s.explore(t, "--only", "lose-response")))

	again := s.explore(t, "--only", "lose-response BRPOP")
	require.Equal(t, []string{lost}, findingsOf(again), "the lost jobs do not block the next sweep")
	require.Equal(t, "3, and 2 before the fault", again.Findings[0].Measured)
	run := s.play(t, filepath.Join(s.tests, again.Findings[0].Name()+".yaml"))
	require.Equal(t, expect.Fails, run.Verdict)
	require.Equal(t, "measured 5, and 4 before the fault", run.Steps[len(run.Steps)-1].Error)
}

func TestCallsOfAChannelThatWasOpenBeforeHaveNames(t *testing.T) {
	s := runningProject(t, "open-http2")
	s.run(t, "traffic", "show", s.project, "--for", "2s") // its requests open the channel
	r := s.explore(t, "--only", "lose-response")
	require.Equal(t, []string{"lose-response api → bank POST /charge: no order is charged twice"}, findingsOf(r))
}

func TestCallsOfAPageNeedOnlyItsURL(t *testing.T) {
	s := runningProject(t, "slow-optional-call")
	page := filepath.Join(t.TempDir(), "calls.html")
	r := s.explore(t, "--target", "http://page:8000/", "--only", "error,hold-response", "--html", page)
	require.Equal(t, []string{"hold-response profile → stats GET /count: " + calls.OptionalCall}, findingsOf(r))
	statuses := map[string]string{}
	for _, o := range r.Outcomes {
		statuses[o.Words()] = o.User.Status
	}
	require.Equal(t, map[string]string{
		"error page → profile GET /profile": "503", "hold-response page → profile GET /profile": "503",
		"error profile → stats GET /count": "200", "hold-response profile → stats GET /count": "503",
	}, statuses)
	text, err := os.ReadFile(page)
	require.NoError(t, err)
	require.Contains(t, string(text), "although it can succeed without this call")
}

// sweepURL sweeps a project whose service web has the page.
func (s sweptProject) sweepURL(t *testing.T, flags ...string) calls.Result {
	t.Helper()
	return s.explore(t, append([]string{"--target", "http://web:8000/"}, flags...)...)
}

// requireFailingScenario requires that the saved scenario of a finding fails, for a reason.
func (s sweptProject) requireFailingScenario(t *testing.T, f calls.Finding, reason string) {
	t.Helper()
	run := s.play(t, filepath.Join(s.tests, f.Name()+".yaml"))
	require.Equal(t, expect.Fails, run.Verdict, "%+v", run.Steps)
	failed := slices.IndexFunc(run.Steps, func(step record.Step) bool { return step.State == record.Failed })
	require.Contains(t, run.Steps[failed].Error, reason)
}

func TestCallsOfALockShowTheTryAfterWhichNothingWorks(t *testing.T) {
	s := runningProject(t, "stays-broken")
	r := s.sweepURL(t, "--recovery", "5s")
	require.Equal(t, []string{"lose-response web → redis SETNX lock: " + calls.WorksAgain}, findingsOf(r))
	require.Contains(t, r.Summary(), "stays-broken is left broken: GET / does not work again: users get 500")
	s.run(t, "lab", "exec", s.project, "redis", "--", "redis-cli", "DEL", "lock")
	s.requireFailingScenario(t, r.Findings[0], "500")
}

func TestCallsOfAnEmptyPageAreNotOptional(t *testing.T) {
	s := runningProject(t, "empty-200")
	r := s.sweepURL(t, "--only", "error,hold-response")
	require.Equal(t, []string{"error web → posts GET /posts: " + calls.NotHidden}, findingsOf(r))
	require.Equal(t, "27 B instead of 14 kB", r.Outcomes[0].User.Difference)
	require.Equal(t, "200", r.Outcomes[1].User.Status, "the user waits for a late page")
	s.requireFailingScenario(t, r.Findings[0], "27 B instead of 14 kB")
}

func TestCallsOfAForbiddenPageAndOfAnExportShowWhatTheyLetThrough(t *testing.T) {
	s := runningProject(t, "fails-open")
	r := s.explore(t, "--target", "http://web:8000/report", "--header", "X-User: guest", "--only", "hold-response")
	require.Equal(t, "403", r.Actions[0].User.Status)
	require.Equal(t, []string{"hold-response web → store GET /policy: " + calls.KeepsOut}, findingsOf(r))
	s.requireFailingScenario(t, r.Findings[0], "200")

	r = s.explore(t, "--target", "http://web:8000/export", "--only", "error,cut-response")
	require.Equal(t, []string{"cut-response web → store GET /rows: " + calls.NoticesCut}, findingsOf(r))
	s.requireFailingScenario(t, r.Findings[0], "with only")
}

func TestCallsOfAServiceWithARestartPolicyShowItsCrash(t *testing.T) {
	s := runningProject(t, "restart-policy")
	r := s.sweepURL(t, "--only", "error")
	require.Equal(t, []string{"error web → stock GET /count: a broken call does not crash web"}, findingsOf(r))
	require.True(t, r.Findings[0].Repeated)
	require.Empty(t, r.Unexplained)
	require.Contains(t, r.Findings[0].Text, "exits with code 1, and its restart policy starts it again")
	s.requireFailingScenario(t, r.Findings[0], "web has exited with code 1")
}

func TestCallsOfAPageAreNotHiddenByAPoller(t *testing.T) {
	r := runningProject(t, "poller").sweepURL(t, "--only", "error,hang")
	require.Equal(t, []string{"web → redis GET settings"}, r.Background)
	require.Equal(t, []string{"hang web → redis GET page: " + calls.OptionalCall}, findingsOf(r))
}

func TestCallsOfASlowPaymentShowItsDoubleCharge(t *testing.T) {
	r := runningProject(t, "slow-charge").explore(t, "--only", "lose-response")
	require.Equal(t, []string{"lose-response web → payments POST /charge: no order is charged twice"}, findingsOf(r))
}

func TestCallsOfAServerOnPort80AreHit(t *testing.T) {
	r := runningProject(t, "port-80").sweepURL(t, "--only", "error")
	require.Len(t, r.Outcomes, 2)
	for _, o := range r.Outcomes {
		require.Equal(t, expect.Holds, o.Verdict, "%s: %s", o.Words(), o.Why)
		require.Equal(t, "502", o.User.Status)
	}
}

package explore

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
)

func chargeTry(kind string) calls.Try {
	call := calls.Call{From: "api", To: "payments", Operation: "POST /charge", Number: 1}
	return calls.Try{Action: calls.Action{Name: "POST /checkout"}, Call: call, Kind: kind}
}

// unfinishedSweep has one try that is unknown, and one that was not made.
func unfinishedSweep() calls.Result {
	unknown := calls.Outcome{Try: chargeTry("error"), Verdict: expect.Unknown, Why: "the fault has hit no request"}
	return calls.Result{
		Actions:  []calls.Recording{{Action: unknown.Action, Calls: []calls.Call{unknown.Call}}},
		Outcomes: []calls.Outcome{unknown},
		Untried:  []calls.Untried{{Try: chargeTry("pieces"), Why: calls.OverBudget}},
	}
}

func sweepReport(t *testing.T, o Options, r calls.Result) string {
	t.Helper()
	var printed strings.Builder
	con := console.New(strings.NewReader(""), &printed, &printed)
	con.Format = output.Table
	require.NoError(t, reportSweep(con, o, nil, r, true))
	return printed.String()
}

func TestASweepWithoutVerdictsDoesNotLookLikeAPass(t *testing.T) {
	text := sweepReport(t, Options{}, unfinishedSweep())
	require.Regexp(t, `CALL +ERROR\napi → payments POST /charge +\?\n`, text)
	require.Contains(t, text, `Not examined:
  - ? error api → payments POST /charge (the fault has hit no request)
  - 1 try: the budget was used up
  - lost or repeated work that no response or call shows: that needs invariants

Nothing was found out`)
	require.Equal(t, 2, strings.Count(sweepReport(t, Options{JUnit: true}, unfinishedSweep()), "<error"))
}

// sweepWithFinding has a try that fails the user's request, and one with a finding.
func sweepWithFinding() calls.Result {
	r, start := unfinishedSweep(), time.Now()
	refused := &calls.Response{Status: "502", Seconds: 0.02, Failure: "<b>Bad Gateway"}
	r.Outcomes = []calls.Outcome{
		{Try: chargeTry("error"), Verdict: expect.Holds, User: refused},
		{Try: chargeTry("lose-response"), Verdict: expect.Fails, User: &calls.Response{Status: "201", Seconds: 0.03}},
	}
	lost := sequence.Call{From: "api", To: "payments", Request: "POST /charge", Start: start, Response: "unanswered"}
	marks := []sequence.Mark{{Time: start, Text: "it is lost"}}
	r.Findings = []calls.Finding{{
		Text: "it breaks <script>", Try: chargeTry("lose-response"), Repeated: true,
		Diagram: sequence.Diagram{Calls: []sequence.Call{lost}, Marks: marks},
	}}
	return r
}

func TestASweepShowsWhatTheUserGotAndDrawsItsFindings(t *testing.T) {
	text := sweepReport(t, Options{}, sweepWithFinding())
	require.Regexp(t, `CALL +LOSE-RESPONSE +ERROR\napi → payments POST /charge +201 30ms \[1\] +502 20ms\n`, text)
	require.Contains(t, text, "2 of 3 faults were judged, and the user's request failed with 1 of them")
	require.Regexp(t, `(?s)1\. it breaks.*it is lost.*POST /charge.*unanswered`, text)
}

func TestThePageOfASweepHasItsTableAndADiagramForEachFinding(t *testing.T) {
	file := filepath.Join(t.TempDir(), "calls.html")
	sweepReport(t, Options{HTML: file}, sweepWithFinding())
	raw, err := os.ReadFile(file)
	require.NoError(t, err)
	page := string(raw)
	require.Regexp(t, `<td class="broken"[^>]*>201 30ms <a href="#finding-1">.*<td class="refused"[^>]*>502 20ms<`,
		page)
	require.Regexp(t, `(?s)id="finding-1"><h3>1\. It breaks &lt;script&gt;\..*<img src="data:image/svg`, page)
	require.Regexp(t, `(?s)2 of 3 faults were judged.*It breaks.*Not examined.*1 try: the budget was used up`, page)
	require.NotRegexp(t, "<script|<b>", page)
}

func TestThePlanSaysHowLongTheWholeSweepTakes(t *testing.T) {
	require.Equal(t, "the whole sweep takes about 40s, and longer with findings", lengthText(43*time.Second, time.Hour))
	require.Contains(t, lengthText(2570*time.Second, 5*time.Minute), "about 43 minutes")
	require.Contains(t, lengthText(2570*time.Second, 5*time.Minute), "the --budget goes first to each call")
}

func TestTheHeadersOfATargetCanHaveVariablesAndStayOutOfSavedFiles(t *testing.T) {
	t.Setenv("TOKEN", "from-the-environment")
	o := Options{Calls: true, Target: "http://web/", Headers: map[string]string{"X-A": "${TOKEN}", "Cookie": "id=42"}}
	require.NoError(t, o.checkCalls())
	sent, err := o.target.Expand()
	require.NoError(t, err)
	require.Equal(t, "from-the-environment", sent.Mix[0].Headers["X-A"])
	require.NotRegexp(t, "from-the-environment|id=42", explore.ScenarioHead("", "shop", "", []workload.Spec{o.target}))

	o.Headers["X-B"] = "${DDSCTL_NOT_SET}"
	require.ErrorContains(t, o.checkCalls(), "DDSCTL_NOT_SET is not set")
}

func TestAComparisonSaysWhyItFailsAndJUnitAgrees(t *testing.T) {
	found, fixed, partial, other := sweepWithFinding(), sweepWithFinding(), sweepWithFinding(), sweepWithFinding()
	found.Outcomes[1].Violations = []calls.Violation{{Invariant: "no order is charged twice"}}
	found.Invariants = []string{"no order is charged twice"}
	fixed.Invariants = found.Invariants
	fixed.Outcomes[1].Verdict = expect.Holds
	partial.Outcomes = partial.Outcomes[:1]
	other.Outcomes = nil
	other.Actions[0].Calls = nil

	const finding = ":\n  - POST /checkout: lose-response api → payments POST /charge: the user gets 201, " +
		`and the fault breaks "no order is charged twice"`
	for text, c := range map[string]struct {
		now, earlier calls.Result
		passes       bool
	}{
		"Worse than in known.json" + finding:         {found, fixed, false},
		"are new since known.json" + finding:         {found, other, false},
		"did not test this" + finding:                {found, partial, true},
		"Can no longer be judged":                    {unfinishedSweep(), found, false},
		"No regression since known.json in 2 faults": {found, found, true},
		"No regression":                              {fixed, found, true},
	} {
		file := filepath.Join(t.TempDir(), "known.json")
		raw, err := json.Marshal(c.earlier)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, raw, 0o600))
		earlier, err := readSweep(file)
		require.NoError(t, err)

		var printed strings.Builder
		comparison := c.now.Since(*earlier)
		tellGate(console.New(strings.NewReader(""), &printed, &printed), comparison, "known.json", "calls")
		require.Contains(t, printed.String(), text)
		require.Equal(t, c.passes, comparison.Passes(), text)

		junit := sweepReport(t, Options{JUnit: true, earlierSweep: earlier}, c.now)
		require.Equal(t, c.passes, !strings.Contains(junit, "<error") && !strings.Contains(junit, "<failure"), junit)
	}
}

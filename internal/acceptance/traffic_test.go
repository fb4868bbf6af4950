package acceptance

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/cli"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// called runs ddsctl in this process.
func called(ctx context.Context, stdin string, args ...string) (code int, stdout, stderr string) {
	var out, words bytes.Buffer
	code = cli.Run(ctx, args, strings.NewReader(stdin), &out, &words)
	return code, out.String(), words.String()
}

func shop(t *testing.T) string {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Served-By", "one")
		if r.URL.Path == "/broken" {
			w.WriteHeader(http.StatusInternalServerError)
		}
	}))
	t.Cleanup(s.Close)
	return s.URL
}

// interrupted returns the address of a shop, and a context that ends when the shop has got some requests.
func interrupted(t *testing.T) (context.Context, string) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	var asked atomic.Int64
	s := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		if asked.Add(1) == 40 {
			cancel()
		}
	}))
	t.Cleanup(s.Close)
	t.Cleanup(cancel)
	return ctx, s.URL
}

func TestTrafficRunReportsForPeople(t *testing.T) {
	code, out, _ := called(t.Context(), "", "traffic", "run", shop(t), "--rate", "200", "--for", "300ms", "--seed", "7")
	require.Zero(t, code)
	for _, want := range []string{"open loop, constant arrivals, ", " (max 1000), seed 7", "60 sent, 60 succeeded",
		"latency ", "service ", "delay ", "p99.9", "<= "} {
		require.Contains(t, out, want)
	}
	require.NotContains(t, out, "failed")
}

func TestTrafficRunKeepsItsKeysInJSON(t *testing.T) {
	url := shop(t)
	_, out, _ := called(t.Context(), "", "traffic", "run", url, url+"/broken", "--rate", "200", "--for", "300ms", "-o", "json", "--expect", "p99 < 10s")
	var data any
	require.NoError(t, json.Unmarshal([]byte(out), &data))
	keys := map[string]bool{}
	paths(data, "", keys)
	for _, key := range []string{"delay.min", "delay.p95", "lateness.min", "lateness.p95"} { // left out if they are below the resolution
		delete(keys, key+" number")
	}
	got := strings.Join(slices.Sorted(maps.Keys(keys)), "\n") + "\n"
	golden := filepath.Join("testdata", "traffic-run-keys.golden")
	if *update {
		require.NoError(t, os.WriteFile(golden, []byte(got), 0o600))
	}
	want, err := os.ReadFile(golden)
	require.NoError(t, err)
	require.Equal(t, string(want), got)
}

// paths collects the keys of a JSON value with their types. All elements of a list share one path.
func paths(v any, at string, into map[string]bool) {
	switch v := v.(type) {
	case map[string]any:
		for key, value := range v {
			paths(value, at+"."+key, into)
		}
	case []any:
		for _, value := range v {
			paths(value, at+"[]", into)
		}
	case string:
		into[strings.TrimPrefix(at, ".")+" string"] = true
	case float64:
		into[strings.TrimPrefix(at, ".")+" number"] = true
	}
}

func TestAnExpectationThatDoesNotHoldIsExitCode4(t *testing.T) {
	url := shop(t)
	run := func(extra ...string) (int, string, string) {
		return called(t.Context(), "", append([]string{"traffic", "run", url + "/broken", url, "--rate", "200", "--for", "300ms"}, extra...)...)
	}
	code, out, _ := run("--expect", "errors < 60%", "--expect", "p99 < 10s", "--expect", "dropped == 0")
	require.Zero(t, code, out)
	require.Contains(t, out, "holds    errors < 60%  (measured 50%)")
	code, out, _ = run("--expect", "errors < 1%")
	require.Equal(t, exit.Unmet, code)
	require.Contains(t, out, "fails    errors < 1%  (measured 50%)")
	require.Contains(t, out, "status_500")
	code, _, words := run("--expect", "p99 < 1%")
	require.Equal(t, exit.Usage, code)
	require.Contains(t, words, "duration")
}

func TestTheVerdictAgreesWithTheReportAboveIt(t *testing.T) {
	for range 3 {
		var asked atomic.Int64
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if asked.Add(1)%10 == 0 {
				w.WriteHeader(http.StatusInternalServerError)
			}
		}))
		t.Cleanup(s.Close)
		code, out, _ := called(t.Context(), "", "traffic", "run", s.URL, "--rate", "250", "--for", "1200ms", "--timeout", "30s",
			"--expect", "errors <= 10%", "--expect", "errors >= 10%", "--expect", "asked >= 250/s", "--expect", "sent == 300",
			"--expect", "status{code=5xx} == 10%", "--expect", "status{code=302} == 0", "--expect", "min_latency <= 30s", "--expect", "mean_latency < 30s",
			"--expect", "p95 < 30s")
		require.Contains(t, out, "300 sent, 270 succeeded, 30 failed (10.00 %)")
		require.Contains(t, out, "270 with status 200, 30 with status 500")
		require.Zero(t, code, out)
	}
}

func TestAnExpectationThatCannotFailIsRefused(t *testing.T) {
	code, _, words := called(t.Context(), "", "traffic", "run", shop(t), "--expect", "errors < 5")
	require.Equal(t, exit.Usage, code)
	require.Contains(t, words, "5 is 500 %: write 5%")
	code, _, words = called(t.Context(), "", "traffic", "run", shop(t), "--expect", "mean < 5ms")
	require.Equal(t, exit.Usage, code)
	require.Contains(t, words, "did you mean mean_latency?")
}

func TestAnInterruptedRunDoesNotPass(t *testing.T) {
	ctx, url := interrupted(t)
	code, out, _ := called(ctx, "", "traffic", "run", url, "--rate", "100", "--for", "1h", "--expect", "errors < 5%")
	require.Equal(t, exit.Unmet, code)
	require.Contains(t, out, "unknown  errors < 5%  (the run was interrupted; measured 0% until then)")

	ctx, url = interrupted(t)
	code, out, _ = called(ctx, "", "traffic", "run", url, "--rate", "100", "--for", "0", "--expect", "errors < 5%")
	require.Zero(t, code, "Ctrl-C is the planned end of this run")
	require.Contains(t, out, "holds    errors < 5%")
}

func TestAnExpectationIsJudgedByTheReportsOwnFigures(t *testing.T) {
	_, out, _ := called(t.Context(), "", "traffic", "run", shop(t), "--rate", "500", "--for", "1200ms", "-o", "json", "--expect", "p99 < 1us")
	var result struct {
		Latency      telemetry.Latency `json:"latency"`
		Expectations []struct {
			Value float64 `json:"value"`
		} `json:"expectations"`
	}
	require.NoError(t, json.Unmarshal([]byte(out), &result))
	require.InEpsilon(t, result.Latency.P99, result.Expectations[0].Value, 0.002)
}

func TestATargetThatRefusesIsExitCode1WithAReport(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, listener.Close())
	code, out, words := called(t.Context(), "", "traffic", "run", "redis://"+listener.Addr().String(), "--rate", "50", "--for", "200ms")
	require.Equal(t, exit.Failed, code)
	require.Contains(t, out, "refused")
	require.Contains(t, words, "none of 10 requests succeeded")
	require.Contains(t, words, "refused") // each system has its own words around it
}

func TestInterruptedTrafficStillReports(t *testing.T) {
	ctx, url := interrupted(t)
	code, out, words := called(ctx, "", "traffic", "run", url, "--rate", "100", "--for", "1h")
	require.Zero(t, code)
	require.Contains(t, out, "succeeded")
	require.Contains(t, words, "of 1h0m0s")
}

func TestTrafficIsReadFromAFileAndChangedByFlags(t *testing.T) {
	file := "name: web\ntarget: http://nowhere\narrival: {process: poisson, rate: 5}\nduration: 1h\nseed: 9\n"
	code, out, words := called(t.Context(), file, "traffic", "run", shop(t), "-f", "-", "--rate", "300", "--for", "200ms", "-o", "json")
	require.Zero(t, code, words)
	var report traffic.Report
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	require.Equal(t, []string{"web", "poisson"}, []string{report.Workload, report.Process})
	require.Equal(t, uint64(9), report.Seed)
	require.Greater(t, report.Scheduled, uint64(20))

	code, _, words = called(t.Context(), "target: http://x\ntimeuot: 3s\n", "traffic", "run", "-f", "-")
	require.NotZero(t, code)
	require.Contains(t, words, "timeuot")
}

func TestWrongTrafficIsExitCode2(t *testing.T) {
	for _, test := range []struct{ args, words string }{
		{"run", "no target address"},
		{"run gopher://x", "an unknown scheme"},
		{"run a --rate 0", "greater than 0"},
		{"run a --rate 5 --closed", "cannot be used together"},
		{"run a --arrival burst", "constant or poisson"},
		{"run a --steps fast", "RATE:DURATION"},
		{"run redis://a --mix read=much", "OPERATION=WEIGHT"},
		{"run a --mix read=1", "supports only request"},
		{"run a --command x --statement y", "use only one of"},
		{"run a -H nonsense", "NAME: VALUE"},
		{"start --rate 5", "needs a --target"},
		{"set", "nothing to change"},
		{"set --pause --resume", "cannot be used together"},
	} {
		code, _, words := called(t.Context(), "", append([]string{"traffic"}, strings.Fields(test.args)...)...)
		require.Equal(t, exit.Usage, code, "%s: %s", test.args, words)
		require.Contains(t, words, test.words, test.args)
	}
}

func TestTooFewRequestsDoNotPassAnExpectation(t *testing.T) {
	run := []string{"traffic", "run", shop(t), "--rate", "1000", "--expect", "errors < 1%", "--requests"}
	code, out, _ := called(t.Context(), "", append(run, "28")...)
	require.Equal(t, 4, code, out)
	require.Contains(t, out, "too few requests: 28 of the 29")
	code, out, _ = called(t.Context(), "", append(run, "29")...)
	require.Zero(t, code, out)
}

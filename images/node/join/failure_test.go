package join_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/join"
	"github.com/ddsctl/ddsctl/images/node/join/barrier"
	"github.com/ddsctl/ddsctl/images/node/join/producer"
	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
	"github.com/ddsctl/ddsctl/lib/itemlog"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

const (
	reportsPage  = "../../../labs/ch12-coordinated/join-barrier/release.py"
	pipelinePage = "../../../labs/ch12-coordinated/image-pipeline/release.py"
)

// decidedBy returns the options of a barrier with the parts north and south. page is its Python program, if it has one.
func decidedBy(t *testing.T, page string) join.Options {
	t.Helper()
	o := join.Options{Journal: filepath.Join(t.TempDir(), "j"), Parts: []string{"north", "south"},
		Late: barrier.Wait}
	if page != "" {
		t.Setenv("PYTHONPATH", "../../python/files")
		python := ostest.Python(t, "import sys; print(sys.executable, end='')")
		o.Command = []string{python, "-B", "-m", "barrier_server", page}
	}
	return o
}

func pageWith(t *testing.T, text string) string {
	t.Helper()
	page := filepath.Join(t.TempDir(), "page.py")
	require.NoError(t, os.WriteFile(page, []byte(text), 0o600))
	return page
}

// picky fails for some data: always, permanently, or in its first two attempts.
type picky struct{}

func (picky) Do(_ context.Context, j job.Job) (string, error) {
	if j.Data == "poison" || j.Data == "garbled" || (j.Data == "flaky" && j.Attempt < 3) {
		return "", job.Failure{Reason: "it is " + j.Data, Final: j.Data == "garbled"}
	}
	return "2", nil
}

// produce starts the producers of a barrier. That of south is picky.
func produce(t *testing.T, at string) {
	t.Helper()
	north := doer(func() (string, error) { return "1", nil })
	for part, do := range map[string]job.Doer{"north": north, "south": picky{}} {
		p, err := producer.New(producer.Options{Barrier: at, Part: part, Do: do, Timeout: time.Minute})
		require.NoError(t, err)
		serve(t, p.Serve)
	}
}

// send sends a request such as "PUT /policy", which must get the status, and returns the response.
func send(t *testing.T, at, request, body string, status int) string {
	t.Helper()
	method, path, _ := strings.Cut(request, " ")
	code, text := ask(t, method, at+path, body)
	require.Equal(t, status, code, text)
	return text
}

func order(t *testing.T, at, name, data string) {
	t.Helper()
	send(t, at, "POST /joins?name="+name, data, http.StatusCreated)
}

// ended waits until a join has ended, and returns it.
func ended(t *testing.T, at, name string) string {
	t.Helper()
	return send(t, at, "GET /joins/"+name+"?within=1m", "", http.StatusOK)
}

func TestOneBadOrderHoldsUpNoLaterOne(t *testing.T) {
	for name, page := range map[string]string{"no page": "", "reports": reportsPage, "pipeline": pipelinePage} {
		t.Run(name, func(t *testing.T) {
			at, _ := barrierOf(t, decidedBy(t, page))
			order(t, at, "bad", "poison")
			order(t, at, "good", "bread")
			produce(t, at)

			require.Contains(t, ended(t, at, "good"), `"state":"whole"`)
			require.Regexp(t, `"failures":{"south":"\(attempt \d+\) it is poison"}`,
				send(t, at, "GET /joins/bad", "", http.StatusOK))
			require.Contains(t, send(t, at, "GET /metrics", "", http.StatusOK),
				`join_part{join="bad",part="south",state="failed"} 1`)
		})
	}
}

func TestEachPageDecidesAboutAFailedPart(t *testing.T) {
	for _, c := range []struct{ page, data, want string }{
		{"", "flaky", `"state":"whole".*attempt 2`},
		{reportsPage, "flaky", `"state":"failed".*attempt 1`},
		{pipelinePage, "flaky", `"state":"whole".*attempt 2`},
		{pipelinePage, "garbled", `"state":"failed".*attempt 1`},
	} {
		at, _ := barrierOf(t, decidedBy(t, c.page))
		produce(t, at)

		order(t, at, "j", c.data)

		require.Regexp(t, c.want, ended(t, at, "j"), c)
	}
}

func TestAllowingPartialResultsReleasesTheJoinsThatAlreadyWait(t *testing.T) {
	for name, page := range map[string]string{"no page": "", "reports": reportsPage, "pipeline": pipelinePage} {
		t.Run(name, func(t *testing.T) {
			o := decidedBy(t, page)
			at, stop := barrierOf(t, o)
			wait := func(name string) {
				order(t, at, name, "")
				send(t, at, "PUT /joins/"+name+"/parts/north", "1", http.StatusOK)
			}

			wait("by-request")
			send(t, at, "PUT /policy?late=release&patience=1ms", "", http.StatusOK)
			require.Contains(t, ended(t, at, "by-request"), `"state":"partial"`)

			send(t, at, "PUT /policy?late=wait", "", http.StatusOK)
			wait("by-restart")
			stop()
			o.Policy = barrier.Policy{Late: barrier.Release, Patience: time.Millisecond}
			at, _ = barrierOf(t, o)
			require.Contains(t, ended(t, at, "by-restart"), `"state":"partial"`)
		})
	}
}

func TestTheLogAndTheMetricsTellWhatHappenedToAJoin(t *testing.T) {
	var log bytes.Buffer
	o := decidedBy(t, reportsPage)
	o.Items = itemlog.New(&log)
	at, stop := barrierOf(t, o)

	order(t, at, "j", "")
	send(t, at, "PUT /joins/j/parts/north", "1", http.StatusOK)
	send(t, at, "PUT /joins/j/failures/south?attempt=first", "", http.StatusBadRequest)
	send(t, at, "PUT /joins/j/failures/west", "", http.StatusNotFound)
	send(t, at, "PUT /joins/j/failures/south", "no\nspace", http.StatusOK)
	ended(t, at, "j")
	for range 2 {
		send(t, at, "PUT /joins/j/parts/south", "2", http.StatusConflict)
	}
	stop()
	at, _ = barrierOf(t, o)

	require.Regexp(t, `^item j: ordered: needs north, south
item j: arrived: north
item j: failed: south, attempt 1: no space
item j: abandoned: after [\d.]+ s, without south
item j: late: south is discarded
$`, log.String())
	metrics := send(t, at, "GET /metrics", "", http.StatusOK)
	for _, line := range []string{
		"join_failed 1", "join_failed_attempts 1", "join_wasted_parts 1", "join_late_parts 1", "join_discarded_parts 2",
		`join_part{join="j",part="south",state="late"} 1`,
	} {
		require.Contains(t, metrics, line+"\n")
	}
}

func TestAnExceptionInAPageHoldsUpOnlyItsJoin(t *testing.T) {
	var log, prints bytes.Buffer
	o := decidedBy(t, pageWith(t, `from barrier import *
print("loaded")
def decide(join, policy):
    assert join.name != "bad", "not this one"
    return WAIT if join.missing else RELEASE
`))
	o.Items, o.Stderr = itemlog.New(&log), &prints
	t.Setenv("PYTHONUNBUFFERED", "1")
	at, stop := barrierOf(t, o)
	produce(t, at)

	order(t, at, "bad", "")
	order(t, at, "good", "")

	require.Contains(t, ended(t, at, "good"), `"state":"whole"`)
	require.Contains(t, send(t, at, "GET /joins/bad", "", http.StatusOK), `"state":"waiting"`)
	stop()
	require.Equal(t, 1, strings.Count(log.String(), "item bad: stuck: page.py, line 4: AssertionError: not this one\n"))
	require.Equal(t, "loaded", strings.TrimSpace(prints.String()))
}

func TestABarrierDoesNotStartWithABrokenPage(t *testing.T) {
	for text, why := range map[string]string{"def decide(": "SyntaxError", "": "needs a function decide"} {
		var log bytes.Buffer
		o := decidedBy(t, pageWith(t, text))
		o.Stderr = &log

		_, err := join.New(o)

		require.ErrorContains(t, err, "the program has ended")
		require.Contains(t, log.String(), why)
	}
}

func TestAJoinThatTheNextStageRejectsHoldsUpNoLaterOne(t *testing.T) {
	got := make(chan string, 1)
	next := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		if r.URL.Path == "/bad" {
			w.WriteHeader(http.StatusUnprocessableEntity)
			return
		}
		got <- r.URL.Path
	}))
	t.Cleanup(next.Close)
	o := decidedBy(t, "")
	o.Parts, o.Next = []string{"north"}, next.URL+"/{join}"
	at, _ := barrierOf(t, o)

	for _, name := range []string{"bad", "good"} {
		order(t, at, name, "")
		send(t, at, fmt.Sprintf("PUT /joins/%s/parts/north", name), "1", http.StatusOK)
	}

	select {
	case path := <-got:
		require.Equal(t, "/good", path)
	case <-time.After(time.Minute):
		t.Fatal("the next stage never got the good join")
	}
}

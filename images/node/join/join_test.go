package join_test

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/join"
	"github.com/ddsctl/ddsctl/images/node/join/audit"
	"github.com/ddsctl/ddsctl/images/node/join/barrier"
	"github.com/ddsctl/ddsctl/images/node/join/producer"
	"github.com/ddsctl/ddsctl/images/node/ledger"
	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
)

// serve runs a server until the test or stop ends it, and returns its address.
func serve(t *testing.T, run func(context.Context, net.Listener) error) (address string, stop func()) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	var wait sync.WaitGroup
	wait.Go(func() {
		if err := run(ctx, listener); err != nil {
			t.Error(err)
		}
	})
	stop = func() { cancel(); wait.Wait() }
	t.Cleanup(stop)
	return "http://" + listener.Addr().String(), stop
}

func ask(t *testing.T, method, address, body string) (int, string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, address, strings.NewReader(body))
	require.NoError(t, err)
	answer, err := http.DefaultClient.Do(request)
	require.NoError(t, err)
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	require.NoError(t, err)
	return answer.StatusCode, strings.TrimSpace(string(text))
}

func barrierOf(t *testing.T, o join.Options) (string, func()) {
	t.Helper()
	if o.Late == "" {
		o.Late = barrier.Wait
	}
	s, err := join.New(o)
	require.NoError(t, err)
	return serve(t, s.Serve)
}

// The requests and responses that authors of other producers rely on.
func TestTheWordsOfABarrier(t *testing.T) {
	at, _ := barrierOf(t, join.Options{Journal: filepath.Join(t.TempDir(), "j"), Parts: []string{"north", "south"}})
	code, text := ask(t, http.MethodPost, at+"/joins?name=first", "words")
	require.Equal(t, http.StatusCreated, code, text)
	require.Equal(t, `{"join":"first"}`, text)
	code, _ = ask(t, http.MethodPost, at+"/joins?name=first", "")
	require.Equal(t, http.StatusConflict, code)
	for _, wrong := range []string{"?parts=a,a", "?parts=a,,b", "?name=../x"} {
		code, _ = ask(t, http.MethodPost, at+"/joins"+wrong, "")
		require.Equal(t, http.StatusBadRequest, code, wrong)
	}
	_, text = ask(t, http.MethodGet, at+"/joins?missing=north&wait=1s", "")
	require.Contains(t, text, `"join":"first","state":"waiting","data":"words","parts":{},"missing":["north","south"]`)
	_, text = ask(t, http.MethodPut, at+"/joins/first/parts/north", "12")
	require.Equal(t, `{"recorded":true}`, text)
	_, text = ask(t, http.MethodPut, at+"/joins/first/parts/north", "13")
	require.Equal(t, `{"recorded":false}`, text)
	code, _ = ask(t, http.MethodPut, at+"/joins/first/parts/west", "")
	require.Equal(t, http.StatusNotFound, code)
	code, _ = ask(t, http.MethodGet, at+"/settled?within=1ms", "")
	require.Equal(t, http.StatusConflict, code)
	_, _ = ask(t, http.MethodPut, at+"/joins/first/parts/south", "30")
	_, text = ask(t, http.MethodGet, at+"/joins/first?within=1m", "")
	require.Contains(t, text, `"state":"whole","data":"words","parts":{"north":"12","south":"30"},"missing":[]`)
	code, text = ask(t, http.MethodGet, at+"/settled", "")
	require.Equal(t, http.StatusOK, code, text)

	code, _ = ask(t, http.MethodPut, at+"/policy?late=soon", "")
	require.Equal(t, http.StatusBadRequest, code)
	_, text = ask(t, http.MethodPut, at+"/policy", `{"late":"release","patience":"1s"}`)
	require.JSONEq(t, `{"late":"release","patience_seconds":1}`, text)
	for _, bad := range []string{"late=release", `{"late":7}`, `{"after":"1s"}`, `{"late":"soon"}`} {
		code, text = ask(t, http.MethodPut, at+"/policy", bad)
		require.Equal(t, http.StatusBadRequest, code, text)
	}
	_, text = ask(t, http.MethodPut, at+"/policy?late=fail&patience=1ms", "")
	require.Equal(t, `{"late":"fail","patience_seconds":0.001}`, text)
	_, _ = ask(t, http.MethodPost, at+"/joins?name=second", "")
	_, text = ask(t, http.MethodGet, at+"/joins/second?within=1m", "")
	require.Contains(t, text, `"state":"failed"`)
	code, _ = ask(t, http.MethodPut, at+"/joins/second/parts/south", "30")
	require.Equal(t, http.StatusConflict, code)
	_, text = ask(t, http.MethodGet, at+"/metrics", "")
	require.Contains(t, text, "join_late_parts 1")
	require.Contains(t, text, "join_unaccounted 0")
}

type doer func() (string, error)

func (d doer) Do(context.Context, job.Job) (string, error) { return d() }

// Two producers deliver their parts, and one of them fails at first. The barrier dies and restarts, and the next stage
// does not respond at first.
func TestEachJoinReachesTheNextStageOnce(t *testing.T) {
	reports := ledger.New(ledger.Options{Same: "item", Idempotent: true, Lose: 0.5})
	next, _ := serve(t, reports.Serve)
	// The barrier's address stays the same when the barrier is replaced.
	var to atomic.Value
	to.Store("")
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		request, err := http.NewRequestWithContext(r.Context(), r.Method, to.Load().(string)+r.URL.String(), r.Body)
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		answer, err := http.DefaultClient.Do(request)
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		defer answer.Body.Close()
		w.WriteHeader(answer.StatusCode)
		_, _ = io.Copy(w, answer.Body)
	}))
	t.Cleanup(front.Close)
	o := join.Options{Journal: filepath.Join(t.TempDir(), "j"), Parts: []string{"north", "south"}, Next: next + "/reports"}
	at, stop := barrierOf(t, o)
	to.Store(at)
	failures := atomic.Int32{}
	for part, do := range map[string]doer{
		"north": func() (string, error) { return "1", nil },
		"south": func() (string, error) {
			if failures.Add(1) == 1 {
				return "", errors.New("not now")
			}
			return "2", nil
		},
	} {
		p, err := producer.New(producer.Options{Barrier: front.URL, Part: part, Do: do, Timeout: time.Minute})
		require.NoError(t, err)
		_, _ = serve(t, p.Serve)
	}
	const joins = 12
	for range joins / 2 {
		_, _ = ask(t, http.MethodPost, at+"/joins", "")
	}
	stop()
	at, _ = barrierOf(t, o)
	to.Store(at)
	for range joins / 2 {
		_, _ = ask(t, http.MethodPost, at+"/joins", "")
	}
	code, text := ask(t, http.MethodGet, at+"/settled?within=2m", "")
	require.Equal(t, http.StatusOK, code, text)
	report, err := audit.Compare(t.Context(), audit.Options{Barrier: at, Next: next + "/reports"})
	require.NoError(t, err)
	require.Equal(t, audit.Report{Joins: joins, Whole: joins, Got: joins}, report)
	require.Positive(t, reports.Counts().Replayed, "half of the responses were lost")

	// The audit detects a record that did not come from the barrier.
	reports.Behave(ledger.Behaviour{})
	_, _ = ask(t, http.MethodPost, next+"/reports", `{"item":"never","state":"whole"}`)
	report, err = audit.Compare(t.Context(), audit.Options{Barrier: at, Next: next + "/reports"})
	require.NoError(t, err)
	require.Equal(t, 1, report.Early)
	require.False(t, report.Exact())
}

func TestAJoinIsAvailableAsText(t *testing.T) {
	at, _ := barrierOf(t, join.Options{Journal: filepath.Join(t.TempDir(), "j"), Parts: []string{"north"}})
	_, text := ask(t, http.MethodPost, at+"/joins.txt?name=notes.txt", "words")
	require.Equal(t, "join  notes.txt", text)
	_, text = ask(t, http.MethodGet, at+"/joins/notes.txt", "")
	require.Contains(t, text, `"join":"notes.txt"`)
	_, text = ask(t, http.MethodGet, at+"/joins/notes.txt.txt", "")
	require.Regexp(t, `(?m)^state +waiting$`, text)
}

func TestMetricsNameThePartsThatJoinsWaitFor(t *testing.T) {
	at, _ := barrierOf(t, join.Options{Journal: filepath.Join(t.TempDir(), "j"), Parts: []string{"north", "south"}})
	for name := range strings.FieldsSeq("a b c d e f g h") {
		_, _ = ask(t, http.MethodPost, at+"/joins?name="+name, "")
		_, _ = ask(t, http.MethodPut, at+"/joins/"+name+"/parts/north", "1")
	}
	_, _ = ask(t, http.MethodPut, at+"/joins/a/parts/south", "1")
	_, _ = ask(t, http.MethodPut, at+"/joins/h/parts/south", "1")
	_, page := ask(t, http.MethodGet, at+"/metrics", "")
	for _, line := range []string{
		`join_waiting_for{part="north"} 0`, `join_waiting_for{part="south"} 6`,
		`join_part{join="b",part="north",state="arrived"} 1`, `join_part{join="b",part="south",state="awaited"} 1`,
		`join_state{join="d",state="waiting"} 1`, `join_state{join="g",state="waiting"} 1`,
		`join_part{join="h",part="south",state="arrived"} 1`,
	} {
		require.Contains(t, page, line)
	}
	require.Equal(t, 5, strings.Count(page, "join_state{"), "the three oldest that wait, and the two newest")
}

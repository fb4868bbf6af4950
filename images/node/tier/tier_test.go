package tier

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// started returns a running service and its address.
func started(t *testing.T, name string, c Config) (*Server, string) {
	t.Helper()
	s, err := New(Options{Name: name, Config: c})
	require.NoError(t, err)
	server := httptest.NewServer(s.Handler())
	t.Cleanup(server.Close)
	return s, server.URL
}

func get(t *testing.T, url string) (int, string) {
	t.Helper()
	response, err := http.Get(url)
	require.NoError(t, err)
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return response.StatusCode, string(body)
}

func TestRepeatedCallsMultiplyFromTierToTier(t *testing.T) {
	var asked atomic.Int64
	broken := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		asked.Add(1)
		w.WriteHeader(http.StatusInternalServerError)
	}))
	t.Cleanup(broken.Close)
	url := broken.URL
	for _, name := range []string{"stock", "shop", "gateway"} {
		_, url = started(t, name, Config{Calls: []Call{{URL: url, Attempts: 3, Timeout: 20 * time.Second}}})
	}
	code, body := get(t, url)
	require.Equal(t, http.StatusBadGateway, code)
	require.Contains(t, body, "gateway: 127.0.0.1 responded with status 502")
	require.EqualValues(t, 27, asked.Load())
}

func TestABudgetLimitsRepeatedCalls(t *testing.T) {
	var asked atomic.Int64
	broken := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		asked.Add(1)
		w.WriteHeader(http.StatusInternalServerError)
	}))
	t.Cleanup(broken.Close)
	_, url := started(t, "shop", Config{Calls: []Call{{URL: broken.URL, Attempts: 5, Budget: 0.1, Timeout: 20 * time.Second}}})
	const requests = 100
	for range requests {
		get(t, url)
	}
	require.InDelta(t, requests*1.1+maxTokens, asked.Load(), 2)
}

func TestAnOptionalPartMayBeMissing(t *testing.T) {
	gone := httptest.NewServer(http.NotFoundHandler())
	gone.Close()
	_, url := started(t, "shop", Config{Calls: []Call{{URL: gone.URL, Optional: true}}})
	code, body := get(t, url)
	require.Equal(t, http.StatusOK, code)
	require.Equal(t, "shop: ok, 127.0.0.1: missing\n", body)
	_, url = started(t, "shop", Config{Calls: []Call{{URL: gone.URL}}})
	code, body = get(t, url)
	require.Equal(t, http.StatusBadGateway, code)
	require.Contains(t, body, "cannot be reached")
}

func TestASlowOptionalPartBlocksTheServiceUnlessItsCallsAreLimited(t *testing.T) {
	slow := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }))
	t.Cleanup(slow.Close)
	call := Call{URL: slow.URL, Optional: true, Timeout: time.Minute}
	for _, limit := range []int{0, 1} {
		call.Limit = limit
		s, url := started(t, "shop", Config{Workers: 2, Queue: 1, Blocking: true, Abandon: true, Calls: []Call{call}})
		ctx, cancel := context.WithCancel(t.Context())
		left := make(chan struct{})
		visit := func() {
			request, _ := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
			if response, err := http.DefaultClient.Do(request); err == nil {
				_ = response.Body.Close()
			}
			left <- struct{}{}
		}
		go visit()
		require.Eventually(t, func() bool { return len(s.workers) == 1 }, 20*time.Second, time.Millisecond)
		if limit == 0 { // the second request blocks the second worker, and the third one waits
			go visit()
			go visit()
			require.Eventually(t, func() bool { return s.waiting.Load() == 1 }, 20*time.Second, time.Millisecond)
			code, _ := get(t, url)
			require.Equal(t, http.StatusServiceUnavailable, code)
			cancel()
			<-left
			<-left
		} else {
			require.Eventually(t, func() bool { return len(s.calls[0].slots) == 1 }, 20*time.Second, time.Millisecond)
			response, err := http.Get(url)
			require.NoError(t, err)
			require.NoError(t, response.Body.Close())
			require.Equal(t, http.StatusOK, response.StatusCode)
			require.Equal(t, "127.0.0.1", response.Header.Get("X-Missing"))
			_, metrics := get(t, url+"/metrics")
			require.Contains(t, metrics, "\ntier_incomplete_total 1\n")
			cancel()
		}
		<-left
	}
}

func TestACallMayBelongToOnePath(t *testing.T) {
	gone := httptest.NewServer(http.NotFoundHandler())
	gone.Close()
	_, url := started(t, "shop", Config{Calls: []Call{{URL: gone.URL, Path: "/buy"}}})
	for path, want := range map[string]int{"/": http.StatusOK, "/buy": http.StatusBadGateway} {
		code, _ := get(t, url+path)
		require.Equal(t, want, code, path)
	}
}

func TestADeadlineIsPassedOnFromServiceToService(t *testing.T) {
	for _, passedOn := range []bool{true, false} {
		seen := make(chan string, 1)
		last := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { seen <- r.Header.Get("X-Remaining") }))
		t.Cleanup(last.Close)
		_, url := started(t, "orders", Config{Calls: []Call{{URL: last.URL, Timeout: time.Minute, Deadline: true}}})
		_, url = started(t, "gateway", Config{Calls: []Call{{URL: url, Timeout: 40 * time.Second, Deadline: passedOn}}})
		code, _ := get(t, url)
		require.Equal(t, http.StatusOK, code)
		remaining, err := time.ParseDuration(<-seen)
		require.NoError(t, err)
		if passedOn {
			require.LessOrEqual(t, remaining, 40*time.Second)
		} else {
			require.Equal(t, time.Minute, remaining, "the second service does not know when the first one leaves")
		}
	}
}

func TestARequestIsRejectedIfTooLittleTimeRemains(t *testing.T) {
	s, database := started(t, "database", Config{MinRemaining: 30 * time.Second})
	for timeout, want := range map[time.Duration]int{20 * time.Second: http.StatusBadGateway, time.Minute: http.StatusOK} {
		_, url := started(t, "orders", Config{Calls: []Call{{URL: database, Timeout: timeout, Deadline: true}}})
		code, _ := get(t, url)
		require.Equal(t, want, code, timeout)
	}
	code, _ := get(t, database)
	require.Equal(t, http.StatusOK, code, "a caller without a deadline")
	metrics, err := s.registry.Gather()
	require.NoError(t, err)
	require.Contains(t, fmt.Sprint(metrics), `value:"504"`)
}

func TestRequestsWaitForAWorkerAndExcessIsRejected(t *testing.T) {
	s, url := started(t, "database", Config{Work: time.Minute, Workers: 1, Queue: 1, Abandon: true})
	ctx, cancel := context.WithCancel(t.Context())
	left := make(chan struct{}, 2)
	for range 2 {
		go func() {
			request, _ := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
			if response, err := http.DefaultClient.Do(request); err == nil {
				_ = response.Body.Close()
			}
			left <- struct{}{}
		}()
	}
	require.Eventually(t, func() bool { return s.waiting.Load() == 1 }, 20*time.Second, time.Millisecond)
	code, body := get(t, url)
	require.Equal(t, http.StatusServiceUnavailable, code)
	require.Contains(t, body, "too many requests are waiting")
	cancel()
	<-left
	<-left
	require.Eventually(t, func() bool {
		_, metrics := get(t, url+"/metrics")
		return strings.Contains(metrics, "\ntier_vain_total 2\n") && strings.Contains(metrics, "\ntier_waiting 0\n")
	}, 20*time.Second, 10*time.Millisecond, "the work ends with its callers")
}

func TestTheConfigurationIsChecked(t *testing.T) {
	for text, want := range map[string]string{
		"wrk: 1s":                      "unknown field",
		"work: -1s":                    "work and min_remaining must be",
		"queue: 3":                     "without workers",
		"blocking: true":               "without workers",
		"calls: [{url: 'stock:8080'}]": "is not an address",
		"calls: [{url: 'http://a:1', attempts: 1000}]": "attempts between",
	} {
		file := filepath.Join(t.TempDir(), "tier.yaml")
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
		_, err := ReadConfig(file)
		require.ErrorContains(t, err, want, text)
	}
	file := filepath.Join(t.TempDir(), "tier.yaml")
	require.NoError(t, os.WriteFile(file, []byte("work: 20ms\ncalls: [{url: 'http://stock:8080/'}]\n"), 0o600))
	c, err := ReadConfig(file)
	require.NoError(t, err)
	require.Equal(t, time.Second, c.Calls[0].Timeout)
	require.Equal(t, 1, c.Calls[0].Attempts)
	_, err = ReadConfig(filepath.Join(t.TempDir(), "missing.yaml"))
	require.True(t, strings.HasPrefix(err.Error(), "read the configuration"), err)
}

func TestALostConnectionIsNotReplaced(t *testing.T) {
	healthy := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(healthy.Close)
	_, fragile := started(t, "web", Config{Calls: []Call{{URL: healthy.URL, Once: true, Attempts: 2, Timeout: 20 * time.Second}}})
	_, robust := started(t, "web", Config{Calls: []Call{{URL: healthy.URL, Attempts: 2, Timeout: 20 * time.Second}}})
	for range 3 {
		code, _ := get(t, fragile)
		require.Equal(t, http.StatusOK, code)
	}
	healthy.CloseClientConnections()
	require.Eventually(t, func() bool { code, _ := get(t, fragile); return code == http.StatusBadGateway }, 20*time.Second, 10*time.Millisecond)
	code, _ := get(t, robust)
	require.Equal(t, http.StatusOK, code)
}

package client_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// idleShop starts a workload whose own requests are not due during a test. It returns the paths that arrive.
func idleShop(t *testing.T, spec workload.Spec) (*client.Client, func() []string) {
	t.Helper()
	var mu sync.Mutex
	var paths []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		paths = append(paths, r.URL.Path)
		w.Header().Set("X-Token", "token")
		if strings.HasSuffix(r.URL.Path, "/banned") {
			w.WriteHeader(http.StatusForbidden)
		}
		if name, ok := strings.CutPrefix(r.URL.Path, "/slow/"); ok {
			time.Sleep(50 * time.Millisecond)
			w.Header().Set("Content-Type", "text/html; charset=utf-8")
			_, _ = w.Write([]byte("hello " + name))
		}
	}))
	t.Cleanup(server.Close)
	spec.Name = "shop"
	spec.Target = workload.Targets{server.URL}
	spec.Arrival = workload.Arrival{Process: workload.ProcessPoisson, Rate: 0.001}
	spec, err := spec.Bind(nil, func(string) ([]byte, error) { return []byte("user\nada\nbanned\nbob\n"), nil })
	require.NoError(t, err)
	c := joined(t, spec)
	started := func() bool { return states(show(t, c))["shop"] == traffic.Running }
	require.Eventually(t, started, time.Minute, 10*time.Millisecond)
	_, err = c.Set(t.Context(), "shop", workload.Change{Pause: new(true)})
	require.NoError(t, err)
	return c, func() []string {
		mu.Lock()
		defer mu.Unlock()
		return paths
	}
}

func TestTheNextUserSendsTheChosenOperationWithTheNextKey(t *testing.T) {
	c, paths := idleShop(t, workload.Spec{
		Keys: workload.Keys{Distribution: workload.KeysSequential},
		Mix: []workload.Operation{
			{Operation: workload.Request, Path: "/read/{number}", Weight: 1000},
			{Operation: workload.Request, Path: "/buy/{number}"},
		},
	})
	for _, operation := range []int{2, 2, 1} {
		failure, err := c.SendNext(t.Context(), "", operation)
		require.NoError(t, err)
		require.Empty(t, failure)
	}
	require.Equal(t, []string{"/buy/0", "/buy/1", "/read/2"}, paths())

	_, err := c.SendNext(t.Context(), "shop", 3)
	require.ErrorContains(t, err, "workload shop: no such operation: the number must be from 1 to 2")
	_, err = c.SendNext(t.Context(), "shoq", 1)
	require.ErrorContains(t, err, `no workload "shoq"`)
}

func TestTheNextUserTakesTheNextRowThroughTheStepsUntilOneFails(t *testing.T) {
	c, paths := idleShop(t, workload.Spec{CSV: "users.csv", Steps: []workload.Operation{
		{Path: "/login/{user}", Capture: map[string]string{"token": "header.X-Token"}},
		{Path: "/buy/{token}"},
	}})
	var failures []string
	for range 3 {
		failure, err := c.SendNext(t.Context(), "shop", 1)
		require.NoError(t, err)
		failures = append(failures, failure)
	}
	require.Equal(t, []string{"/login/ada", "/buy/token", "/login/banned", "/login/bob", "/buy/token"}, paths())
	require.Regexp(t, `^\|step 1: .*403.*\|$`, strings.Join(failures, "|"))
}

func TestAProbeLetsTheNextUserWaitLongerAndDescribesTheResponse(t *testing.T) {
	c, _ := idleShop(t, workload.Spec{
		Timeout: workload.Duration(10 * time.Millisecond),
		Mix:     []workload.Operation{{Operation: workload.Request, Path: "/slow/{uuid}"}},
	})
	send := func(timeout time.Duration) response.Reply {
		probe := &response.Probe{Timeout: timeout}
		failure, err := c.SendNext(response.WithProbe(t.Context(), probe), "shop", 1)
		require.NoError(t, err)
		require.Equal(t, failure, probe.Reply.Failure)
		return *probe.Reply
	}
	got := send(time.Minute)
	require.Empty(t, got.Failure)
	require.Equal(t, []any{200, "text/html", len("hello ") + 36, 1}, []any{got.Status, got.Type, got.Size, got.Echoes})
	require.Positive(t, got.Seconds)
}

func TestAReplyHasTheTextOnlyIfTheProbeAsksAndNeverACapturedValue(t *testing.T) {
	c, _ := idleShop(t, workload.Spec{Steps: []workload.Operation{
		{Path: "/login", Capture: map[string]string{"date": "header.Date"}},
		{Path: "/slow/{date}"},
	}})

	for size, want := range map[int]string{0: "", 4: "hell", 100: "hello {date}"} {
		probe := &response.Probe{TextSize: size}
		_, err := c.SendNext(response.WithProbe(t.Context(), probe), "shop", 1)
		require.NoError(t, err)
		require.Equal(t, want, probe.Reply.Text)
	}
}

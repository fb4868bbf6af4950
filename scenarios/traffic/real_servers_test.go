package traffic_test

import (
	"io"
	"net"
	"net/http"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/realserver"
)

// startRealServer returns the URL of a server that answers, and a function that returns its number of charges.
func startRealServer(t *testing.T, name string) (url string, charges func() string) {
	t.Helper()
	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, free.Close())
	require.NoError(t, realserver.Command(t, name, free.Addr().String()).Start())
	url = "http://" + free.Addr().String()
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	charges = func() string {
		response, err := client.Get(url + "/count")
		if err != nil {
			return err.Error()
		}
		defer response.Body.Close()
		text, _ := io.ReadAll(response.Body)
		return string(text)
	}
	require.Eventually(t, func() bool { return charges() == "0" }, time.Minute, 50*time.Millisecond)
	return url, charges
}

func TestRealServersAnswerHealthyTraffic(t *testing.T) {
	realserver.Need(t)
	charge := workload.Operation{Operation: workload.Request, Method: "POST", Path: "/charge", Body: "{}"}
	for _, name := range realserver.HTTP {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			url, charges := startRealServer(t, name)
			sent := 0
			// The keep-alive time of gunicorn with threads is 2 s, and that of the others 5 s.
			for how, spec := range map[string]workload.Spec{
				"on demand":      workload.Spec{Arrival: workload.Arrival{Rate: 2}, Requests: 8}.FollowDemand(),
				"idle for 2 s":   {Arrival: workload.Arrival{Rate: 8}, Requests: 64},
				"idle for 5 s":   {Arrival: workload.Arrival{Rate: 3.2}, Requests: 36},
				"a large pool":   {Arrival: workload.Arrival{Rate: 10}, Requests: 60, Connections: 40},
				"a closed loop":  {Loop: workload.LoopClosed, Requests: 200},
				"a few, at once": {Loop: workload.LoopClosed, Requests: 3},
			} {
				spec.Target = target(url)
				spec.Mix = []workload.Operation{charge}
				r := start(t, spec).Wait()
				balanced(t, r)
				require.EqualValues(t, spec.Requests, r.TotalSucceeded, "%s: %+v", how, r.Errors)
				sent += spec.Requests
				require.Equal(t, strconv.Itoa(sent), charges(), how)
			}
		})
	}
}

//go:build unix

package acceptance

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// brokenEngines are what a socket does if no engine works behind it.
var brokenEngines = map[string]http.HandlerFunc{
	"fails, as Docker Desktop": func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(500) },
	"is paused": func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "paused", http.StatusServiceUnavailable)
	},
	"is a web page": func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "<html>") },
	"hangs up":      func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
	"answers only pings": func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Api-Version", "1.44")
		if r.URL.Path != "/_ping" {
			w.WriteHeader(500)
		}
	},
}

// serveSocket returns the address of a new socket.
func serveSocket(t *testing.T, respond http.HandlerFunc) string {
	host := noEngine(t)
	listener, err := net.Listen("unix", strings.TrimPrefix(host, "unix://"))
	require.NoError(t, err)

	server := &http.Server{Handler: respond}
	go server.Serve(listener)
	t.Cleanup(func() { _ = server.Close() })
	return host
}

// silentSocket accepts requests, and never responds.
func silentSocket(t *testing.T) (host string, requests chan string) {
	requests = make(chan string, 100)
	return serveSocket(t, func(_ http.ResponseWriter, r *http.Request) {
		requests <- r.URL.Path
		<-r.Context().Done()
	}), requests
}

// A shell starts its background jobs with SIGINT ignored. ddsctl stops anyway, and scripts wait for that.
func TestAScriptCanStopItsBackgroundJobWithSIGINT(t *testing.T) {
	host, requests := silentSocket(t)
	job := `trap "" INT; exec ddsctl --host "$0" scenario run shard-loss`
	cmd := exec.CommandContext(t.Context(), "sh", "-c", job, host)
	require.NoError(t, cmd.Start())
	require.Eventually(t, func() bool { return len(requests) > 0 }, time.Minute, 10*time.Millisecond)

	require.NoError(t, cmd.Process.Signal(syscall.SIGINT))
	_ = cmd.Wait()

	assert.Equal(t, 130, cmd.ProcessState.ExitCode(), cmd.ProcessState)
}

func TestOneCtrlCStopsAShellLoopAfterTheReport(t *testing.T) {
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("needs bash")
	}
	for length, stops := range map[string]bool{"1h": true, "0": false} {
		var requests atomic.Int64
		target := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
		t.Cleanup(target.Close)
		loop := `for length in "$2" 1ms; do ddsctl traffic run "$1" --rate 50 --for "$length"; echo "code $?"; done`
		s := onTerminal(t, exec.Command("bash", "-c", loop, "bash", target.URL, length), 24, 80)
		require.Eventually(t, func() bool { return requests.Load() > 5 }, time.Minute, 10*time.Millisecond)

		s.press(ctrlC)

		s.end()
		s.waitFor(`succeeded`)
		if stops {
			assert.Equal(t, syscall.SIGINT, s.cmd.ProcessState.Sys().(syscall.WaitStatus).Signal(), s.all())
		} else {
			s.waitFor(`(?s)code 0.*code \d`)
		}
	}
}

func TestAStuckEngineLeadsToTheRecording(t *testing.T) {
	host := serveSocket(t, brokenEngines["fails, as Docker Desktop"])
	start := withoutEngine(t, t.TempDir())

	for _, command := range []string{"dash", "learn"} {
		s := start("--host", host, command, "sharded-redis")
		s.waitFor(`(?s)500 Internal Server Error.*restart the engine.*recording of sharded-redis\?`)
		s.press("n\r")
		assert.Equal(t, exit.Unreachable, s.end(), command)
	}
}

func TestTheSocketOfAStoppedEngineLeadsStraightToTheRecording(t *testing.T) {
	host := noEngine(t)
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Name: strings.TrimPrefix(host, "unix://")})
	require.NoError(t, err)
	listener.SetUnlinkOnClose(false)
	require.NoError(t, listener.Close())

	s := withoutEngine(t, t.TempDir())("--host", host, "dash", "sharded-redis")

	s.seesOffer("sharded-redis")
	s.press("n\r")
	assert.Equal(t, exit.Unreachable, s.end())
}

func TestASlowCallIsAnnouncedOnATerminal(t *testing.T) {
	host := serveSocket(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Api-Version", "1.44")
		if r.URL.Path != "/_ping" {
			<-r.Context().Done()
		}
	})

	s := onTerminal(t, exec.Command("ddsctl", "--host", host, "lab", "status"), 24, 80)

	s.waitFor(`waiting for the container engine at unix://`)
}

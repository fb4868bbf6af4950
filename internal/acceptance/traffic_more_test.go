package acceptance

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// reported runs `ddsctl traffic run` and returns its report.
func reported(t *testing.T, args ...string) traffic.Report {
	t.Helper()
	code, out, words := called(t.Context(), "", append([]string{"traffic", "run", "-o", "json"}, args...)...)
	require.Zero(t, code, words)
	var report traffic.Report
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	return report
}

func TestARunEndsAfterANumberOfRequests(t *testing.T) {
	url := shop(t)
	for _, extra := range [][]string{{"--rate", "200/s"}, {"--closed", "--connections", "5"}} {
		r := reported(t, append([]string{url, "-n", "60"}, extra...)...)
		require.Equal(t, uint64(60), r.Scheduled)
		require.Equal(t, uint64(60), r.TotalSucceeded)
	}
	require.InDelta(t, 200, reported(t, url, "-n", "60", "--rate", "12000/1m").Asked, 1)
}

func TestABodyIsReadFromAFileAndSentThroughASocket(t *testing.T) {
	ostest.NeedsUnixSockets(t)
	dir, err := os.MkdirTemp("", "") //nolint:usetesting // the path of a socket must be short
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	socket, file := filepath.Join(dir, "s"), filepath.Join(dir, "order.json")
	require.NoError(t, os.WriteFile(file, []byte(`{"n": {number}}`), 0o600))
	listener, err := net.Listen("unix", socket)
	require.NoError(t, err)
	var mu sync.Mutex
	var body string
	s := &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		data, _ := io.ReadAll(r.Body)
		mu.Lock()
		defer mu.Unlock()
		body = r.Method + " " + string(data)
	})}
	go func() { _ = s.Serve(listener) }()
	t.Cleanup(func() { _ = s.Close() })
	r := reported(t, "http://localhost/", "-n", "5", "--body", "@"+file, "--key-count", "1", "--unix-socket", socket)
	require.Equal(t, uint64(5), r.TotalSucceeded, "%+v", r.Errors)
	mu.Lock()
	require.Equal(t, `POST {"n": 0}`, body)
	mu.Unlock()
	code, _, words := called(t.Context(), "", "traffic", "run", "http://localhost/", "--body", "@"+file+".missing")
	require.NotZero(t, code)
	require.Contains(t, words, "order.json.missing")
}

func TestAServerThatAsksForACertificateGetsIt(t *testing.T) {
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	s.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert, MinVersion: tls.VersionTLS12}
	s.Config.ErrorLog = nil
	s.StartTLS()
	t.Cleanup(s.Close)
	dir := t.TempDir()
	certificate, key := filepath.Join(dir, "c.pem"), filepath.Join(dir, "k.pem")
	private, err := x509.MarshalPKCS8PrivateKey(s.TLS.Certificates[0].PrivateKey)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(certificate, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}), 0o600))
	require.NoError(t, os.WriteFile(key, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}), 0o600))
	r := reported(t, s.URL, "-n", "5", "--timeout", "30s", "--ca-file", certificate, "--cert-file", certificate, "--key-file", key)
	require.Equal(t, uint64(5), r.TotalSucceeded, "%+v", r.Errors)
	code, _, _ := called(t.Context(), "", "traffic", "run", s.URL, "-n", "5", "--ca-file", certificate)
	require.Equal(t, exit.Failed, code)
	code, _, words := called(t.Context(), "", "traffic", "run", shop(t), "--insecure")
	require.Equal(t, exit.Usage, code)
	require.Contains(t, words, "--insecure has no effect")
}

func TestTheResultsOfARunAreKeptAndCompared(t *testing.T) {
	dir, url := t.TempDir(), shop(t)
	var files []string
	for _, rate := range []string{"100", "200"} {
		file := filepath.Join(dir, rate+".json")
		code, out, words := called(t.Context(), "", "traffic", "run", url, "--rate", rate, "--for", "300ms", "-o", "json",
			"--csv", filepath.Join(dir, "seconds.csv"), "--html", filepath.Join(dir, "page.html"), "--expect", "errors == 0")
		require.Zero(t, code, words)
		require.NoError(t, os.WriteFile(file, []byte(out), 0o600))
		files = append(files, file)
	}
	csv, err := os.ReadFile(filepath.Join(dir, "seconds.csv"))
	require.NoError(t, err)
	require.Contains(t, string(csv), "at,seconds,scheduled")
	page, err := os.ReadFile(filepath.Join(dir, "page.html"))
	require.NoError(t, err)
	for _, want := range []string{"Traffic to " + url, "constant, 200/s", "errors == 0", "Latency heat map", "60 sent, 60 succeeded"} {
		require.Contains(t, string(page), want)
	}
	code, out, words := called(t.Context(), "", append([]string{"traffic", "compare"}, files...)...)
	require.Zero(t, code, words)
	require.Regexp(t, `asked +100/s +200/s +\+100 %`, out)
	code, _, words = called(t.Context(), "", "traffic", "compare", files[0], filepath.Join(dir, "page.html"))
	require.NotZero(t, code)
	require.Contains(t, words, "page.html is not a report")
}

func TestMistakesInTrafficFlagsNameTheRemedy(t *testing.T) {
	url := shop(t)
	for words, args := range map[string][]string{
		"write 5s or 5m":          {"--for", "5"},
		"a rate such as":          {"--rate", "fast"},
		"X-A is given twice":      {"-H", "X-A: 1", "-H", "X-A: 2"},
		"needs both cert_file":    {"--cert-file", "x"},
		"write it without quotes": {"--setup", "SELECT 1"},
		"from 16 to 10000":        {"--connections", "16", "--max-connections", "3"},
		"is about a lab":          {"--expect", "cpu < 1"},
	} {
		target := url
		switch words {
		case "write it without quotes":
			target, args = "mysql://127.0.0.1/shop", []string{"--statement", "SELECT '{key}'"}
		case "needs both cert_file":
			target = strings.Replace(url, "http:", "https:", 1)
		}
		code, _, said := called(t.Context(), "", append([]string{"traffic", "run", target}, args...)...)
		require.Equal(t, exit.Usage, code, words)
		require.Contains(t, said, words)
	}
	for file, words := range map[string]string{"arrival: {rate: fast}": "rate must be a number", "arival: {rate: 3}": `did you mean "arrival"?`} {
		code, _, said := called(t.Context(), file, "traffic", "run", url, "-f", "-")
		require.NotZero(t, code)
		require.Contains(t, said, words)
	}
	code, _, said := called(t.Context(), "mix: [{path: /x}]", "traffic", "run", url, "-f", "-", "-n", "3") // HTTP has only one operation
	require.Zero(t, code, said)
	r := reported(t, url, "--steps", "50:200ms,100:200ms")
	require.Equal(t, uint64(30), r.Scheduled, "the run ends with its last step")
}

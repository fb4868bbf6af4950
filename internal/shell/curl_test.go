package shell

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// withCurl returns a shell that has curl, what it shows, and the address of a server that repeats each request's body.
func withCurl(t *testing.T) (s *Shell, shown *strings.Builder, url string) {
	path, err := exec.LookPath("curl")
	s, shown = bare(t)
	t.Setenv("PATH", filepath.Dir(path))
	if err != nil || len(Missing("curl")) > 0 {
		t.Skip("needs curl")
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/broken" {
			panic(http.ErrAbortHandler)
		}
		io.Copy(w, r.Body)
	}))
	t.Cleanup(server.Close)
	return s, shown, server.URL
}

func TestALineReachesThisMachinePastAProxy(t *testing.T) {
	s, shown, url := withCurl(t)
	proxy := httptest.NewServer(http.NotFoundHandler())
	defer proxy.Close()
	t.Setenv("http_proxy", proxy.URL)
	t.Setenv("no_proxy", "campus.example")
	require.NoError(t, s.Run(t.Context(), `echo direct | curl -s -d @- -d "it's *" `+url, io.Discard))
	require.Equal(t, "direct&it's *", shown.String())
	require.NoError(t, s.Run(t.Context(), "no_proxy=a NO_PROXY=a curl -s "+url, io.Discard))
	require.Contains(t, shown.String(), "404", "without the exception, the proxy responds")
}

func TestAFailedLineHasTheErrorOfASilentCurl(t *testing.T) {
	s, shown, url := withCurl(t)
	for _, rest := range []string{"", " | read line"} {
		err := s.Run(t.Context(), "curl --silent "+url+"/broken"+rest, io.Discard)
		require.ErrorContains(t, err, "curl: (52) Empty")
	}
	require.NoError(t, s.Run(t.Context(), "curl -s "+url+"/broken || echo $?", io.Discard))
	require.Equal(t, "52\n", shown.String(), "an expected failure stays silent")
	err := s.Run(t.Context(), "curl -s "+url+"/broken; curl -s "+url+"; false", io.Discard)
	require.EqualError(t, err, "exit status 1")
}

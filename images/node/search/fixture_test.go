// Package search_test runs the labs' roots, which are Python programs, against real leaves.
package search_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/search/index"
	"github.com/ddsctl/ddsctl/images/node/search/leaf"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

const (
	labFolder = "../../../labs/ch07-scatter-gather/"
	patience  = 30 * time.Second
)

// launcher runs a root on a free port, and prints that. The name "leaf" resolves to the addresses in a file.
const launcher = `
import pathlib, runpy, sys, threading, pages, search_tree
def start(respond):
    server = pages.Server(("127.0.0.1", 0), pages._Handler)
    server.respond = respond
    threading.Thread(target=server.serve_forever, daemon=True).start()
    print(server.server_address[1], flush=True)
async def addresses_of(_):
    return [name.split(":") for name in pathlib.Path(sys.argv[2]).read_text().split()]
pages.start, search_tree.addresses_of = start, addresses_of
runpy.run_path(sys.argv[1])
`

// testLeaf is a leaf with a fixed address, whose behaviour a test can replace.
type testLeaf struct {
	address, corpus string
	handler         atomic.Pointer[http.HandlerFunc]
}

// restart replaces the leaf with a new one that does not hold anything.
func (l *testLeaf) restart(t *testing.T) {
	fresh, err := leaf.New(leaf.Options{Name: l.address, Corpus: l.corpus})
	require.NoError(t, err)
	l.handle(fresh.Handler().ServeHTTP)
}

func (l *testLeaf) handle(handler http.HandlerFunc) { l.handler.Store(&handler) }

// kill makes the leaf close each connection without a response.
func (l *testLeaf) kill() {
	l.handle(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
}

// freeze makes the leaf never respond. It returns the number of searches that the root has cancelled.
func (l *testLeaf) freeze() *atomic.Int64 {
	var cancelled atomic.Int64
	l.handle(func(_ http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		<-r.Context().Done()
		if r.Method == http.MethodGet {
			cancelled.Add(1)
		}
	})
	return &cancelled
}

// cluster is a root with four leaves.
type cluster struct {
	t          *testing.T
	url, names string // names is the file with the addresses of "leaf"
	leaves     []*testLeaf
	whole      *index.Index
}

// verses returns a corpus that is large enough for chunked responses and for gaps of several bytes.
func verses() string {
	words := []string{"light", "darkness", "God", "the", "earth", "day", "night", "waters"}
	var b strings.Builder
	for i := range 3000 {
		fmt.Fprintf(&b, "v%d", i)
		for k := range 1 + i%7 {
			fmt.Fprintf(&b, " %s", words[(i*(k+3)+k)%len(words)])
		}
		fmt.Fprintf(&b, " end rare%d\n", i%500)
	}
	return b.String()
}

// start runs a program of the labs until the test ends, and waits until it is ready. Unless the variables replace
// LEAVES, it lists the four leaves.
func start(t *testing.T, program string, variables ...string) *cluster {
	t.Helper()
	ostest.NeedsUnix(t, "the CPU clocks of threads")
	python := strings.TrimSpace(ostest.Python(t, "import sys; print(sys.executable)"))
	c := startLeaves(t)

	command := exec.CommandContext(t.Context(), python, "-B", "-c", launcher, labFolder+program, c.names)
	command.Env = append(os.Environ(), "PYTHONPATH=../../python/files", "LEAVES="+c.register(4))
	command.Env = append(command.Env, variables...)
	command.Stderr = os.Stderr
	output, err := command.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, command.Start())
	t.Cleanup(func() { _ = command.Wait() }) // the end of the context has killed it

	port, err := bufio.NewReader(output).ReadString('\n')
	require.NoError(t, err)
	c.url = "http://127.0.0.1:" + strings.TrimSpace(port)
	c.until(func() bool { return strings.Contains(c.get("/metrics").body, "search_leaves_usable 4\n") })
	require.Equal(t, http.StatusOK, c.get("/readyz").status)
	return c
}

func startLeaves(t *testing.T) *cluster {
	file := filepath.Join(t.TempDir(), "corpus.txt")
	require.NoError(t, os.WriteFile(file, []byte(verses()), 0o600))
	corpus, err := index.Read(file)
	require.NoError(t, err)
	whole := index.Build(corpus, index.Holding{Documents: []index.Shard{index.Whole}})

	c := &cluster{t: t, names: filepath.Join(t.TempDir(), "names"), whole: whole}
	for range 4 {
		l := &testLeaf{corpus: file}
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			(*l.handler.Load())(w, r)
		}))
		t.Cleanup(server.Close)
		l.address = server.Listener.Addr().String()
		l.restart(t)
		c.leaves = append(c.leaves, l)
	}
	return c
}

// register makes the name "leaf" resolve to the first n leaves, and returns their addresses.
func (c *cluster) register(n int) string {
	var addresses []string
	for _, l := range c.leaves[:n] {
		addresses = append(addresses, l.address)
	}
	list := strings.Join(addresses, " ")
	require.NoError(c.t, os.WriteFile(c.names, []byte(list), 0o600))
	return list
}

// response is a response of the root. Only that to a successful search has the exported fields.
type response struct {
	index.Found
	Complete                          bool
	Missing                           []string
	Asked, Answered, Hedged, Repeated int

	status int
	body   string
	header http.Header
}

func (c *cluster) get(path string) response {
	c.t.Helper()
	request, err := http.NewRequestWithContext(c.t.Context(), http.MethodGet, c.url+path, nil)
	require.NoError(c.t, err)
	got, err := http.DefaultClient.Do(request)
	require.NoError(c.t, err)
	defer func() { _ = got.Body.Close() }()
	body, err := io.ReadAll(got.Body)
	require.NoError(c.t, err)

	r := response{status: got.StatusCode, body: string(body), header: got.Header}
	if r.status == http.StatusOK && strings.HasPrefix(path, "/search?") {
		require.NoError(c.t, json.Unmarshal(body, &r))
	}
	return r
}

// until repeats a condition in the test's goroutine, so that it may fail the test.
func (c *cluster) until(holds func() bool) {
	c.t.Helper()
	for end := time.Now().Add(patience); !holds(); time.Sleep(20 * time.Millisecond) {
		require.True(c.t, time.Now().Before(end), "the condition never held")
	}
}

// await repeats a query until that many of its parts respond. A busy machine can make a healthy leaf miss a deadline.
func (c *cluster) await(path string, answered int) (r response) {
	c.t.Helper()
	c.until(func() bool {
		r = c.get(path)
		return r.Answered == answered
	})
	return r
}

// expected returns what a single index finds.
func (c *cluster) expected(query string, limit int) index.Found {
	found, err := c.whole.Search(strings.Fields(query), index.Whole, limit)
	require.NoError(c.t, err)
	return found
}

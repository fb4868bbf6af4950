//go:build unix

package acceptance

import (
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes/kubetest"
)

func TestScriptsInAnImitatedCluster(t *testing.T) {
	runScripts(t, inAnImitatedCluster(t, "testdata/script-imitated"))
}

// These scripts get the container engine when they call `engine`.
func TestImagesReachAnImitatedCluster(t *testing.T) {
	address := dockerEngine(t).Address()
	binary, err := built()
	require.NoError(t, err)

	p := inAnImitatedCluster(t, "testdata/script-imitated/docker")
	p.Cmds["engine"] = func(ts *testscript.TestScript, _ bool, _ []string) {
		ts.Setenv("DOCKER_HOST", address)
		ts.Setenv("DDSCTL_NODE_BINARY", binary)
	}
	runScripts(t, p)
}

// inAnImitatedCluster gives each script of a folder a cluster of its own, which the script can change, and no
// container engine. Programs in its folder bin come first in the PATH.
func inAnImitatedCluster(t *testing.T, folder string) testscript.Params {
	p := params(folder)
	p.Setup = func(env *testscript.Env) error {
		cluster := &imitation{api: kubetest.NewServer(t)}
		front := httptest.NewTLSServer(cluster)
		env.Defer(func() { front.CloseClientConnections(); front.Close() })
		env.Values["cluster"] = cluster
		env.Setenv("SERVER", front.URL)
		env.Setenv("KUBECONFIG", kubetest.Config(t, front.URL, ""))
		env.Setenv("ARCH", runtime.GOARCH)
		env.Setenv("DOCKER_HOST", noEngine(t))
		env.Setenv("PATH", filepath.Join(env.WorkDir, "bin")+string(os.PathListSeparator)+env.Getenv("PATH"))
		env.Setenv(workspace.RuntimeVariable, workspace.RuntimeKubernetes)
		for _, name := range []string{"HOME", "XDG_RUNTIME_DIR"} {
			env.Setenv(name, env.WorkDir)
		}
		return nil
	}
	p.Cmds["cluster"] = func(ts *testscript.TestScript, _ bool, args []string) {
		ts.Value("cluster").(*imitation).command(ts, args)
	}
	p.Cmds["expand"] = func(ts *testscript.TestScript, _ bool, args []string) { // expand FROM TO
		ts.Check(writeFile(ts.MkAbs(args[1]), os.Expand(ts.ReadFile(args[0]), ts.Getenv)))
	}
	p.Cmds["freeport"] = func(ts *testscript.TestScript, _ bool, _ []string) {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		ts.Check(err)
		ts.Setenv("PORT", strconv.Itoa(listener.Addr().(*net.TCPAddr).Port))
		ts.Check(listener.Close())
	}
	return p
}

// imitation records the requests to a cluster, and can refuse them like a busy API server.
type imitation struct {
	api  http.Handler
	open atomic.Int32 // requests in progress

	mu       sync.Mutex
	requests []string
	busy     map[string]bool // the methods whose next request is refused
}

func (c *imitation) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c.open.Add(1)
	defer c.open.Add(-1)
	c.mu.Lock()
	busy, line := c.busy[r.Method], r.Method+" "+r.URL.RequestURI()
	delete(c.busy, r.Method)
	if busy {
		line = "429 " + line
	}
	c.requests = append(c.requests, line)
	c.mu.Unlock()
	if busy {
		w.Header().Set("Retry-After", "1")
		http.Error(w, "Too many requests, please try again later.", http.StatusTooManyRequests)
		return
	}
	c.api.ServeHTTP(w, r)
}

// command is the script command `cluster`:
//
//	cluster node NAME ARCH RUNTIME [IMAGE...]   adds or changes a node; "pause" is its smallest image
//	cluster hosted NAME PROVIDER-ID             adds a node of a hosting provider
//	cluster busy METHOD...                      responds with 429 to the next request with each method
//	cluster requests                            prints the requests since the last call
//	cluster idle                                waits until no process watches the cluster
func (c *imitation) command(ts *testscript.TestScript, args []string) {
	for deadline := time.Now().Add(time.Minute); args[0] == "idle" && c.open.Load() > 0; time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			ts.Fatalf("a process still watches the cluster")
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	switch args[0] {
	case "node":
		var images []string
		for _, name := range args[4:] {
			size := "90000000"
			if name == "pause" {
				size = "320000"
			}
			images = append(images, `{"names": ["`+name+`"], "sizeBytes": `+size+`}`)
		}
		node := `{"metadata": {"name": "` + args[1] + `"}, "status": {"nodeInfo": {"operatingSystem": "linux", "architecture": "` +
			args[2] + `", "containerRuntimeVersion": "` + args[3] + `://1.0"}, "images": [` + strings.Join(images, ",") + `]}}`
		c.apply(ts, "nodes/"+args[1], node)
	case "hosted":
		node := `{"metadata": {"name": "` + args[1] + `"}, "spec": {"providerID": "` + args[2] + `"}}`
		c.apply(ts, "nodes/"+args[1], node)
	case "busy":
		c.busy = map[string]bool{}
		for _, method := range args[1:] {
			c.busy[method] = true
		}
	case "requests":
		_, err := ts.Stdout().Write([]byte(strings.Join(c.requests, "\n") + "\n"))
		ts.Check(err)
		c.requests = nil
	case "idle":
	default:
		ts.Fatalf("usage: cluster node|hosted|busy|requests|idle")
	}
}

func (c *imitation) apply(ts *testscript.TestScript, path, object string) {
	request := httptest.NewRequest(http.MethodPatch, "/api/v1/"+path, strings.NewReader(object))
	request.Header.Set("Content-Type", "application/apply-patch+yaml")
	response := httptest.NewRecorder()
	c.api.ServeHTTP(response, request)
	if response.Code >= http.StatusBadRequest {
		ts.Fatalf("%s", response.Body)
	}
}

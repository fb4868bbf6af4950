package worker

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/images/node/workqueue/audit"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

// The tests of this file run the labs' workers in Python against the real manager.

const (
	pythonLibrary = "../../../python/files"
	pagesFolder   = "../../../../labs/ch10-work-queue"
	// untilReleased is a job that lasts until a file exists beside its script.
	untilReleased = `until [ -e "$0.go" ]; do sleep 0.05; done; echo made`
)

// page is a running worker in Python.
type page struct {
	address string
	stop    func()
}

// script writes a job's script, and returns the edit that makes a page run it.
func script(t *testing.T, text string) (path string, edit *strings.Replacer) {
	path = filepath.Join(t.TempDir(), "job.sh")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path, strings.NewReplacer("/etc/lab/thumbnail.sh", path)
}

func (h *house) page(t *testing.T, file string, edit *strings.Replacer, args ...string) page {
	ostest.NeedsUnix(t, "process groups")
	python := strings.TrimSpace(ostest.Python(t, "import sys; print(sys.executable)"))
	text, err := os.ReadFile(filepath.Join(pagesFolder, file))
	require.NoError(t, err)

	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	_, port, _ := net.SplitHostPort(free.Addr().String())
	require.NoError(t, free.Close())

	cmd := exec.Command(python, append([]string{"-B", "-c", edit.Replace(string(text))}, args...)...)
	cmd.Env = append(os.Environ(), "PYTHONPATH="+pythonLibrary, "TMPDIR="+t.TempDir(), "PORT="+port,
		"QUEUE="+strings.TrimPrefix(h.queue, "http://"))
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	require.NoError(t, cmd.Start())

	stop := sync.OnceFunc(func() {
		require.NoError(t, cmd.Process.Signal(syscall.SIGTERM))
		require.NoError(t, cmd.Wait())
	})
	t.Cleanup(stop)
	return page{"http://127.0.0.1:" + port, stop}
}

// awaitText waits until the response at an address contains a text.
func awaitText(t *testing.T, address, want string) {
	t.Helper()
	require.Eventually(t, func() bool {
		text, err := api.Ask(t.Context(), http.DefaultClient, http.MethodGet, address, 1<<20)
		return err == nil && strings.Contains(string(text), want)
	}, time.Minute, 20*time.Millisecond, "%s lacks %q", address, want)
}

func TestAPageReportsTheResultAndTheExitCodeOfItsScript(t *testing.T) {
	h := begin(t, time.Minute, "good", "bad", "hopeless")
	_, edit := script(t, `case $WORK_ITEM in bad) echo broken >&2; exit 1;; hopeless) exit 65;; esac
echo "$(cat "$WORK_ITEM_FILE") $WORK_ATTEMPT"`)

	p := h.page(t, "video-thumbnailer/worker.py", edit)

	require.Equal(t, audit.Report{Items: 3, Done: 1, Dead: 2}, h.settled(t))
	for item, want := range map[string]string{
		"good":     `"result":"data of good 1"`,
		"bad":      `"attempts":3,.*"error":"exit status 1: broken"`,
		"hopeless": `"attempts":1,.*"error":"exit status 65"`,
	} {
		_, text := h.ask(t, http.MethodGet, "/items?name="+item)
		require.Regexp(t, want, text)
	}
	awaitText(t, p.address+"/metrics", "worker_busy 0\n")
	awaitText(t, p.address+"/metrics", `worker_jobs_total{outcome="failed"} 3`)
}

func TestAPageWithoutALeaseIsBusyUntilItsJobEnds(t *testing.T) {
	h := begin(t, 300*time.Millisecond, "slow")
	path, edit := script(t, untilReleased)
	var pages []page
	for range 3 {
		pages = append(pages, h.page(t, "video-thumbnailer/worker_silent.py", edit))
	}

	awaitText(t, h.queue+"/items", `"state":"dead"`)
	for _, p := range pages {
		awaitText(t, p.address+"/metrics", "worker_busy 1\n")
	}

	require.NoError(t, os.WriteFile(path+".go", nil, 0o600))
	for _, p := range pages {
		awaitText(t, p.address+"/metrics", `worker_jobs_total{outcome="late"} 1`)
		awaitText(t, p.address+"/metrics", "worker_busy 0\n")
	}
}

func TestAHeartbeatThatIsSwitchedOnDuringTheFailureSavesTheItem(t *testing.T) {
	const lease = 2 * time.Second
	h := begin(t, lease, "slow")
	path, edit := script(t, untilReleased)
	silent := h.page(t, "video-thumbnailer/worker_silent.py", edit)
	awaitText(t, h.queue+"/stats", `"expired":1,`)

	silent.stop()
	h.page(t, "video-thumbnailer/worker.py", edit)
	awaitText(t, h.queue+"/items", `"state":"in_flight","attempts":2,`)
	time.Sleep(2 * lease)
	require.NoError(t, os.WriteFile(path+".go", nil, 0o600))

	awaitText(t, h.queue+"/items", `"state":"done","attempts":2,`)
}

func TestAPageThatIsStoppedGivesItsItemBack(t *testing.T) {
	h := begin(t, time.Minute, "slow")
	_, edit := script(t, untilReleased)
	p := h.page(t, "video-thumbnailer/worker.py", edit)
	awaitText(t, p.address+"/metrics", "worker_busy 1\n")

	p.stop()

	_, text := h.ask(t, http.MethodGet, "/items")
	require.Contains(t, text, `"state":"waiting","attempts":0,`)
}

func TestTheChainRepeatsItsFirstStageUnlessItTriesTheSecondAgain(t *testing.T) {
	for tries, wantDetections := range map[int]int32{1: 3, 3: 1} {
		t.Run(fmt.Sprint("TRIES = ", tries), func(t *testing.T) {
			var detections, tags atomic.Int32
			detect := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				detections.Add(1)
				fmt.Fprint(w, "cut 4")
			}))
			t.Cleanup(detect.Close)
			tag := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				job, _ := io.ReadAll(r.Body)
				if tags.Add(1) < 3 || !strings.Contains(string(job), "cut 4") {
					http.Error(w, "refused", http.StatusInternalServerError)
				}
			}))
			t.Cleanup(tag.Close)
			h := begin(t, time.Minute, "a")

			h.page(t, "multi-worker/chain.py", strings.NewReplacer("TRIES = 1", fmt.Sprint("TRIES = ", tries)),
				detect.Listener.Addr().String(), tag.Listener.Addr().String())

			require.Equal(t, 1, h.settled(t).Done)
			require.Equal(t, wantDetections, detections.Load())
		})
	}
}

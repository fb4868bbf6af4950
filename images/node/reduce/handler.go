package reduce

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/internal/readable"
	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
)

// MaxPartSize is the maximum size of a partial result, in bytes.
const MaxPartSize = 16 << 20

// Step is the content of a queue item: it names the inputs and the output of a step.
type Step struct {
	Step string `json:"step"` // map or merge
	// Inputs are paths in the coordinator's API. Output is the path for the result.
	Inputs []string `json:"inputs"`
	Output string   `json:"output"`
}

// Handler returns the coordinator's API. The paths below /api belong to the API of a source of a work queue.
func (c *Coordinator) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", api.Healthy)
	mux.Handle("GET /metrics", promhttp.HandlerFor(c.metrics(), promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /api/v1/items", func(w http.ResponseWriter, _ *http.Request) {
		api.Say(w, http.StatusOK, api.ItemList{Kind: "ItemList", Items: c.items()})
	})
	readable.HandleNamed(mux, "GET /api/v1/items/{name}", c.serveItem, nil)
	mux.HandleFunc("POST /runs", c.serveOrder)
	mux.HandleFunc("GET /runs", c.serveRuns)
	readable.HandleNamed(mux, "GET /runs/{run}", func(w http.ResponseWriter, r *http.Request) { c.serveStatus(w, r, r.PathValue("run")) }, nil)
	readable.HandleNamed(mux, "GET /runs/{run}/shards/{shard}", c.serveShard, nil)
	readable.HandleNamed(mux, "GET /runs/{run}/parts/{part}", c.servePart, nil)
	readable.HandleNamed(mux, "PUT /runs/{run}/parts/{part}", c.servePut, nil)
	mux.HandleFunc("GET /result", c.serveResult)
	return mux
}

// items returns the steps that can be run and those that are finished. It includes all stored runs except the next one,
// which has not started.
func (c *Coordinator) items() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	names := []string{}
	for _, r := range c.inOrder() {
		if r.plan.GivenUp {
			continue
		}
		for _, p := range r.tree.parts {
			if r.due(p) {
				names = append(names, r.name()+"."+p.String())
			}
		}
		if !r.done() {
			break
		}
	}
	return names
}

func (c *Coordinator) serveItem(w http.ResponseWriter, r *http.Request) {
	name, text, _ := strings.Cut(r.PathValue("name"), ".")
	p, err := parsePart(text)
	c.mu.Lock()
	defer c.mu.Unlock()
	of := c.find(name)
	if err != nil || of == nil || !of.known(p) {
		api.Refuse(w, http.StatusNotFound, errUnknown)
		return
	}
	base := "/runs/" + name
	step := Step{Step: "map", Inputs: []string{fmt.Sprint(base, "/shards/", p.From)}, Output: base + "/parts/" + p.String()}
	if !p.Mapped() {
		m := of.tree.merges[p]
		step.Step = "merge"
		step.Inputs = []string{base + "/parts/" + m.First.String(), base + "/parts/" + m.Second.String()}
	}
	api.Say(w, http.StatusOK, step)
}

func (c *Coordinator) serveOrder(w http.ResponseWriter, r *http.Request) {
	name, err := c.Order()
	if err != nil {
		api.Refuse(w, http.StatusInternalServerError, err)
		return
	}
	c.serveStatus(w, r, name)
}

// serveStatus returns the status of a run, with 200 if it has completed, 202 if it has not, and 409 if it was
// abandoned. The parameter within sets how long to wait for the end of the run.
func (c *Coordinator) serveStatus(w http.ResponseWriter, r *http.Request, name string) {
	within, err := api.Within(r, "within", 0, 5*time.Minute)
	if err != nil {
		api.Refuse(w, http.StatusBadRequest, err)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), within)
	defer cancel()
	s, err := c.Wait(ctx, name)
	if err != nil {
		api.Refuse(w, http.StatusNotFound, err)
		return
	}
	api.Say(w, map[State]int{Done: http.StatusOK, UnderWay: http.StatusAccepted, GivenUp: http.StatusConflict}[s.State], s)
}

func (c *Coordinator) serveRuns(w http.ResponseWriter, _ *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := []Status{}
	for _, r := range c.inOrder() {
		all = append(all, r.status())
	}
	api.Say(w, http.StatusOK, map[string]any{"runs": all})
}

func (c *Coordinator) serveShard(w http.ResponseWriter, r *http.Request) {
	n, err := strconv.Atoi(r.PathValue("shard"))
	c.mu.Lock()
	of := c.find(r.PathValue("run"))
	c.mu.Unlock()
	if err != nil || of == nil || n < 0 || n >= len(of.plan.Shards) {
		api.Refuse(w, http.StatusNotFound, errUnknown)
		return
	}
	shard := of.plan.Shards[n]
	f, err := os.Open(shard.File)
	if err != nil {
		api.Refuse(w, http.StatusInternalServerError, err)
		return
	}
	defer func() { _ = f.Close() }()
	// If the transfer is interrupted, the client can tell from this length.
	w.Header().Set("Content-Length", strconv.FormatInt(shard.Size, 10))
	send(r.Context(), w, io.NewSectionReader(f, shard.Offset, shard.Size), c.options.Pace)
}

// send copies data at a limited pace, in bytes per second; 0 means no limit.
func send(ctx context.Context, w http.ResponseWriter, from io.Reader, pace int) {
	if pace == 0 {
		_, _ = io.Copy(w, from)
		return
	}
	const beats = 20 // per second
	beat := time.NewTicker(time.Second / beats)
	defer beat.Stop()
	for {
		if _, err := io.CopyN(w, from, int64(pace/beats+1)); err != nil || http.NewResponseController(w).Flush() != nil {
			return
		}
		select {
		case <-beat.C:
		case <-ctx.Done():
			return
		}
	}
}

// read returns a partial result of a run.
func (c *Coordinator) read(name, part string) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r := c.find(name)
	if r == nil {
		return nil, errUnknown
	}
	p, err := parsePart(part)
	if err != nil || !r.has(p) {
		return nil, errUnknown
	}
	return os.ReadFile(r.path(p))
}

func sayPart(w http.ResponseWriter, text []byte, err error) {
	switch {
	case errors.Is(err, errUnknown):
		api.Refuse(w, http.StatusNotFound, err)
	case err != nil:
		api.Refuse(w, http.StatusInternalServerError, err)
	default:
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		w.Header().Set("Content-Length", strconv.Itoa(len(text)))
		_, _ = io.Copy(w, bytes.NewReader(text))
	}
}

func (c *Coordinator) servePart(w http.ResponseWriter, r *http.Request) {
	text, err := c.read(r.PathValue("run"), r.PathValue("part"))
	sayPart(w, text, err)
}

func (c *Coordinator) servePut(w http.ResponseWriter, r *http.Request) {
	p, err := parsePart(r.PathValue("part"))
	if err != nil {
		api.Refuse(w, http.StatusNotFound, err)
		return
	}
	result, err := io.ReadAll(http.MaxBytesReader(w, r.Body, MaxPartSize))
	if err != nil {
		api.Refuse(w, http.StatusBadRequest, err)
		return
	}
	recorded, err := c.Put(r.PathValue("run"), p, result)
	switch {
	case errors.Is(err, errUnknown):
		api.Refuse(w, http.StatusNotFound, err)
	case err != nil:
		api.Refuse(w, http.StatusInternalServerError, err)
	default:
		api.Say(w, http.StatusOK, map[string]bool{"recorded": recorded})
	}
}

// serveResult returns the result of the last completed run, whose name is in the header Run.
func (c *Coordinator) serveResult(w http.ResponseWriter, _ *http.Request) {
	c.mu.Lock()
	name, part := "", ""
	for _, r := range c.inOrder() {
		if r.done() {
			name, part = r.name(), r.whole().String()
		}
	}
	c.mu.Unlock()
	if name != "" {
		w.Header().Set("Run", name)
	}
	text, err := c.read(name, part)
	sayPart(w, text, err)
}

// metrics exports the coordinator's statistics to Prometheus.
func (c *Coordinator) metrics() *prometheus.Registry {
	registry := prometheus.NewRegistry()
	registry.MustRegister(levels{c})
	value := func(of func(told) float64) func() float64 {
		return func() float64 {
			c.mu.Lock()
			defer c.mu.Unlock()
			return of(c.told)
		}
	}
	counter := func(name, help string, of func(told) int) {
		registry.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{Name: name, Help: help}, value(func(t told) float64 { return float64(of(t)) })))
	}
	gauge := func(name, help string, of func(told) float64) {
		registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help}, value(of)))
	}
	counter("reduce_runs_total", "Completed runs.", func(t told) int { return t.done })
	counter("reduce_runs_given_up_total", "Runs abandoned for lack of progress.", func(t told) int { return t.givenUp })
	counter("reduce_results_differing_total", "Runs whose result differed from that of the previous run.", func(t told) int { return t.differing })
	counter("reduce_parts_total", "Stored partial results.", func(t told) int { return t.parts })
	counter("reduce_parts_again_total", "Partial results that already existed and were not stored again.", func(t told) int { return t.again })
	gauge("reduce_read_bytes", "Size of the input in the last completed run.", func(t told) float64 { return float64(t.recent.ReadBytes) })
	gauge("reduce_map_bytes", "Size of all mapped results in the last completed run.", func(t told) float64 { return float64(t.recent.MapBytes) })
	gauge("reduce_merge_bytes", "Size of all merged results in the last completed run.", func(t told) float64 { return float64(t.recent.MergeBytes) })
	gauge("reduce_result_bytes", "Size of the result of the last completed run.",
		func(t told) float64 { return float64(t.recent.ResultBytes) })
	gauge("reduce_seconds", "Duration of the last completed run.", func(t told) float64 { return t.recent.Seconds })
	registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "reduce_parts_there", Help: "Stored partial results of the current run; 0 if there is none."}, func() float64 {
		c.mu.Lock()
		defer c.mu.Unlock()
		if left := c.left(); len(left) > 0 {
			return float64(len(left[0].parts))
		}
		return 0
	}))
	return registry
}

// Package source provides the items of a work queue: each file in a folder is an item. Files are uploaded over HTTP, or
// created by another container that shares the folder.
//
//	s, err := source.New("/data", 10_000)
//	err = s.Serve(ctx, listener)
package source

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/internal/readable"
	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// ErrKnown means that an item with this name already exists. ErrFull means that the maximum number of items is reached.
var (
	ErrKnown = errors.New("an item with this name already exists")
	ErrFull  = errors.New("the source is full")
)

var names = lazyre.New(`^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$`)

// Source provides items.
type Source struct {
	folder string
	most   int

	mu   sync.Mutex
	next int // number of the next item that is created without a name
	had  int
}

// New returns a source for the files in a folder. It accepts at most the given number of items.
func New(folder string, most int) (*Source, error) {
	s := &Source{folder: folder, most: most}
	all, err := s.list()
	if err != nil {
		return nil, fmt.Errorf("source: %w", err)
	}
	s.next, s.had = len(all)+1, len(all)
	return s, nil
}

// list returns the names of the items. It ignores files whose name starts with a dot, because they are still being
// written.
func (s *Source) list() ([]string, error) {
	files, err := os.ReadDir(s.folder)
	if err != nil {
		return nil, err
	}
	all := []string{}
	for _, f := range files {
		if !f.IsDir() && names.MatchString(f.Name()) {
			all = append(all, f.Name())
		}
	}
	return all, nil
}

// Add creates an item; without a name, it gets a number. When Add returns, the complete item is on disk.
func (s *Source) Add(name string, data []byte) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.had >= s.most {
		return "", ErrFull
	}
	for given := name; ; {
		if given == "" {
			name = fmt.Sprintf("%s%06d", api.GeneratedPrefix, s.next)
		}
		_, err := os.Lstat(filepath.Join(s.folder, name))
		switch {
		case err == nil && given != "":
			return "", ErrKnown
		case err == nil:
			s.next++
			continue
		case !errors.Is(err, os.ErrNotExist):
			return "", fmt.Errorf("source: %w", err)
		}
		break
	}
	if err := atomicfile.Put(filepath.Join(s.folder, name), 0o600, data); err != nil {
		return "", fmt.Errorf("source: %w", err)
	}
	s.had++
	s.next++
	return name, nil
}

// Serve handles requests on listener until ctx ends.
func (s *Source) Serve(ctx context.Context, listener net.Listener) error {
	return api.Serve(ctx, listener, s.Handler())
}

// Handler returns the source's API.
func (s *Source) Handler() http.Handler {
	registry := prometheus.NewRegistry()
	asked := prometheus.NewCounter(prometheus.CounterOpts{Name: "source_lists_total", Help: "Requests for the list of items."})
	registry.MustRegister(asked, prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "source_items", Help: "Items in the source."}, func() float64 {
		all, err := s.list()
		if err != nil {
			return -1
		}
		return float64(len(all))
	}))
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", api.Healthy)
	mux.Handle("GET /metrics", promhttp.HandlerFor(registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /api/v1/items", func(w http.ResponseWriter, _ *http.Request) {
		asked.Inc()
		all, err := s.list()
		if err != nil {
			api.Refuse(w, http.StatusInternalServerError, err)
			return
		}
		slices.Sort(all)
		api.Say(w, http.StatusOK, api.ItemList{Kind: "ItemList", Items: all})
	})
	readable.HandleNamed(mux, "GET /api/v1/items/{name}", s.serveItem, s.hasItem)
	mux.HandleFunc("POST /api/v1/items", s.serveAdd)
	return mux
}

// hasItem reports whether the item that a request names exists.
func (s *Source) hasItem(r *http.Request) bool {
	name := r.PathValue("name")
	if !names.MatchString(name) {
		return false
	}
	_, err := os.Stat(filepath.Join(s.folder, name))
	return err == nil
}

func (s *Source) serveItem(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("name")
	if !names.MatchString(name) {
		api.Refuse(w, http.StatusNotFound, fmt.Errorf("there is no item %q", name))
		return
	}
	text, err := os.ReadFile(filepath.Join(s.folder, name))
	switch {
	case errors.Is(err, os.ErrNotExist):
		api.Refuse(w, http.StatusNotFound, fmt.Errorf("there is no item %q", name))
	case err != nil:
		api.Refuse(w, http.StatusInternalServerError, err)
	default:
		w.Header().Set("Content-Type", "application/octet-stream")
		_, _ = w.Write(text)
	}
}

func (s *Source) serveAdd(w http.ResponseWriter, r *http.Request) {
	name := r.URL.Query().Get("name")
	if name != "" && !names.MatchString(name) {
		api.Refuse(w, http.StatusBadRequest, fmt.Errorf("name: it must consist of letters and digits, and after the first character also - . and _, not %q", name))
		return
	}
	data, err := io.ReadAll(http.MaxBytesReader(w, r.Body, api.MaxDataSize))
	if err != nil {
		api.Refuse(w, http.StatusRequestEntityTooLarge, err)
		return
	}
	if name, err = s.Add(name, []byte(strings.ToValidUTF8(string(data), "?"))); err != nil {
		code := http.StatusInternalServerError
		switch {
		case errors.Is(err, ErrKnown):
			code = http.StatusConflict
		case errors.Is(err, ErrFull):
			code = http.StatusInsufficientStorage
		}
		api.Refuse(w, code, err)
		return
	}
	api.Say(w, http.StatusCreated, map[string]string{"item": name})
}

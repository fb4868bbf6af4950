// Package records is a service that stores records in Redis. The names of their fields are part of its configuration, so
// that two versions of the service, with different names, can run at the same time.
//
//	config, err := records.ReadConfig("records.yaml")
//	service := records.New(records.Options{Name: "orders-1", Store: "store:6379", Config: config})
//	err = service.Serve(ctx, listener)
//
// README.md describes its API.
package records

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"

	"github.com/gomodule/redigo/redis"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/internal/readable"
	"github.com/ddsctl/ddsctl/images/node/serving"
)

// Options configures a Service.
type Options struct {
	// Name is part of each response, in the header X-Served-By.
	Name string
	// Store is the address of Redis.
	Store  string
	Config Config
}

// Service is one instance of the service.
type Service struct {
	options  Options
	store    *store
	registry *prometheus.Registry
	requests *prometheus.CounterVec
	failed   prometheus.Counter
}

// New returns a Service.
func New(o Options) *Service {
	s := &Service{options: o, store: newStore(o.Store, storeTimeout), registry: prometheus.NewRegistry(),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "records_requests_total", Help: "Requests for records, by status."}, []string{"code"}),
		failed:   prometheus.NewCounter(prometheus.CounterOpts{Name: "records_failed_total", Help: "Requests for records that got an error."}),
	}
	version := prometheus.NewGauge(prometheus.GaugeOpts{Name: "records_version", Help: "The version of the service."})
	version.Set(float64(o.Config.Version))
	s.registry.MustRegister(s.requests, s.failed, version)
	return s
}

// Serve handles requests on listener until ctx ends, and then returns nil.
func (s *Service) Serve(ctx context.Context, listener net.Listener) error {
	defer func() { _ = s.store.pool.Close() }()
	return serving.HTTP(ctx, listener, s.Handler(), serving.Options{})
}

// Handler returns the service's API.
func (s *Service) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprintln(w, "ready") })
	mux.Handle("GET /metrics", promhttp.HandlerFor(s.registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /names", s.names)
	mux.HandleFunc("POST /rewrite", s.rewrite)
	readable.HandleNamed(mux, "GET /{key...}", s.counted(s.read), func(r *http.Request) bool {
		_, err := s.store.get(r.Context(), r.PathValue("key"))
		return err == nil
	})
	mux.HandleFunc("PUT /{key...}", s.counted(s.write))
	return mux
}

// failure is an error with the status of its response.
type failure struct {
	code int
	err  error
}

func (f *failure) Error() string { return f.err.Error() }

// counted returns a handler for requests that return a record.
func (s *Service) counted(handle func(r *http.Request, key string) (record, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		key := r.PathValue("key")
		found, err := handle(r, key)
		code := http.StatusOK
		if failed, ok := errors.AsType[*failure](err); ok {
			code, err = failed.code, fmt.Errorf("%s %w", key, failed.err)
		} else if err != nil {
			code = http.StatusServiceUnavailable
		}
		s.requests.WithLabelValues(strconv.Itoa(code)).Inc()
		if err != nil {
			s.failed.Inc()
		}
		s.respond(w, code, found, err)
	}
}

// respond writes value as JSON, or the error if there is one.
func (s *Service) respond(w http.ResponseWriter, code int, value any, err error) {
	version := strconv.Itoa(s.options.Config.Version)
	w.Header().Set("X-Served-By", s.options.Name)
	w.Header().Set("X-Version", version)
	if err != nil {
		http.Error(w, fmt.Sprintf("%s (version %s): %v", s.options.Name, version, err), code)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value)
}

func (s *Service) read(r *http.Request, key string) (record, error) {
	stored, err := s.store.get(r.Context(), key)
	if errors.Is(err, errNotFound) {
		return nil, &failure{http.StatusNotFound, err}
	}
	if err != nil {
		return nil, err
	}
	found, err := s.options.Config.convert(stored)
	if err != nil {
		return nil, &failure{http.StatusInternalServerError, fmt.Errorf("cannot be read: the stored record %w", err)}
	}
	return found, nil
}

// maxRecord limits the size of a record in bytes.
const maxRecord = 1 << 20

func (s *Service) write(r *http.Request, key string) (record, error) {
	var sent record
	if err := json.NewDecoder(http.MaxBytesReader(nil, r.Body, maxRecord)).Decode(&sent); err != nil {
		return nil, &failure{http.StatusBadRequest, fmt.Errorf("cannot be stored: the request is not a JSON object: %w", err)}
	}
	converted, err := s.options.Config.convert(sent)
	if err != nil {
		return nil, &failure{http.StatusBadRequest, fmt.Errorf("cannot be stored: the request %w", err)}
	}
	return converted, s.store.set(r.Context(), key, converted)
}

// names responds with the number of stored records that have each name.
func (s *Service) names(w http.ResponseWriter, r *http.Request) {
	counts := map[string]int{}
	err := s.store.each(r.Context(), func(_ redis.Conn, batch map[string][]byte) error {
		for _, text := range batch {
			stored, _ := parse(text) // text of another format has no names
			for name := range stored {
				counts[name]++
			}
		}
		return nil
	})
	s.respond(w, http.StatusServiceUnavailable, counts, err)
}

// rewrite stores all records again, in the format of this version.
func (s *Service) rewrite(w http.ResponseWriter, r *http.Request) {
	var result struct {
		Rewritten  int `json:"rewritten"`
		Unreadable int `json:"unreadable"`
	}
	err := s.store.each(r.Context(), func(conn redis.Conn, batch map[string][]byte) error {
		rewritten, err := rewrite(conn, batch, s.options.Config.convert)
		result.Rewritten += rewritten
		result.Unreadable += len(batch) - rewritten
		return err
	})
	s.respond(w, http.StatusServiceUnavailable, result, err)
}

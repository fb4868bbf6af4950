// Package counter collects reports from consumers about the records they have read. It stores how often each record was
// read, so that "at least once" and "exactly once" can be measured.
//
//	c := counter.New()
//	err := c.Serve(ctx, listener)
//	result, err := counter.Audit(ctx, counter.AuditOptions{Producer: "http://orders:8080", Counter: "http://counter:8080"})
package counter

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/images/node/kafka"
	"github.com/ddsctl/ddsctl/images/node/kafka/numbers"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

// Entry is a record that a consumer has read.
type Entry struct {
	Source string `json:"source"`
	Number int64  `json:"number"`
	Name   string `json:"name,omitempty"`
	// Item is what was ordered, if the record is an order. Reading an order bills it.
	Item string `json:"item,omitempty"`
	// Sent is when the record was created, according to the producer's clock.
	Sent time.Time `json:"sent"`
}

// Counts are the totals over all sources.
type Counts struct {
	Records  int64 `json:"records"`  // all reads
	Distinct int64 `json:"distinct"` // different records
	Repeated int64 `json:"repeated"` // repeated reads
	// DelaySeconds is the longest time between sending a record and its first read, over the last seconds.
	DelaySeconds float64 `json:"delay_seconds"`
}

// Seen are the records of one source that were read.
type Seen struct {
	Counts
	Numbers []numbers.Range `json:"numbers"`
}

// Limits for requests and for stored data.
const (
	maxBody    = 4 << 20
	maxSources = 10_000
)

// Counter counts reads. It is safe for concurrent use.
type Counter struct {
	// ItemLog gets the orders that are billed twice. It may be nil, and must be set before the first read.
	ItemLog *itemlog.Log

	mu      sync.Mutex
	sources map[string]*source
	total   Counts
	delays  [2]float64 // the longest delay in the current window and in the previous one, in seconds
	window  time.Time  // when the current window started
}

// window is the length of a window. A delay is remembered for one to two windows.
const window = 3 * time.Second

type source struct {
	seen     numbers.Set
	repeated int64
}

// New returns an empty Counter.
func New() *Counter { return &Counter{sources: map[string]*source{}} }

// Add counts reads. If one entry is invalid, none is counted.
func (c *Counter) Add(entries []Entry) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	fresh := map[string]bool{}
	for _, e := range entries {
		if e.Source == "" || e.Number < 1 {
			return fmt.Errorf("%+v: source must not be empty, and number must be at least 1", e)
		}
		if c.sources[e.Source] == nil {
			fresh[e.Source] = true
		}
	}
	if len(c.sources)+len(fresh) > maxSources {
		return fmt.Errorf("more than %d sources", maxSources)
	}
	for _, e := range entries {
		s := c.sources[e.Source]
		if s == nil {
			s = &source{}
			c.sources[e.Source] = s
		}
		c.total.Records++
		if s.seen.Add(e.Number) {
			c.total.Distinct++
			c.delay(e)
		} else {
			s.repeated++
			c.total.Repeated++
			c.noteRepeat(e)
		}
	}
	return nil
}

func (c *Counter) noteRepeat(e Entry) {
	if e.Item != "" {
		c.ItemLog.Note(cmp.Or(e.Name, kafka.ItemName(e.Source, e.Number)), "billed twice", "")
	}
}

// delay records how long a record took to arrive.
func (c *Counter) delay(e Entry) {
	if e.Sent.IsZero() {
		return
	}
	c.turn()
	c.delays[0] = max(c.delays[0], time.Since(e.Sent).Seconds())
}

// turn starts a new window if the current one is over.
func (c *Counter) turn() {
	switch over := time.Since(c.window); {
	case over >= 2*window:
		c.delays = [2]float64{}
	case over >= window:
		c.delays = [2]float64{0, c.delays[0]}
	default:
		return
	}
	c.window = time.Now()
}

// Counts returns the current totals.
func (c *Counter) Counts() Counts {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.turn()
	total := c.total
	total.DelaySeconds = max(c.delays[0], c.delays[1])
	return total
}

// Seen returns the records of a source that were read.
func (c *Counter) Seen(name string) Seen {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.sources[name]
	if s == nil {
		return Seen{Numbers: []numbers.Range{}}
	}
	return Seen{Records: s.seen.Len() + s.repeated, Distinct: s.seen.Len(), Repeated: s.repeated,
		Numbers: s.seen.Ranges()}
}

// Handler returns the counter's API.
func (c *Counter) Handler() http.Handler {
	mux := kafka.Pages(c.collect)
	mux.HandleFunc("POST /seen", func(w http.ResponseWriter, r *http.Request) {
		var entries []Entry
		err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxBody)).Decode(&entries)
		if err == nil {
			err = c.Add(entries)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		w.WriteHeader(http.StatusNoContent)
	})
	mux.HandleFunc("GET /seen", func(w http.ResponseWriter, r *http.Request) {
		kafka.Say(w, c.Seen(r.URL.Query().Get("source")))
	})
	mux.HandleFunc("GET /counts", func(w http.ResponseWriter, _ *http.Request) { kafka.Say(w, c.Counts()) })
	return mux
}

// Serve handles requests on listener until ctx ends.
func (c *Counter) Serve(ctx context.Context, listener net.Listener) error {
	return kafka.Serve(ctx, listener, c.Handler(), func(ctx context.Context) error { <-ctx.Done(); return nil })
}

var (
	records  = prometheus.NewDesc("counter_records_total", "Reads, including repeated ones.", nil, nil)
	distinct = prometheus.NewDesc("counter_distinct", "Different records that were read.", nil, nil)
	delay    = prometheus.NewDesc("counter_delay_seconds", "Longest time between sending a record and its first read, over the last seconds.", nil, nil)
	repeated = prometheus.NewDesc("counter_repeated", "Repeated reads.", nil, nil)
)

// collect exports the counts to Prometheus.
func (c *Counter) collect(to chan<- prometheus.Metric) {
	t := c.Counts()
	to <- prometheus.MustNewConstMetric(records, prometheus.CounterValue, float64(t.Records))
	to <- prometheus.MustNewConstMetric(distinct, prometheus.GaugeValue, float64(t.Distinct))
	to <- prometheus.MustNewConstMetric(delay, prometheus.GaugeValue, t.DelaySeconds)
	to <- prometheus.MustNewConstMetric(repeated, prometheus.GaugeValue, float64(t.Repeated))
}

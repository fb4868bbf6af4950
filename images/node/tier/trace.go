package tier

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Tracing configures the service's spans. A span describes what it did for one request.
type Tracing struct {
	// URL is the collector's address. Spans are sent by OTLP over HTTP. Without a URL, no spans are sent.
	URL string `yaml:"url"`
	// Ratio is the fraction of requests that are traced, if this service is the first one to decide. Default: 1.
	// With 0 and no URL, the service only gives its calls the trace ID of their request.
	Ratio *float64 `yaml:"ratio"`
}

func (t Tracing) check() error {
	if t.URL == "" {
		return nil
	}
	if u, err := url.Parse(t.URL); err != nil || u.Scheme != "http" || u.Host == "" {
		return fmt.Errorf("tracing.url: %q is not an address such as http://collector:4318/v1/traces", t.URL)
	}
	if t.Ratio != nil && (*t.Ratio < 0 || *t.Ratio > 1) {
		return errors.New("tracing.ratio must be between 0 and 1")
	}
	return nil
}

// parentHeader is the request header of the W3C's recommendation Trace Context. It contains the trace's ID, the ID of the
// caller's span, and whether the request is traced.
const parentHeader = "Traceparent"

var parentFormat = lazyre.New(`^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$`)

// span is one request in one service. The JSON is OTLP's.
type span struct {
	Trace  string `json:"traceId"`
	ID     string `json:"spanId"`
	Parent string `json:"parentSpanId,omitempty"`
	Name   string `json:"name"`
	Kind   int    `json:"kind"`
	Start  string `json:"startTimeUnixNano"`
	End    string `json:"endTimeUnixNano"`
	Status struct {
		Code    int    `json:"code"`
		Message string `json:"message,omitempty"`
	} `json:"status"`

	begin  time.Time
	traced bool
}

const (
	kindServer  = 2
	statusOK    = 1
	statusError = 2
)

// header returns the value of parentHeader for a call that this request needs.
func (s *span) header() string {
	const version = "00"
	sampled := "00"
	if s.traced {
		sampled = "01"
	}
	return version + "-" + s.Trace + "-" + s.ID + "-" + sampled
}

// parseParent returns the caller's span from a value of parentHeader, and reports whether that is valid.
func parseParent(header string) (caller span, ok bool) {
	const sampledFlag = 1

	fields := parentFormat.FindStringSubmatch(header)
	if fields == nil {
		return span{}, false
	}
	flags, _ := strconv.ParseUint(fields[3], 16, 8) // it has two hexadecimal digits
	return span{Trace: fields[1], ID: fields[2], traced: flags&sampledFlag != 0}, true
}

// spanKey is the key of a request's span in its context.
type spanKey struct{}

// tracer creates spans and sends them in batches.
type tracer struct {
	Tracing
	name   string
	spans  chan *span
	client http.Client
	sent   *prometheus.CounterVec
}

const (
	maxWaitingSpans = 10000 // further ones are dropped
	maxBatch        = 1000
	batchInterval   = 500 * time.Millisecond
	sendTimeout     = 2 * time.Second
)

// newTracer returns nil if there is no tracing.
func newTracer(name string, t Tracing) *tracer {
	if t.URL == "" && (t.Ratio == nil || *t.Ratio != 0) {
		return nil
	}
	return &tracer{Tracing: t, name: name, spans: make(chan *span, maxWaitingSpans), client: http.Client{Timeout: sendTimeout},
		sent: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "tier_spans_total", Help: "Spans, by whether they were sent or dropped."}, []string{"result"})}
}

// start begins the span of a request. The caller has decided whether the request is traced. If it has not, the ratio decides.
func (t *tracer) start(ctx context.Context, r *http.Request) (context.Context, *span) {
	if t == nil {
		return ctx, nil
	}
	s := &span{ID: randomID(8), Name: r.Method + " " + r.URL.Path, Kind: kindServer, begin: time.Now()}
	if caller, ok := parseParent(r.Header.Get(parentHeader)); ok {
		s.Trace, s.Parent = caller.Trace, caller.ID
		s.traced = caller.traced // the first service decides for all
	} else {
		s.Trace = randomID(16)
		s.traced = rand.Float64() < t.samplingRatio()
	}
	return context.WithValue(ctx, spanKey{}, s), s
}

func (t Tracing) samplingRatio() float64 {
	if t.Ratio == nil {
		return 1
	}
	return *t.Ratio
}

// end finishes the span of a request, and puts it into the next batch. It never waits.
func (t *tracer) end(s *span, err error) {
	if t == nil || !s.traced || t.URL == "" {
		return
	}
	s.Start, s.End = strconv.FormatInt(s.begin.UnixNano(), 10), strconv.FormatInt(s.begin.Add(time.Since(s.begin)).UnixNano(), 10)
	s.Status.Code = statusOK
	if err != nil {
		s.Status.Code, s.Status.Message = statusError, err.Error()
	}
	select {
	case t.spans <- s:
	default:
		t.sent.WithLabelValues("dropped").Inc()
	}
}

// run sends the spans until ctx ends, and then those that are left.
func (t *tracer) run(ctx context.Context) {
	tick := time.NewTicker(batchInterval)
	defer tick.Stop()
	var batch []*span
	send := func() {
		if len(batch) == 0 {
			return
		}
		result := "sent"
		if t.send(context.WithoutCancel(ctx), batch) != nil {
			result = "dropped"
		}
		t.sent.WithLabelValues(result).Add(float64(len(batch)))
		batch = nil
	}
	for {
		select {
		case s := <-t.spans:
			if batch = append(batch, s); len(batch) == maxBatch {
				send()
			}
		case <-tick.C:
			send()
		case <-ctx.Done():
			for len(t.spans) > 0 {
				batch = append(batch, <-t.spans)
			}
			send()
			return
		}
	}
}

// send sends a batch in OTLP's JSON format.
func (t *tracer) send(ctx context.Context, batch []*span) error {
	type object = map[string]any
	service := []object{{"key": "service.name", "value": object{"stringValue": t.name}}}
	body, err := json.Marshal(object{"resourceSpans": []object{{"resource": object{"attributes": service}, "scopeSpans": []object{{"spans": batch}}}}})
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, t.URL, bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := t.client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("the collector responded with status %d", response.StatusCode)
	}
	return nil
}

// randomID returns a random ID of so many bytes.
func randomID(size int) string {
	id := make([]byte, size)
	for i := range id {
		id[i] = byte(rand.Uint32())
	}
	return hex.EncodeToString(id)
}

// Package ledger is a service that records the requests it receives and counts duplicates. In labs it acts as an API,
// an SMS gateway or a mailing list, and "exactly once" can be measured with it. It can respond slowly, reject requests,
// and drop responses.
//
//	l := ledger.New(ledger.Options{Same: "event", Lose: 0.3})
//	err := l.Serve(ctx, listener)
//
// README.md describes its API.
package ledger

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/internal/readable"
)

const (
	remembered = 10_000  // stored records
	keys       = 200_000 // stored idempotency keys and identities
	maxBody    = 64 << 10
)

// Behaviour makes a ledger slow or unreliable. With the zero value, it responds immediately and never fails.
type Behaviour struct {
	// Latency is the duration of a request.
	Latency time.Duration
	// Errors is the fraction of requests, from 0 to 1, that get 503 and are not recorded.
	Errors float64
	// Lose is the fraction of requests, from 0 to 1, that are recorded but get no response: the connection is closed.
	Lose float64
}

// Options configures a Ledger. The zero value records everything.
type Options struct {
	Behaviour
	// Require are the required fields of a record. If one is missing, the response is 422.
	Require []string
	// Same is the field that identifies the subject of a record. Further records with the same value are duplicates. If
	// it is empty, duplicates are not counted.
	Same string
	// Order is a numeric field that increases with each record about the same subject. A record that is older than an
	// earlier one is counted: its sender has gone back. If Order is empty, such records are not counted.
	Order string
	// Idempotent responds to a request with a known Idempotency-Key as it did to the first one, and records nothing.
	Idempotent bool
	// Notify is the address to which each new record is sent, in order and once, whatever the response is. If it is
	// empty, records are not sent.
	Notify string
	// Seed is the seed for random choices.
	Seed uint64
}

// Record is a stored record.
type Record struct {
	Number     int            `json:"number"`
	Collection string         `json:"collection"`
	Time       time.Time      `json:"time"`
	Data       map[string]any `json:"data"`
}

// Counts are the statistics over all requests.
type Counts struct {
	Records    int `json:"records"`
	Distinct   int `json:"distinct"`   // records with different values of the field Same; all records if Same is empty
	Duplicates int `json:"duplicates"` // the other records
	Replayed   int `json:"replayed"`   // repeated requests with a known Idempotency-Key
	Refused    int `json:"refused"`    // responses with 422
	Failed     int `json:"failed"`     // responses with 503
	Lost       int `json:"lost"`       // requests that were recorded but got no response
	Back       int `json:"back"`       // records older than an earlier one about the same subject
	// Unexplained is the number of requests about a known subject, minus the lost responses. It is 0 if clients
	// repeated exactly those requests whose response was lost.
	Unexplained int `json:"unexplained"`
	// DuplicatesShare is the percentage of records that are duplicates.
	DuplicatesShare float64 `json:"duplicates_percent"`
}

// Ledger is a service that records requests.
type Ledger struct {
	options  Options
	registry *prometheus.Registry
	notices  chan Record

	mu        sync.Mutex
	behaviour Behaviour
	draw      *rand.Rand
	records   []Record
	counts    Counts
	same      memory[string, float64] // with the highest value of Order
	answered  memory[string, int]
}

// New returns an empty Ledger.
func New(o Options) *Ledger {
	l := &Ledger{options: o, behaviour: o.Behaviour, draw: rand.New(rand.NewPCG(o.Seed, 1)), registry: prometheus.NewRegistry(), notices: make(chan Record, 1000)}
	count := func(name, help string, value func(Counts) int) {
		l.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help}, func() float64 { return float64(value(l.Counts())) }))
	}
	count("ledger_records", "Records stored.", func(c Counts) int { return c.Records })
	count("ledger_distinct", "Records about different subjects.", func(c Counts) int { return c.Distinct })
	count("ledger_duplicates", "Records about a subject that already had one.", func(c Counts) int { return c.Duplicates })
	count("ledger_replayed", "Repeated requests with a known idempotency key.", func(c Counts) int { return c.Replayed })
	count("ledger_refused", "Requests rejected because a field was missing.", func(c Counts) int { return c.Refused })
	count("ledger_failed", "Requests that failed.", func(c Counts) int { return c.Failed })
	count("ledger_lost", "Requests that were recorded but got no response.", func(c Counts) int { return c.Lost })
	count("ledger_back", "Records older than an earlier one about the same subject.", func(c Counts) int { return c.Back })
	count("ledger_unexplained", "Requests about a known subject, minus the lost responses.", func(c Counts) int { return c.Unexplained })

	// The dashboard turns counters into rates, which show whether the damage has stopped.
	counter := func(name, help string, value func(Counts) int) {
		read := func() float64 { return float64(value(l.Counts())) }
		l.registry.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{Name: name, Help: help}, read))
	}
	counter("ledger_duplicate_records_total", "Duplicate records.", func(c Counts) int { return c.Duplicates })
	counter("ledger_stale_records_total", "Records that arrived out of order.", func(c Counts) int { return c.Back })

	return l
}

// Counts returns the statistics over all requests.
func (l *Ledger) Counts() Counts {
	l.mu.Lock()
	defer l.mu.Unlock()
	c := l.counts
	if c.Records > 0 {
		c.DuplicatesShare = 100 * float64(c.Duplicates) / float64(c.Records)
	}
	c.Unexplained = c.Duplicates + c.Replayed - c.Lost
	return c
}

// Behave changes the ledger's behaviour.
func (l *Ledger) Behave(b Behaviour) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.behaviour = b
}

// Forget resets everything except the behaviour.
func (l *Ledger) Forget() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.records, l.counts, l.same, l.answered = nil, Counts{}, memory[string, float64]{}, memory[string, int]{}
}

// fate chooses at random what happens to a request.
func (l *Ledger) fate() (latency time.Duration, fails, lost bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	fails, lost = l.draw.Float64() < l.behaviour.Errors, l.draw.Float64() < l.behaviour.Lose
	if fails {
		l.counts.Failed++
	}
	return l.behaviour.Latency, fails, lost && !fails
}

// write stores a record, unless its idempotency key is known; fresh reports which.
func (l *Ledger) write(collection, key string, data map[string]any) (number int, fresh bool) {
	l.mu.Lock()
	defer l.mu.Unlock()

	// A known idempotency key gets the earlier result, and stores nothing.
	key = collection + "\x00" + key
	if number, known := l.answered.get(key); known {
		l.counts.Replayed++
		return number, false
	}

	l.counts.Records++
	r := Record{l.counts.Records, collection, time.Now(), data}
	l.records = append(l.records, r)
	if len(l.records) > remembered {
		l.records = slices.Delete(l.records, 0, len(l.records)-remembered)
	}
	if key != collection+"\x00" {
		l.answered.put(key, r.Number)
	}

	value, there := data[l.options.Same]
	about := collection + "\x00" + fmt.Sprint(value)
	order, _ := data[l.options.Order].(float64)
	newest, known := l.same.get(about)
	switch {
	case !there || !known:
		l.counts.Distinct++
	default:
		l.counts.Duplicates++
		if order < newest {
			l.counts.Back++
		}
	}
	if there && (!known || order > newest) {
		l.same.put(about, order)
	}
	if l.options.Notify != "" {
		select {
		case l.notices <- r:
		default: // the receiver is too slow and misses one
		}
	}
	return r.Number, true
}

// find returns the last records of a collection whose fields have the given values.
func (l *Ledger) find(collection string, fields map[string]string, limit int) []Record {
	l.mu.Lock()
	defer l.mu.Unlock()
	found := []Record{}
	for _, r := range slices.Backward(l.records) {
		fits := r.Collection == collection
		for name, value := range fields {
			fits = fits && fmt.Sprint(r.Data[name]) == value
		}
		if fits {
			if found = append(found, r); len(found) == limit {
				break
			}
		}
	}
	slices.Reverse(found)
	return found
}

// Handler returns the ledger's API.
func (l *Ledger) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprintln(w, "ok") })
	mux.Handle("GET /metrics", promhttp.HandlerFor(l.registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /counts", func(w http.ResponseWriter, _ *http.Request) { say(w, http.StatusOK, l.Counts()) })
	mux.HandleFunc("POST /behave", l.serveBehave)
	mux.HandleFunc("POST /forget", func(w http.ResponseWriter, _ *http.Request) { l.Forget(); say(w, http.StatusOK, l.Counts()) })
	mux.HandleFunc("POST /{collection}", l.servePost)
	readable.HandleNamed(mux, "GET /{collection}", l.serveGet, func(r *http.Request) bool {
		return len(l.find(r.PathValue("collection"), nil, 1)) > 0
	})
	return mux
}

func say(w http.ResponseWriter, code int, value any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	out := json.NewEncoder(w)
	out.SetEscapeHTML(false)
	_ = out.Encode(value)
}

type problem struct {
	Error   string   `json:"error"`
	Missing []string `json:"missing,omitempty"`
}

func (l *Ledger) servePost(w http.ResponseWriter, r *http.Request) {
	text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		say(w, http.StatusRequestEntityTooLarge, problem{Error: err.Error()})
		return
	}
	var data map[string]any
	if err := json.Unmarshal(text, &data); err != nil || data == nil {
		say(w, http.StatusBadRequest, problem{Error: "the body is not a JSON object"})
		return
	}
	latency, fails, lost := l.fate()
	time.Sleep(latency) // even if the client has disconnected, because a record is stored regardless
	if fails {
		say(w, http.StatusServiceUnavailable, problem{Error: "temporarily unavailable"})
		return
	}
	var missing []string
	for _, name := range l.options.Require {
		if data[name] == nil {
			missing = append(missing, name)
		}
	}
	if missing != nil {
		l.mu.Lock()
		l.counts.Refused++
		l.mu.Unlock()
		say(w, http.StatusUnprocessableEntity, problem{Error: "fields are missing", Missing: missing})
		return
	}
	key := ""
	if l.options.Idempotent {
		key = r.Header.Get("Idempotency-Key")
	}
	number, fresh := l.write(r.PathValue("collection"), key, data)
	if lost {
		l.mu.Lock()
		l.counts.Lost++
		l.mu.Unlock()
		panic(http.ErrAbortHandler) // closes the connection
	}
	code := http.StatusCreated
	if !fresh {
		w.Header().Set("Idempotent-Replayed", "true")
		code = http.StatusOK
	}
	say(w, code, map[string]int{"number": number})
}

func (l *Ledger) serveGet(w http.ResponseWriter, r *http.Request) {
	fields, limit := map[string]string{}, 20
	for name, values := range r.URL.Query() {
		if name != "limit" {
			fields[name] = values[0]
			continue
		}
		n, err := strconv.Atoi(values[0])
		if err != nil || n < 1 {
			say(w, http.StatusBadRequest, problem{Error: "limit must be a number, at least 1"})
			return
		}
		limit = n
	}
	say(w, http.StatusOK, l.find(r.PathValue("collection"), fields, limit))
}

// serveBehave changes the settings that are given as parameters, and keeps the others.
func (l *Ledger) serveBehave(w http.ResponseWriter, r *http.Request) {
	l.mu.Lock()
	b := l.behaviour
	l.mu.Unlock()
	for name, values := range r.URL.Query() {
		var err error
		switch name {
		case "latency":
			b.Latency, err = time.ParseDuration(values[0])
			if err == nil && (b.Latency < 0 || b.Latency > time.Minute) {
				err = errors.New("from 0s to 1m")
			}
		case "errors":
			b.Errors, err = share(values[0])
		case "lose":
			b.Lose, err = share(values[0])
		default:
			err = errors.New("the parameters are latency, errors and lose")
		}
		if err != nil {
			say(w, http.StatusBadRequest, problem{Error: fmt.Sprintf("%s: %v", name, err)})
			return
		}
	}
	l.Behave(b)
	say(w, http.StatusOK, map[string]any{"latency": b.Latency.String(), "errors": b.Errors, "lose": b.Lose})
}

func share(text string) (float64, error) {
	part, err := strconv.ParseFloat(text, 64)
	if err == nil && !(part >= 0 && part <= 1) {
		err = errors.New("from 0 to 1")
	}
	return part, err
}

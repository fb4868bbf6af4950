package traffic

import (
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// KindWaited is the kind of a request that was due but found no free connection before the timeout. It was never sent.
const KindWaited = "no_connection"

// tally counts the results of requests.
type tally struct {
	sent       uint64
	succeeded  uint64
	failed     uint64
	canceled   uint64 // sent or waiting when the run was stopped
	resent     uint64 // sent a second time
	prompt     prompt
	hits       uint64
	misses     uint64
	latency    *hdrhistogram.Histogram // nanoseconds since the request was due
	service    *hdrhistogram.Histogram // nanoseconds since the request was sent
	delay      *hdrhistogram.Histogram // nanoseconds from being due to being sent; nil in a closed loop
	lateness   *hdrhistogram.Histogram // nanoseconds from being due to being dispatched; nil for workers
	errors     map[string]*failures
	targets    []*split          // by target; empty if there is only one
	operations []*split          // by operation of the mix
	statuses   []uint64          // by HTTP status; nil for other protocols
	answerers  map[string]*split // by answering server; nil if the workload does not ask for it
	shape      shape
}

// prompt sums up the service times of the requests that hardly waited for a connection. They show how fast the server
// responds when the client does not hold requests back.
type prompt struct {
	count uint64
	took  time.Duration
}

// add counts a request that was sent.
func (p *prompt) add(delay, service time.Duration) {
	if delay <= max(time.Millisecond, service/10) {
		p.count++
		p.took += service
	}
}

func (p *prompt) merge(from prompt) { p.count, p.took = p.count+from.count, p.took+from.took }

// mean returns the mean service time, or 0 if it is unknown.
func (p *prompt) mean() time.Duration { return p.took / time.Duration(max(p.count, 1)) }

// failures counts errors of one kind.
type failures struct {
	count   uint64
	example string
}

// split holds the results of one target or answering server.
type split struct {
	count   uint64
	failed  uint64
	latency *hdrhistogram.Histogram
}

// shape describes what a tally has to hold.
type shape struct {
	highest   int64 // nanoseconds; longer times are counted as this
	delays    bool
	lateness  bool
	targets   int
	answerers bool
	statuses  bool
}

func shapeOf(spec workload.Spec) shape {
	return shape{
		// A request may wait for the timeout, and then take the timeout and a little more.
		highest: int64(3*spec.Timeout.Std() + time.Second), delays: spec.Loop == workload.LoopOpen, targets: len(spec.Target), answerers: spec.AnsweredBy != "",
		statuses: overHTTP(spec),
	}
}

func overHTTP(spec workload.Spec) bool {
	target, err := workload.ParseTarget(spec.Target[0])
	return err == nil && (target.Protocol == workload.HTTP || target.Protocol == workload.HTTP2)
}

// Histograms are accurate to 512 ns or 0.1 %, whichever is larger. Those of splits are accurate to 1 %.
const (
	lowestLatency = int64(time.Microsecond)
	figures       = 3
	splitFigures  = 2
	maxSplits     = 64
	others        = "(others)"
)

func (s shape) histogram(figures int) *hdrhistogram.Histogram {
	return hdrhistogram.New(lowestLatency, s.highest, figures)
}

func (s shape) split() *split { return &split{latency: s.histogram(splitFigures)} }

func newTally(s shape) *tally {
	t := &tally{latency: s.histogram(figures), service: s.histogram(figures), errors: map[string]*failures{}, shape: s}
	if s.delays {
		t.delay = s.histogram(figures)
	}
	if s.lateness {
		t.lateness = s.histogram(figures)
	}
	if s.targets > 1 {
		for range s.targets {
			t.targets = append(t.targets, s.split())
		}
	}
	if s.statuses {
		t.statuses = make([]uint64, 1000)
	}
	if s.answerers {
		t.answerers = map[string]*split{}
	}
	return t
}

// ending describes how one request ended.
type ending struct {
	due, sent, end time.Duration // since the start of the run; sent is negative if the request was never sent
	target         *target
	operation      int // its number as in plan.numbers, or 0 if it is unknown or the only one
	resent         bool
	err            error
	kind           string // kind of err; "" for success
	answer         *protocol.Answer
}

// add counts a request, also in the book.
func (t *tally) add(e *ending, book *due.Book) {
	outcome := due.Outcome{Error: e.kind}
	if e.sent >= 0 {
		t.sent++
		if t.delay != nil {
			t.record(t.delay, e.sent-e.due)
		}
	}
	if e.resent {
		t.resent++
	}
	if status := e.answer.Status; status > 0 && status < len(t.statuses) {
		t.statuses[status]++
		outcome.Status = status
	}
	switch e.answer.Found {
	case protocol.FoundHit:
		t.hits++
	case protocol.FoundMiss:
		t.misses++
	}
	failed := e.kind != ""
	if failed {
		t.failed++
		t.fail(e.kind, 1, e.err)
	} else {
		t.succeeded++
	}
	timed := !failed || e.kind == protocol.KindTimeout || e.kind == KindWaited
	if timed {
		t.record(t.latency, e.end-e.due)
		book.Time(e.due, e.end-e.due)
		if e.sent >= 0 {
			t.record(t.service, e.end-e.sent)
			t.prompt.add(e.sent-e.due, e.end-e.sent)
		}
	} else {
		book.TimeError(e.due, e.end-e.due)
	}
	if len(t.targets) > 0 {
		t.targets[e.target.index].add(t, e, failed, timed)
		if t.answerers == nil {
			outcome.By = e.target.name
		}
	}
	if e.operation > 0 {
		t.operation(e.operation).add(t, e, failed, timed)
	}
	if t.answerers != nil && e.answer.By != "" {
		t.answerer(e.answer.By).add(t, e, failed, timed)
		if outcome.By = e.answer.By; t.answerers[outcome.By] == nil {
			outcome.By = others
		}
	}
	book.End(e.due, outcome)
}

func (s *split) add(t *tally, e *ending, failed, timed bool) {
	s.count++
	if failed {
		s.failed++
	}
	if timed {
		t.record(s.latency, e.end-e.due)
	}
}

func (t *tally) record(h *hdrhistogram.Histogram, d time.Duration) {
	_ = h.RecordValue(min(max(int64(d), 0), t.shape.highest)) // in range, so it cannot fail
}

func (t *tally) fail(kind string, count uint64, example error) {
	f := t.errors[kind]
	if f == nil {
		f = &failures{}
		t.errors[kind] = f
	}
	if f.count == 0 && example != nil {
		f.example = protocol.Text(example)
	}
	f.count += count
}

// operation returns the split of an operation. Those with high numbers share one.
func (t *tally) operation(number int) *split {
	number = min(number, maxSplits)
	for len(t.operations) <= number {
		t.operations = append(t.operations, nil)
	}
	if t.operations[number] == nil {
		t.operations[number] = t.shape.split()
	}
	return t.operations[number]
}

func (t *tally) answerer(name string) *split {
	s := t.answerers[name]
	if s == nil {
		if len(t.answerers) >= maxSplits {
			name = others
			if s = t.answerers[name]; s != nil {
				return s
			}
		}
		s = t.shape.split()
		t.answerers[name] = s
	}
	return s
}

// merge adds another tally of the same shape.
func (t *tally) merge(from *tally) {
	t.sent += from.sent
	t.succeeded += from.succeeded
	t.failed += from.failed
	t.canceled += from.canceled
	t.resent += from.resent
	t.prompt.merge(from.prompt)
	for i, count := range from.statuses {
		t.statuses[i] += count
	}
	for i, s := range from.operations {
		if s != nil && s.count > 0 {
			t.operation(i).merge(s)
		}
	}
	t.hits += from.hits
	t.misses += from.misses
	mergeHistogram(t.latency, from.latency)
	mergeHistogram(t.service, from.service)
	mergeHistogram(t.delay, from.delay)
	mergeHistogram(t.lateness, from.lateness)
	for kind, f := range from.errors {
		if f.count == 0 {
			continue
		}
		t.fail(kind, f.count, nil)
		if mine := t.errors[kind]; mine.example == "" {
			mine.example = f.example
		}
	}
	for i, s := range from.targets {
		t.targets[i].merge(s)
	}
	for name, s := range from.answerers {
		if s.count > 0 {
			t.answerer(name).merge(s)
		}
	}
}

func (s *split) merge(from *split) {
	s.count += from.count
	s.failed += from.failed
	mergeHistogram(s.latency, from.latency)
}

func mergeHistogram(to, from *hdrhistogram.Histogram) {
	if from != nil && from.TotalCount() > 0 {
		to.Merge(from)
	}
}

// reset empties the tally and keeps its memory.
func (t *tally) reset() {
	t.sent, t.succeeded, t.failed, t.canceled, t.hits, t.misses = 0, 0, 0, 0, 0, 0
	t.resent, t.prompt = 0, prompt{}
	clear(t.statuses)
	for _, s := range t.operations {
		if s != nil {
			s.reset()
		}
	}
	for _, h := range []*hdrhistogram.Histogram{t.latency, t.service, t.delay, t.lateness} {
		resetHistogram(h)
	}
	for _, f := range t.errors {
		*f = failures{}
	}
	for _, s := range t.targets {
		s.reset()
	}
	for _, s := range t.answerers {
		s.reset()
	}
}

func (s *split) reset() {
	s.count, s.failed = 0, 0
	resetHistogram(s.latency)
}

func resetHistogram(h *hdrhistogram.Histogram) {
	if h != nil && h.TotalCount() > 0 {
		h.Reset()
	}
}

// recorder records the results of some of the workers. There are only a few recorders, because each holds histograms,
// but more than one, so that workers on different processors seldom wait for each other.
type recorder struct {
	mu   sync.Mutex
	now  *tally
	next *tally // empty
	book due.Book
	_    [64]byte
}

func newRecorder(s shape) *recorder { return &recorder{now: newTally(s), next: newTally(s)} }

func (r *recorder) add(e *ending) {
	r.mu.Lock()
	r.now.add(e, &r.book)
	r.mu.Unlock()
}

// begin records a request that has become due, and how late the dispatcher has noticed that.
func (r *recorder) begin(at, now time.Duration) {
	r.mu.Lock()
	r.book.Begin(at)
	if r.now.lateness != nil {
		r.now.record(r.now.lateness, now-at)
	}
	r.mu.Unlock()
}

func (r *recorder) drop(at time.Duration) {
	r.mu.Lock()
	r.book.End(at, due.Outcome{Error: due.Dropped})
	r.mu.Unlock()
}

func (r *recorder) cancel(at time.Duration) {
	r.mu.Lock()
	r.now.canceled++
	r.book.End(at, due.Outcome{Error: due.Abandoned})
	r.mu.Unlock()
}

// take moves everything recorded since the last call into t and book. Only one goroutine may call it.
func (r *recorder) take(t *tally, book *due.Book) {
	r.mu.Lock()
	book.Move(&r.book)
	full := r.now
	r.now, r.next = r.next, full
	r.mu.Unlock()
	t.merge(full)
	full.reset() // r.next, which only this goroutine uses
}

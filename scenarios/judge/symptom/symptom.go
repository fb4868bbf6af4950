package symptom

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
)

// Symptom is trouble on a link.
type Symptom struct {
	From, To string
	Kind     Kind
	// Status is the error that To answers with. It is "" unless requests fail with a response.
	Status string
	// Seconds is how long requests wait or take.
	Seconds float64

	share    float64 // of the requests that fail
	lost     bool    // most of those get no response
	rejected bool    // the server turns them away on purpose
	// delay is the time in seconds that requests lose, and 0 if they fail at once.
	delay     float64
	operation string // "" for the whole link
	// The parts of a sentence. Only one about failed requests begins with a percentage.
	percentage, what, why string
	beginsWithName        bool // of a node or an operation, which keeps its case
}

// String describes the symptom and its reason in a sentence, without the full stop.
func (s Symptom) String() string { return s.percentage + s.what + s.why }

// Limits for symptoms.
const (
	minErrors   = 0.05 // fraction of the requests, beyond the usual one
	minFailures = 3
	minWaiting  = 3   // requests, beyond the usual ones
	minWait     = 1.5 // seconds
	minTimed    = 5   // requests for a typical latency
	minTail     = 50  // requests for a 90th percentile
	slowerBy    = 4   // times the usual latency, or that of the peers
	minDelay    = 0.04
	// minTailDelay is a little less than the time after which TCP sends a lost packet again.
	minTailDelay = 0.18
	minPeers     = 2 // for comparing latencies and rates, without the node itself
)

// findSymptoms finds those for which a link's past or its peers are the reason.
func (l *lab) findSymptoms() {
	peers := l.peerFigures()
	for _, c := range l.links {
		c.symptom = cmp.Or(c.stillFails(), l.changed(c), l.differs(c, peers))
	}
}

// ease returns the factor for limits. They are lower for a node that has a mark, so that it does not flicker.
func (c *link) ease() float64 {
	if c.to.trouble.shown.Kind != "" {
		return 0.5
	}
	return 1
}

// changed returns how a link has become worse than its own past.
func (l *lab) changed(c *link) Symptom {
	if !c.whole.known() {
		return Symptom{}
	}
	if !c.opaque() && c.silence >= minWait && c.Waiting-c.open >= minWaiting && c.overdue() > 0 {
		return c.waiting().because(", although it has answered before")
	}
	return cmp.Or(c.failsMore(), l.slowerThanBefore(c))
}

// failsMore returns the symptom of a link on which an operation fails more often than it did. What the link has not
// carried before has not failed before.
func (c *link) failsMore() Symptom {
	for _, o := range c.operations {
		was := *cmp.Or(c.past.operations[o.Name], &usual{})
		if !was.known() {
			was.requests = c.whole.requests
		}
		if c.failsBeyond(o, was.errors, was.requests) {
			return c.failing(o).because(", instead of " + numfmt.Percent(was.errors) + " before")
		}
	}
	return Symptom{}
}

// failsBeyond reports whether an operation fails clearly more often than a share of some other requests.
func (c *link) failsBeyond(o operation, share, requests float64) bool {
	count := c.count(o.Rate)
	if o.ErrorRate < share+minErrors*c.ease() || o.ErrorRate*count < minFailures*c.ease() {
		return false
	}
	return clearlyMore(o.ErrorRate, count, share, requests)
}

// enoughRequests limits the counts in a statistical test. More only make it slow.
const enoughRequests = 1000

// clearlyMore reports whether a share of some requests exceeds another by more than chance explains.
func clearlyMore(share, requests, other, otherRequests float64) bool {
	return share > other &&
		impact.FailuresDiffer(share, min(requests, enoughRequests), other, min(otherRequests, enoughRequests))
}

func (l *lab) slowerThanBefore(c *link) Symptom {
	if c.opaque() && c.Rate < c.whole.rate/2 { // what is left may be other operations
		return Symptom{}
	}
	slowest := c.whole.latency // a change in the mix of operations explains a percentile up to this
	for _, o := range c.operations {
		was := c.past.operations[o.Name]
		if !was.known() {
			slowest = max(slowest, o.Typical)
			continue
		}
		if l.slower(c, o, was.latency) {
			return c.slow(o, was.latency).because(", instead of " + numfmt.Seconds(was.latency) + " before")
		}
		slowest = max(slowest, was.latency)
	}
	tail := c.Latency.P90
	if c.count(c.work()) < minTail || !l.exceeds(c, hostload.TailLatency, tail, slowest) {
		return Symptom{}
	}
	return c.slowTail(tail - slowest).because(", instead of " + numfmt.Seconds(c.whole.latency) + " before")
}

// slower reports whether an operation takes clearly longer than some seconds.
func (l *lab) slower(c *link, o operation, than float64) bool {
	return !o.check && c.count(o.Rate) >= minTimed && l.exceeds(c, hostload.Latency, o.Typical, than)
}

func (l *lab) exceeds(c *link, q hostload.Quantity, seconds, than float64) bool {
	least := minDelay
	if q == hostload.TailLatency {
		least = minTailDelay
	}
	least = max(least*c.ease(), l.noiseOn(c, q))
	return than > 0 && seconds >= than*slowerBy*c.ease() && seconds-than >= least
}

// noiseOn returns the delay on a link that waiting for a processor explains. If its target calls others, a request
// waits there again.
func (l *lab) noiseOn(c *link, q hostload.Quantity) float64 {
	switch {
	case c.faulty:
		return 0
	case slices.ContainsFunc(c.to.out, func(next *link) bool { return next.work() > 0 }):
		return 2 * l.waits.Delay(q)
	}
	return l.waits.Delay(q)
}

// overdue returns for how many seconds requests have waited that do not usually wait, or 0 if that is not long.
func (c *link) overdue() float64 {
	wait := c.LongestWait
	if c.open > 0 { // the oldest one may be one of the usual ones
		wait = min(wait, c.backlog)
	}
	if c.Waiting <= c.open || wait < max(minWait, slowerBy*c.whole.knownLatency()) || c.opaque() && !c.whole.known() {
		return 0
	}
	return wait
}

func (s Symptom) because(why string) Symptom {
	s.why = why
	return s
}

func (c *link) newSymptom(kind Kind, format string, args ...any) Symptom {
	return Symptom{From: c.from.Name, To: c.to.Name, Kind: kind, what: fmt.Sprintf(format, args...)}
}

// newFailure returns the symptom that a fraction of an operation's requests fail.
func (c *link) newFailure(share float64, o operation) Symptom {
	s := c.newSymptom(Fails, " of the %s fail", c.requests(o))
	s.percentage = numfmt.Percent(share)
	return s
}

// requests names the requests of an operation on a link.
func (c *link) requests(o operation) string {
	what := "requests"
	switch {
	case o.Name == "connect":
		what = "connections"
	case c.namesOperation(o):
		what = o.Name + " requests"
	}
	return fmt.Sprintf("%s from %s to %s", what, c.from.Name, c.to.Name)
}

// namesOperation reports whether an operation's requests are called by its name.
func (c *link) namesOperation(o operation) bool {
	return o.Name != "" && o.Name != "connect" && !c.opaque()
}

func (c *link) waiting() Symptom {
	wait := c.overdue()
	s := c.newSymptom(NoAnswer, "%s has waited for %s for %s", c.from.Name, c.to.Name, numfmt.Seconds(wait))
	s.beginsWithName = true
	s.Seconds = wait
	s.delay = wait
	return s
}

func (c *link) failing(o operation) Symptom {
	s := c.newFailure(o.ErrorRate, o)
	failed, _ := c.failures()
	s.share = o.ErrorRate
	if !o.check && c.work() > 0 {
		s.share = failed / c.work()
	}
	s.operation = o.Name
	s.lost = c.Unanswered >= max(failed, o.Rate*o.ErrorRate)/2
	if s.lost || c.Unanswered >= minErrors*c.work() {
		s.delay = max(c.Latency.P99, c.overdue())
	}
	switch {
	case s.lost:
		s.what += " without a response"
	case c.onlyRejects():
		s.rejected = true
		s.Status = tooManyRequests
	default:
		s.Status = c.newStatus()
		s.rejected = slices.Contains(redirects, s.Status)
	}
	if s.Status != "" {
		s.what += " with status " + s.Status
	}
	return s
}

// tooManyRequests is the status with which a healthy server tells a caller to slow down.
const tooManyRequests = "429"

// redirects are the statuses with which a healthy Kafka broker sends a caller to another one. They follow long after a
// fault, when the healed broker gets its partitions back.
var redirects = []string{"NOT_LEADER_FOR_PARTITION", "FENCED_LEADER_EPOCH", "NOT_COORDINATOR"}

// onlyRejected reports whether requests are rejected, and those that fail otherwise are too few for a mark.
func onlyRejected(rejected, others, all float64) bool { return others < min(rejected, minErrors*all) }

func (c *link) onlyRejects() bool {
	others := c.Unanswered
	for status, rate := range c.Statuses {
		if isError(status) {
			others += rate
		}
	}
	return onlyRejected(c.Statuses[tooManyRequests], others, c.work())
}

func (c *link) slow(o operation, than float64) Symptom {
	s := c.newSymptom(Slow, "%s take %s", c.requests(o), numfmt.Seconds(o.Typical))
	s.beginsWithName = c.namesOperation(o)
	s.Seconds = o.Typical
	s.delay = o.Typical - than
	s.operation = o.Name
	return s
}

func (c *link) slowTail(delay float64) Symptom {
	tail := c.Latency.P90
	s := c.newSymptom(Slow, "a tenth of the %s take more than %s", c.requests(operation{}), numfmt.Seconds(tail))
	s.Seconds = tail
	s.delay = delay
	return s
}

// failures returns the rate of the failed requests that are not checks, and the operation that has the most.
func (c *link) failures() (rate float64, worst operation) {
	return c.failuresOf(func(operation) bool { return true })
}

// newFailures is like failures, but leaves out the operations that fail as often as they always have.
func (c *link) newFailures() (rate float64, worst operation) {
	return c.failuresOf(func(o operation) bool {
		was := c.past.operations[o.Name]
		return !was.known() || o.ErrorRate >= was.errors+minErrors
	})
}

func (c *link) failuresOf(counts func(operation) bool) (rate float64, worst operation) {
	for _, o := range c.operations {
		if o.check || !counts(o) {
			continue
		}
		rate += o.Rate * o.ErrorRate
		if o.Rate*o.ErrorRate > worst.Rate*worst.ErrorRate {
			worst = o
		}
	}
	return rate, worst
}

// newStatus returns the error that has become more frequent the most.
func (c *link) newStatus() string {
	found, most := "", 0.0
	for _, status := range slices.Sorted(maps.Keys(c.Statuses)) {
		if more := c.Statuses[status] - c.statuses[status]; more > most && isError(status) {
			found = status
			most = more
		}
	}
	return found
}

// isError reports whether a status is that of a response, and can be that of an unintended failure.
func isError(status string) bool {
	if code, err := strconv.Atoi(status); err == nil && len(status) == len("200") {
		return code >= http.StatusInternalServerError || code == http.StatusRequestTimeout
	}
	harmless := []string{"ok", "OK", "hit", "miss", "cancelled", "answered", "NOT_FOUND"}
	withoutResponse := []string{telemetry.StatusUnanswered, telemetry.StatusRefused, "unacknowledged", "reset"}
	return !slices.Contains(harmless, status) && !slices.Contains(withoutResponse, status)
}

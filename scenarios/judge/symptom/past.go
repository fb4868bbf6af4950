package symptom

import (
	"cmp"
	"math"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// linkState is what is remembered about a link.
type linkState struct {
	past
	seen     time.Time
	faults   causes
	own      ownTrouble
	failedAt time.Time // when a request last failed
	busyAt   time.Time // when a busy machine could last explain its symptom
	// passedOnAt is when the calls of its target last explained its failures.
	passedOnAt time.Time
	// In seconds: for how long requests have waited without any response, for how long more of them have waited than
	// usual, and for how long the link has had a symptom that harms nobody.
	silence, backlog, harmless float64
	// recentWork is the rate of the requests that are not checks, over the last counted seconds. The rates in a
	// Snapshot cannot be compared, because each link has a period of its own.
	recentWork, counted float64
	// dropped is the number of requests without a response in the last Snapshot that had failures.
	dropped uint64
	// cancels means that the latest requests without a response were cancelled on purpose.
	cancels bool
}

// past is what a link is like while it is healthy.
type past struct {
	whole      usual // its latency is the 90th percentile
	operations map[string]*usual
	statuses   map[string]float64 // rates
	// open is the largest recent number of requests that wait for a long time, such as long polls. It was last seen
	// openAge seconds ago.
	open    int
	openAge float64
}

// usual contains the averages of an operation. They follow an improvement faster than a decline, because the first
// figures may be those of a start or of a fault.
type usual struct {
	requests float64 // how many have been seen
	seconds  float64 // for how long
	rate     float64
	errors   float64
	latency  float64 // 0 if unknown
}

const (
	// A past counts from this number of requests, and of seconds.
	minKnown   = 10
	minWatched = 4
	// The numbers of seconds over which improvements and declines are averaged.
	improveWithin = 5
	declineWithin = 60
	// acceptAfter is the number of seconds after which a change that harms nobody is the new normal.
	acceptAfter = 300
	// harmWithin is the number of seconds within which users notice a request that gets no response.
	harmWithin = 10
	// maxOperations limits the operations that are remembered for a link.
	maxOperations = 64
	// longWait is the age in seconds from which a request is open rather than on its way.
	longWait = 1
)

func (u *usual) known() bool { return u != nil && u.requests >= minKnown && u.seconds >= minWatched }

// knownLatency returns the usual latency, or 0 if the past does not count yet.
func (u *usual) knownLatency() float64 {
	if !u.known() {
		return 0
	}
	return u.latency
}

func (u *usual) learn(rate, errors, latency, seconds float64) {
	added := rate * seconds
	if added <= 0 {
		return
	}
	u.requests += added
	u.seconds += seconds
	weight := func(improves bool) float64 {
		within := float64(declineWithin)
		if improves {
			within = improveWithin
		}
		return min(1, added/min(u.requests, max(minKnown, rate*within)))
	}
	u.rate += weight(false) * (rate - u.rate)
	u.errors += weight(errors < u.errors) * (errors - u.errors)
	switch {
	case latency <= 0:
	case u.latency == 0:
		u.latency = latency
	default:
		u.latency *= math.Pow(latency/u.latency, weight(latency < u.latency))
	}
}

// learn adds the figures of the healthy links to their past.
func (l *lab) learn() {
	for _, c := range l.links {
		switch {
		case c.broken, c.followed && l.harm != "":
			c.harmless = 0
		case c.symptom.Kind == "" && l.mayBeStuck(c):
		case c.symptom.Kind == "":
			c.harmless = 0
			c.learn(l.seconds)
		case c.harmless >= acceptAfter:
			*c.linkState = linkState{seen: c.seen}
		default:
			c.harmless += l.seconds
		}
	}
}

// mayBeStuck reports whether the requests that wait on a silent link cannot be taken for long polls yet.
func (l *lab) mayBeStuck(c *link) bool {
	return c.Waiting > c.open && c.silence > 0 && (c.silence < harmWithin || l.harm != "")
}

func (c *link) learn(seconds float64) {
	if c.past.operations == nil {
		c.past.operations = map[string]*usual{}
		c.statuses = map[string]float64{}
	}
	for _, o := range c.operations {
		if c.past.operations[o.Name] != nil || len(c.past.operations) < maxOperations {
			remembered(c.past.operations, o.Name).learn(o.Rate, o.ErrorRate, o.Typical, seconds)
		}
	}
	if c.Waiting == 0 || c.silence == 0 { // only responses tell what is usual
		c.whole.learn(c.Rate, 0, c.Latency.P90, seconds)
	}
	for status, rate := range c.Statuses {
		if _, known := c.statuses[status]; known || len(c.statuses) < maxOperations {
			c.statuses[status] = rate
		}
	}
	c.learnOpen(seconds)
}

func (c *link) learnOpen(seconds float64) {
	if c.silence > 0 && c.Waiting >= minWaiting && c.Waiting > c.open { // the link may have stalled
		return
	}
	open := 0
	if c.LongestWait >= longWait {
		open = c.Waiting
	}
	c.openAge += seconds
	if open >= c.open || c.openAge > declineWithin {
		c.open = open
		c.openAge = 0
	}
}

// listen follows the requests that wait on a link.
func (c *link) listen(seconds float64) {
	period := max(seconds, c.Latest.Period.Seconds())
	c.silence += period
	if c.Waiting == 0 || answers(c.Latest) > 0 {
		c.silence = 0
	}
	c.backlog += period
	if c.Waiting <= c.open {
		c.backlog = 0
	}
}

// countWork updates recentWork.
func (c *link) countWork(seconds float64) {
	const within = 8 // seconds
	if c.counted == 0 {
		c.recentWork = c.work()
		c.counted = min(c.Period.Seconds(), within)
		return
	}
	rate := float64(c.Latest.Sent) / cmp.Or(c.Latest.Period.Seconds(), seconds)
	checks := 0.0
	for _, o := range c.operations {
		if o.check {
			checks += o.Rate
		}
	}
	if checks > 0 {
		rate *= c.work() / (c.work() + checks)
	}
	c.counted = min(c.counted+seconds, within)
	c.recentWork += min(1, seconds/c.counted) * (rate - c.recentWork)
	if c.Rate == 0 {
		c.recentWork = 0
	}
}

// answers returns the number of responses.
func answers(c telemetry.Counts) float64 { return float64(c.Ended) - float64(c.Unanswered) }

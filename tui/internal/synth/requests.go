package synth

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// steadyPeriod is the longest period of the steady figures.
const steadyPeriod = 10 * time.Second

// period returns the time since the last change, at most steadyPeriod.
func (l *Lab) period() time.Duration {
	return min(time.Duration(l.step-l.changed)*Interval, steadyPeriod)
}

// speech is the protocol of a port, with the usual time for a request in seconds.
type speech struct {
	protocol, operation, ok, failed string
	seconds                         float64
}

func speechOf(port uint16) speech {
	switch port {
	case 6379, 22121:
		return speech{"redis", "GET", "ok", "ERR", 0.0003}
	case 11211:
		return speech{"memcached", "get", "ok", "SERVER_ERROR", 0.0002}
	case 3306:
		return speech{"mysql", "SELECT", "ok", "1205", 0.002}
	case 9092, 9093:
		return speech{"kafka", "Produce", "ok", "NOT_LEADER_OR_FOLLOWER", 0.003}
	}
	return speech{"http", "GET /items/{id}", "200", "502", 0.002}
}

// outcome is what the requests on a link meet with.
type outcome struct {
	failed  float64 // share
	seconds float64
	lost    bool // they get no response
}

// faulted returns the delay of a link in seconds, and whether its requests get lost.
func (l *Lab) faulted(key linkKey) (delay float64, lost bool) {
	for _, f := range l.faults {
		if f.Target == key.from+"->"+key.to || f.Target == key.to {
			d, _ := f.Delays()
			delay, lost = delay+d.Seconds(), lost || fault.TraitsOf(f.Kind).Cuts
		}
	}
	return delay, lost || l.gone[key.to]
}

// onward returns the links that a node uses to answer a request, for each of its Calls. Brokers answer on their own.
func (l *Lab) onward(node string) (groups [][]linkKey) {
	for _, key := range l.from[node] {
		c := l.calls[key]
		if c.Silent || speechOf(c.Port).protocol == "kafka" {
			continue
		}
		if last := len(groups) - 1; last >= 0 && l.calls[groups[last][0]].To == c.To {
			groups[last] = append(groups[last], key)
		} else {
			groups = append(groups, []linkKey{key})
		}
	}
	return groups
}

func (l *Lab) outcome(key linkKey) outcome {
	if o, ok := l.outcomes[key]; ok {
		return o
	}
	l.outcomes[key] = outcome{} // ends a cycle
	delay, lost := l.faulted(key)
	o := outcome{seconds: speechOf(key.port).seconds + delay}
	for _, group := range l.onward(key.to) {
		c, failed, seconds := l.calls[group[0]], 0.0, 0.0
		for _, next := range group {
			below := l.outcome(next)
			failed, seconds = failed+below.failed, max(seconds, below.seconds*tries(c, below))
		}
		if !c.all {
			failed /= float64(len(group))
		}
		o.failed = max(o.failed, math.Pow(min(failed, 1), float64(1+c.retries)))
		o.seconds += seconds
	}
	if timeout := l.calls[key].timeout; lost || timeout > 0 && o.seconds > timeout {
		o = outcome{failed: 1, seconds: timeout, lost: true}
	}
	l.outcomes[key] = o
	return o
}

// tries returns how often a request is sent on average.
func tries(c Call, o outcome) float64 {
	sum := 0.0
	for i := range 1 + c.retries {
		sum += math.Pow(o.failed, float64(i))
	}
	return sum
}

// amplified returns by how much retries multiply the requests on a link.
func (l *Lab) amplified(key linkKey) float64 {
	factor := tries(l.calls[key], l.outcome(key))
	if l.calls[key].retries == 0 {
		return factor
	}
	for _, above := range l.order {
		if above.to == key.from {
			return factor * l.amplified(above)
		}
	}
	return factor
}

// requests returns the figures of a link that is meant to carry the given rate.
func (l *Lab) requests(key linkKey, rate float64, before *telemetry.Requests) *telemetry.Requests {
	if rate == 0 && before == nil {
		return nil
	}
	c, o, speech := l.calls[key], l.outcome(key), speechOf(key.port)
	rate *= l.amplified(key)
	sent := uint64(math.Round(rate * Interval.Seconds()))
	r := &telemetry.Requests{Protocol: speech.protocol, Period: l.period(), Rate: rate, Total: sent,
		Latest: telemetry.Counts{Period: Interval, Sent: sent, Ended: sent, Failed: uint64(float64(sent) * o.failed)}}
	if before != nil {
		r.Total += before.Total
	}
	if c.publishes != "" {
		r.Topics = append(r.Topics, telemetry.Topic{Name: c.publishes, Published: new(rate * (1 - o.failed))})
	}
	if c.subscribes != "" && !l.gone[key.from] {
		speech.operation = "Fetch"
		r.Topics = append(r.Topics, telemetry.Topic{Name: c.subscribes, Received: new(rate * (1 - o.failed)),
			Lag: new(int64(0))})
	}
	if rate == 0 {
		return r
	}
	r.ErrorRate = new(o.failed)
	r.Operations = []telemetry.Operation{{Name: speech.operation, Rate: rate, ErrorRate: o.failed}}
	if o.lost {
		r.Unanswered, r.Opened, r.Resets, r.Latest.Unanswered = rate, rate, rate, sent
		r.Waiting, r.LongestWait = int(rate*o.seconds), o.seconds
		r.Statuses = map[string]float64{telemetry.StatusUnanswered: rate}
		return r
	}
	r.Connections, r.Waiting = 4, int(rate*o.seconds)
	r.Statuses = map[string]float64{speech.ok: rate * (1 - o.failed)}
	if o.failed > 0 {
		r.Statuses[speech.failed] = rate * o.failed
	}
	r.Latency = telemetry.Latency{Count: uint64(rate * r.Period.Seconds()), Mean: o.seconds, Min: o.seconds * 0.9, P50: o.seconds,
		P90: o.seconds * 1.05, P95: o.seconds * 1.07, P99: o.seconds * 1.1, P999: o.seconds * 1.2, Max: o.seconds * 1.3}
	r.Latest.Histogram = []telemetry.Bucket{{UpTo: o.seconds, Count: sent}}
	return r
}

// Tap makes the following Snapshots contain the Exchanges that it selects, or none if it is nil. They are those of
// two requests of each client per Snapshot, with all the requests that these cause.
func (l *Lab) Tap(tap *telemetry.Tap) { l.tap = tap }

func (l *Lab) exchanges() (out []telemetry.Exchange) {
	if l.tap == nil {
		return nil
	}
	for i, w := range l.shape.Workloads {
		for k := range 2 {
			at := l.now.Add(-Interval + time.Duration(k)*Interval/2 + time.Duration(i)*time.Millisecond)
			l.serve(w.Client, at, fmt.Sprintf("%024x%04x%04x", l.step, i, k), &out)
		}
	}
	out = slices.DeleteFunc(out, func(e telemetry.Exchange) bool { return !l.tap.Selects(e) })
	slices.SortStableFunc(out, func(a, b telemetry.Exchange) int { return a.Time.Add(a.Duration).Compare(b.Time.Add(b.Duration)) })
	return out
}

// serve lets a node make its calls for one request, and returns when it is done.
func (l *Lab) serve(node string, at time.Time, trace string, out *[]telemetry.Exchange) (end time.Time, failed bool) {
	for _, group := range l.onward(node) {
		c := l.calls[group[0]]
		if !c.all {
			group = group[l.chance.IntN(len(group)):][:1]
		}
		begin := at
		for _, key := range group {
			done, bad := begin, true
			for try := 0; bad && try <= c.retries; try++ {
				done, bad = l.send(key, done, trace, out)
			}
			failed = failed || bad
			if done.After(at) {
				at = done
			}
		}
	}
	return at, failed
}

func (l *Lab) send(key linkKey, at time.Time, trace string, out *[]telemetry.Exchange) (end time.Time, failed bool) {
	seconds := func(v float64) time.Duration { return time.Duration(v * float64(time.Second)) }
	speech, timeout := speechOf(key.port), seconds(l.calls[key].timeout)
	e := telemetry.Exchange{Time: at, From: key.from, To: key.to, Port: key.port, Protocol: speech.protocol,
		Operation: speech.operation, Status: speech.ok}
	if speech.protocol == "http" {
		e.Trace = trace
	}
	delay, lost := l.faulted(key)
	own := seconds(speech.seconds * (0.8 + 0.4*l.chance.Float64()))
	if !lost {
		end, e.Failed = l.serve(key.to, at.Add(own/2+seconds(delay)), trace, out)
		e.Duration = end.Sub(at) + own/2
	}
	switch {
	case l.gone[key.to]:
		e.Operation, e.Status, e.Failed, e.Trace, e.Duration = "connect", telemetry.StatusRefused, true, "", own/10
	case lost || timeout > 0 && e.Duration > timeout:
		e.Status, e.Failed, e.Duration = telemetry.StatusUnanswered, true, cmp.Or(timeout, Interval/2)
	case e.Failed:
		e.Status = speech.failed
	}
	*out = append(*out, e)
	return at.Add(e.Duration), e.Failed
}

//go:build linux

package nfqueue

import (
	"math/rand/v2"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// The capacity of one directed link. Packets beyond it are dropped, as in a router.
const (
	maxPackets = 10_000
	maxBytes   = 64 << 20
	// maxBacklog is how long a packet may wait before it is sent over a link with a limited rate.
	maxBacklog = 200 * time.Millisecond
	// minBacklog is the number of bytes that may always wait, so that a slow link can send large packets at all.
	minBacklog = 16 << 10
)

// epochs is how long the queue uses one random delay, as a multiple of the jitter. Packets that follow each other
// closely share a delay. If each of them had its own, those with a short delay would have to wait for those with a long
// one to stay in order, and the mean delay would approach the maximum. With a value of ten, the mean grows by at most a
// twentieth of the jitter.
const epochs = 10

// line is the virtual queue of one directed link. It decides when each packet leaves. Times are nanoseconds of the
// queue's clock.
type line struct {
	effect wire.Effect
	draws  []draw // one for each of effect.Delays

	free int64 // when all earlier packets have been sent, on a link with a limited rate
	last int64 // when the last packet that keeps its order leaves

	packets, bytes int // packets that wait
	newest         uint64
	previous       int64 // up to when Busy has been counted
	stat           Stat

	branches []*branch // the selective faults on this link
}

type draw struct {
	until int64
	value time.Duration
}

func (l *line) set(effect wire.Effect) {
	if !l.effect.Equal(effect) {
		l.effect, l.draws = effect, make([]draw, len(effect.Delays))
	}
}

// leave returns when a packet that arrives now will leave, or reports that it is dropped.
func (l *line) leave(now int64, bytes int, random *rand.Rand) (at int64, ok bool) {
	if l.packets >= maxPackets || l.bytes+bytes > maxBytes {
		return 0, false
	}
	at = now
	if l.effect.Rate > 0 {
		backlog := max(0, l.free-now)
		waits := max(int64(maxBacklog), sending(minBacklog, l.effect.Rate))
		if backlog > waits {
			return 0, false
		}
		at = now + backlog + sending(bytes, l.effect.Rate)
		l.free = at
	}
	for i, hold := range l.effect.Delays {
		at += int64(l.delay(i, hold, now, random))
	}
	at = max(at, l.last)
	held := false
	for _, hold := range l.effect.Reorders {
		if random.Float64() < hold.Probability {
			at += int64(sample(hold, random))
			held = true
		}
	}
	if !held {
		l.last = at
	}
	return at, true
}

// sending returns the time in which a link sends a number of bytes at a rate in bits per second.
func sending(bytes int, rate int64) int64 {
	return int64(float64(bytes) * 8 * float64(time.Second) / float64(rate))
}

func (l *line) delay(i int, hold wire.Hold, now int64, random *rand.Rand) time.Duration {
	if hold.Jitter == 0 {
		return hold.Delay
	}
	d := &l.draws[i]
	if now >= d.until {
		d.value, d.until = sample(hold, random), now+epochs*int64(hold.Jitter)
	}
	return d.value
}

// sample returns a random delay.
func sample(hold wire.Hold, random *rand.Rand) time.Duration {
	if hold.Jitter == 0 {
		return hold.Delay
	}
	const most = 3 // standard deviations
	var unit float64
	if hold.Distribution == wire.Uniform {
		unit = 2*random.Float64() - 1
	} else {
		for unit = random.NormFloat64(); unit < -most || unit > most; {
			unit = random.NormFloat64()
		}
	}
	return max(0, hold.Delay+time.Duration(unit*float64(hold.Jitter)))
}

// took updates the counters when a packet starts to wait.
func (l *line) took(bytes int) {
	l.packets++
	l.bytes += bytes
}

// countDeparture updates the counters when a waiting packet leaves.
func (l *line) countDeparture(p *packet, due, now int64) {
	l.packets--
	l.bytes -= int(p.bytes)
	l.stat.Packets++
	l.stat.Bytes += uint64(p.bytes)
	l.stat.Waited += time.Duration(now - p.came)
	if p.number < l.newest {
		l.stat.Overtaken++
	}
	l.newest = max(l.newest, p.number)
	if !p.behind || l.previous == 0 {
		// A busy time begins when its first packet is due. After a stall, several packets leave at once.
		l.previous = due
		return
	}
	l.stat.Busy += time.Duration(now - l.previous)
	l.stat.BusyBytes += uint64(p.bytes)
	l.previous = now
}

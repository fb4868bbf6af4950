package steady

import "math"

// step is the logarithm of the ratio between neighbouring bars: they are 1 % apart.
const step = 0.01

// Histogram counts latencies. The zero value is empty.
type Histogram struct {
	// Seconds is the sum of the latencies.
	Seconds float64

	bars     []bar
	count    float64
	min, max float64
	logs     float64                   // the sum of the logarithms
	slow     [len(slowSeconds)]float64 // the numbers above slowSeconds
}

// slowSeconds are the latencies above which requests are counted, to notice a change that affects only a few of them.
var slowSeconds = [...]float64{0.05, 0.5}

type bar struct {
	index int // the logarithm of the latency, in steps
	count uint64
}

// Add counts n requests that took this many seconds. It works best in ascending order.
func (h *Histogram) Add(seconds float64, n uint64) {
	if n == 0 {
		return
	}
	seconds = min(max(seconds, 1e-7), 1e5)
	if len(h.bars) == 0 {
		h.min = seconds
	}
	h.min, h.max = min(h.min, seconds), max(h.max, seconds)
	index := int(math.Round(math.Log(seconds) / step))
	if last := len(h.bars) - 1; last >= 0 && h.bars[last].index == index {
		h.bars[last].count += n
	} else {
		h.bars = append(h.bars, bar{index, n})
	}
	h.count += float64(n)
	h.logs += float64(n) * float64(index) * step
	for i, limit := range slowSeconds {
		if seconds > limit {
			h.slow[i] += float64(n)
		}
	}
}

// Latency has the fields of telemetry.Latency, so that it can be converted.
type Latency struct {
	Count                                    uint64
	Mean, Min, P50, P90, P95, P99, P999, Max float64
}

func percentiles(slots []Slot, of func(*Slot) Histogram) Latency {
	l := Latency{Min: math.Inf(1)}
	for i := range slots {
		if h := of(&slots[i]); h.count > 0 {
			l.Count, l.Mean, l.Min, l.Max = l.Count+uint64(h.count), l.Mean+h.Seconds, min(l.Min, h.min), max(l.Max, h.max)
		}
	}
	if l.Count == 0 {
		return Latency{}
	}
	l.Mean /= float64(l.Count)
	first := int(math.Round(math.Log(l.Min) / step))
	counts := make([]uint64, int(math.Round(math.Log(l.Max)/step))-first+1)
	for i := range slots {
		for _, b := range of(&slots[i]).bars {
			counts[b.index-first] += b.count
		}
	}
	at, seen := 0, counts[0]
	next := func(share float64) float64 {
		for at < len(counts)-1 && float64(seen) < share*float64(l.Count) {
			at++
			seen += counts[at]
		}
		return min(max(math.Round(math.Exp(float64(first+at)*step)*1e9)/1e9, l.Min), l.Max)
	}
	l.P50, l.P90, l.P95, l.P99, l.P999 = next(0.5), next(0.9), next(0.95), next(0.99), next(0.999)
	return l
}

package timeline

import (
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/tui/history"
)

// Series is a value over time, oldest first. A value that was not measured is NaN.
type Series struct {
	Times  []time.Time
	Values []float64
}

// Peak returns the highest value of a series on an axis that has lasted: a single spike is left out.
func (a Axis) Peak(s Series) float64 {
	const lasting = 1500 * time.Millisecond
	first, _ := slices.BinarySearchFunc(s.Times, a.start(), time.Time.Compare)
	end, _ := slices.BinarySearchFunc(s.Times, a.Now.Add(time.Nanosecond), time.Time.Compare)
	shown := slices.DeleteFunc(slices.Clone(s.Values[min(first, end):end]), math.IsNaN)
	if len(shown) == 0 {
		return 0
	}

	slices.Sort(shown)
	interval := max(s.Times[end-1].Sub(s.Times[first])/time.Duration(end-first), time.Millisecond)
	return shown[len(shown)-1-min(int(lasting/interval), (len(shown)-1)/2)]
}

// lowest returns a low value of a series that is no outlier, or 0 if none is known.
func lowest(values []float64) float64 {
	known := slices.DeleteFunc(slices.Clone(values), math.IsNaN)
	if len(known) == 0 {
		return 0
	}
	slices.Sort(known)
	return known[len(known)/8]
}

func sum(series ...[]float64) []float64 {
	total := make([]float64, len(series[0]))
	for _, values := range series {
		for i, v := range values {
			total[i] += v
		}
	}
	return total
}

// longestMean is the longest time over which the chart of requests averages.
const longestMean = 5 * time.Second

// smoothed closes the gaps between rare requests. It averages the rates of each interval with those before it, and
// lets a latency last until the next request, unless that fails or waits.
func smoothed(u history.Users) history.Users {
	totals := sum(u.Served, u.Failed, u.Waiting)
	out := history.Users{Times: u.Times, P99: slices.Clone(u.P99)}
	for i := range u.Times {
		first := firstAveraged(u.Times[:i+1], totals)
		out.Served = append(out.Served, recentMean(u.Served[first:i+1]))
		out.Failed = append(out.Failed, recentMean(u.Failed[first:i+1]))
		out.Waiting = append(out.Waiting, recentMean(u.Waiting[first:i+1]))
		if i > 0 && totals[i] == 0 && out.Served[i] > 0 && math.IsNaN(u.P99[i]) {
			out.P99[i] = out.P99[i-1]
		}
	}
	return out
}

// firstAveraged returns the index from which the intervals up to the last time have enough requests for a steady rate.
func firstAveraged(times []time.Time, totals []float64) int {
	const enough, shortest, jitter = 10, time.Second, 200 * time.Millisecond
	last := len(times) - 1
	first, total := last, totals[last]
	for first > 0 && !math.IsNaN(total+totals[first-1]) {
		covered := times[last].Sub(times[first-1]) + jitter
		requests := total / float64(last-first+1) * covered.Seconds()
		if covered > longestMean || (covered > shortest && requests >= enough) {
			break
		}
		first--
		total += totals[first]
	}
	return first
}

// recentMean returns a mean in which later values weigh more.
func recentMean(values []float64) float64 {
	var total, weights float64
	for i, v := range values {
		total += v * float64(i+2)
		weights += float64(i + 2)
	}
	return total / weights
}

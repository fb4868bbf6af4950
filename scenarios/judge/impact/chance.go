package impact

import "math"

const (
	// maxChance is the probability below which a result is not put down to chance.
	maxChance = 0.005
	// The priors are added to the usual count. Many healthy systems have no failure at all, but all have outliers.
	failurePrior = 0.1
	latencyPrior = 1
)

// moreOften reports whether count of total requests is more than chance explains, if usual of usualTotal were seen
// before. It sums up the tail of the beta-binomial distribution, which is also right for a handful of requests.
func moreOften(count, total, usual, usualTotal, prior float64) bool {
	bad, good := usual+prior, usualTotal-usual+1
	chance, previous := 0.0, 0.0
	for k := count; k <= total && chance < maxChance; k++ {
		ways := -math.Log(total+1) - logBeta(k+1, total-k+1)
		term := math.Exp(ways + logBeta(k+bad, total-k+good) - logBeta(bad, good))
		chance += term

		// The distribution has one peak, so after it no further term is larger than this one.
		if term < previous && chance+term*(total-k) < maxChance {
			return true
		}
		previous = term
	}
	return chance < maxChance
}

func logBeta(a, b float64) float64 {
	x, _ := math.Lgamma(a)
	y, _ := math.Lgamma(b)
	sum, _ := math.Lgamma(a + b)
	return x + y - sum
}

// CountsDiffer reports whether two counts of random arrivals differ by more than chance explains. The first one was
// counted for ratio times as long as the other.
func CountsDiffer(count, other, ratio float64) bool {
	const deviations = 3
	return math.Abs(count-ratio*other) > deviations*math.Sqrt(ratio*(count+other))
}

// FailuresDiffer reports whether two shares of failed requests differ by more than chance explains. Each comes with
// the number of its requests. A share without any is exact: it stands for clients that got no response at all.
func FailuresDiffer(share, total, other, otherTotal float64) bool {
	if share < other {
		return FailuresDiffer(other, otherTotal, share, total)
	}
	total, otherTotal = math.Round(total), math.Round(otherTotal)
	return total == 0 || otherTotal == 0 ||
		moreOften(math.Round(share*total), total, math.Round(other*otherTotal), otherTotal, failurePrior)
}

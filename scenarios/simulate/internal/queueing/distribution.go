package queueing

import (
	"math"
	"math/rand/v2"
	"slices"
	"time"
)

// Distribution is a distribution of durations.
type Distribution interface {
	Draw(random *rand.Rand) time.Duration
}

// Constant is a distribution with a single value.
type Constant time.Duration

// Draw returns the constant.
func (c Constant) Draw(*rand.Rand) time.Duration { return time.Duration(c) }

// Exponential is the exponential distribution with this mean.
type Exponential time.Duration

// Draw returns a random duration.
func (e Exponential) Draw(random *rand.Rand) time.Duration {
	return time.Duration(random.ExpFloat64() * float64(e))
}

// Quantiles is a measured distribution, given by points in ascending order. Values between two points are interpolated
// linearly.
type Quantiles []Point

// Point means that the given fraction of the durations, 0 to 1, is at most Time.
type Point struct {
	Share float64
	Time  time.Duration
}

// Draw returns a random duration.
func (q Quantiles) Draw(random *rand.Rand) time.Duration {
	u := random.Float64()
	i := slices.IndexFunc(q, func(p Point) bool { return p.Share >= u })
	switch {
	case len(q) == 0:
		return 0
	case i < 0:
		return q[len(q)-1].Time
	case i == 0:
		return q[0].Time
	}
	a, b := q[i-1], q[i]
	return a.Time + time.Duration(float64(b.Time-a.Time)*(u-a.Share)/(b.Share-a.Share))
}

// normal draws from a normal distribution, truncated so that time never goes backwards.
func normal(random *rand.Rand, mean, deviation time.Duration) time.Duration {
	return time.Duration(math.Max(0, float64(mean)+random.NormFloat64()*float64(deviation)))
}

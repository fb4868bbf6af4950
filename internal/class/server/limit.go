package server

import (
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Rate is a rate limit: requests per second, and the size of a burst.
type Rate struct {
	PerSecond float64
	Burst     int
}

const maxBuckets = 20_000 // more addresses than any class has at once

// buckets are token buckets, one per address or student. Full buckets are removed, because a new one would be equal.
type buckets struct {
	rate Rate
	now  func() time.Time

	mu   sync.Mutex
	held map[string]*rate.Limiter
}

func newBuckets(r Rate, now func() time.Time) *buckets {
	return &buckets{rate: r, now: now, held: map[string]*rate.Limiter{}}
}

// take takes one token, and reports whether there was one.
func (b *buckets) take(name string) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := b.now()
	one := b.held[name]
	if one == nil {
		if len(b.held) >= maxBuckets {
			b.sweep(now)
		}
		if len(b.held) >= maxBuckets {
			return false // all buckets are in use: one client has many addresses
		}
		one = rate.NewLimiter(rate.Limit(b.rate.PerSecond), b.rate.Burst)
		b.held[name] = one
	}
	return one.AllowN(now, 1)
}

func (b *buckets) sweep(now time.Time) {
	for name, one := range b.held {
		if one.TokensAt(now) >= float64(b.rate.Burst) {
			delete(b.held, name)
		}
	}
}

package copies

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestOnlyLastingCompetitionLowersTheCPUShare(t *testing.T) {
	const step, slice = 100 * time.Microsecond, 3 * time.Millisecond

	for name, c := range map[string]struct {
		others     int // tasks that take turns on the same core
		lasts      time.Duration
		share      float64
		atMostTook time.Duration
	}{
		"an idle machine":      {0, 0, 1, 2 * time.Second},
		"one other task":       {1, time.Hour, 0.5, 2 * time.Second},
		"much work that ends":  {4, 10 * time.Second, 1, 12 * time.Second},
		"much work that lasts": {4, time.Hour, 0.2, 21 * time.Second},
	} {
		var elapsed, ran time.Duration
		now := func() time.Time {
			elapsed += step
			ran += step
			if ran%slice == 0 && elapsed < c.lasts {
				elapsed += time.Duration(c.others) * slice
			}
			return time.Time{}.Add(elapsed)
		}

		assert.InDelta(t, c.share, CPUShare(t.Context(), now), 0.05, name)
		assert.Less(t, elapsed, c.atMostTook, name)
	}
}

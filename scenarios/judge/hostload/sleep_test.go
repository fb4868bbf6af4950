package hostload

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestOnlyAJumpOfTheClockIsSleep(t *testing.T) {
	for name, c := range map[string]struct {
		before, jump, after time.Duration
		want                bool
	}{
		"a long measurement":   {before: time.Hour},
		"a stall":              {before: time.Minute, jump: 5 * time.Second, after: time.Minute},
		"sleep in the middle":  {before: time.Minute, jump: 10 * time.Minute, after: time.Minute, want: true},
		"sleep until the end":  {before: time.Minute, jump: 10 * time.Minute, want: true},
		"sleep from the start": {jump: 10 * time.Minute, want: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			var ahead atomic.Int64
			now := func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
			require.Equal(t, c.want, sleptBy(now, func() {
				time.Sleep(c.before)
				ahead.Store(int64(c.jump))
				time.Sleep(c.after)
			}), name)
		})
	}
}

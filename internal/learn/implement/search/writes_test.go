package search

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// journal is a program that saves a request with some writes.
type journal struct {
	fakeLab
	writes  int
	fragile int           // the write after which a kill does harm, or 0
	lag     time.Duration // of a kill
	kills   []string      // those that came in time
}

func (j *journal) Apply(_ context.Context, f Fault) error {
	delay, err := time.ParseDuration(f.Steps[0].Inject[5])
	switch {
	case err != nil:
		return err
	case f.Write > j.writes:
		return NoSuchWrite
	case delay < j.lag:
		return KilledTooLate
	case f.Write == j.fragile:
		return broken{rule: 6}
	}
	j.kills = append(j.kills, fmt.Sprint(f.Write, " at ", delay))
	return nil
}

func killWrites(t *testing.T, j *journal) (r Result) {
	j.calls = func(string) []Call { return nil }
	spec := format.Sweep{Outcomes: &format.Command{},
		Writes: &format.WriteKills{Node: "app", Path: "/data", Outcomes: []string{"an order"}}}
	synctest.Test(t, func(t *testing.T) {
		var err error
		r, err = (&Search{Lab: j, Doing: func(string) {}}).Sweep(t.Context(), spec)
		require.NoError(t, err)
	})
	return r
}

func TestAProgramIsKilledAfterEachWrite(t *testing.T) {
	j := &journal{writes: 3}
	require.Equal(t, Result{Tried: 3}, killWrites(t, j))
	require.Equal(t, []string{"1 at 1s", "2 at 1s", "3 at 1s"}, j.kills)

	r := killWrites(t, &journal{writes: 3, fragile: 2})
	require.Equal(t, []string{"in an order, app is killed after write 2 to /data, goes on, and is restarted again"},
		Texts(r.Cause))
}

func TestAKillThatComesTooLateDoesNotCount(t *testing.T) {
	j := &journal{writes: 2, lag: 1500 * time.Millisecond}
	require.Equal(t, Result{Tried: 2}, killWrites(t, j))
	require.Equal(t, []string{"1 at 2s", "2 at 2s"}, j.kills)

	r := killWrites(t, &journal{writes: 2, lag: time.Minute})
	require.Zero(t, r.Tried)
	require.Len(t, r.Untried, 1)
	require.Contains(t, r.Untried[0], KilledTooLate.Error())
}

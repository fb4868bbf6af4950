package acceptance

import (
	"fmt"
	"os"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/runtime/lock"
)

// How many small labs run at once on one machine, across all test processes. With more labs, two processors are too busy
// to measure.
const (
	mostlyWaiting = 4 // lessons and scenarios
	mostlyWorking = 2 // tests that build programs, or that compare latencies
)

// small is the number of containers up to which a lab needs only one slot. Larger labs need more, and very large ones
// need the machine for themselves.
const small = 8

// atOnce returns the total number of slots: DDSCTL_LABS_AT_ONCE, or else the usual one.
func atOnce(t *testing.T, usual int) int {
	text, set := os.LookupEnv("DDSCTL_LABS_AT_ONCE")
	if !set {
		return usual
	}
	n, err := strconv.Atoi(text)
	require.NoError(t, err, "DDSCTL_LABS_AT_ONCE")
	require.Positive(t, n, "DDSCTL_LABS_AT_ONCE")
	return n
}

// turnsOf returns how many slots a lab needs.
func turnsOf(t *testing.T, slug string, all int) int {
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	containers := 0
	for _, service := range lab.Project.Services {
		containers += service.GetScale()
	}
	return min(all, (containers+small-1)/small)
}

// turn waits until the needed number of slots is free, takes them, and returns a function that releases them. Only the
// script itself may call it: a script occupies one of the places of -parallel, and an enclosing test would keep its
// place while it waits.
func turn(t *testing.T, needed, all int) func() {
	// Only one test at a time collects slots, so that small labs cannot delay a large one forever.
	next, err := lock.Acquire(t.Context(), lock.Dir(), "labs-test next", nil)
	require.NoError(t, err)
	defer next.Release()
	look := time.NewTicker(200 * time.Millisecond) // other processes may hold slots, and do not announce when they release them
	defer look.Stop()
	var mine []*lock.Lock
	for {
		for nth := range all {
			held, err := lock.Try(lock.Dir(), fmt.Sprint("labs-test ", nth))
			require.NoError(t, err)
			if held != nil {
				mine = append(mine, held)
			}
			if len(mine) == needed {
				return func() {
					for _, held := range mine {
						require.NoError(t, held.Release())
					}
				}
			}
		}
		select {
		case <-look.C:
		case <-t.Context().Done():
			t.Fatal("no slot became free in time")
		}
	}
}

// calmTurn is like turn, but also waits until the machine is calm, because some small labs compute a lot.
func calmTurn(t *testing.T, needed, all int) func() {
	release := turn(t, needed, all)
	// One lab at a time, so that each sees the load of the one before.
	next, err := lock.Acquire(t.Context(), lock.Dir(), "labs-test calm", nil)
	require.NoError(t, err)
	defer next.Release()
	t.Logf("starting: %s", calm())
	began := time.Now()
	return func() {
		t.Logf("finished after %s", time.Since(began).Round(time.Second))
		release()
	}
}

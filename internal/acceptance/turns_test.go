package acceptance

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/shirou/gopsutil/v4/cpu"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// usualSlots is how many small labs run at once on one machine, across all test processes. With more labs, two processors
// are often too busy to measure.
const usualSlots = 2

// small is the number of containers up to which a lab needs only one slot. Larger labs need more, and very large ones
// need the machine for themselves.
const small = 8

// atOnce returns the total number of slots: DDSCTL_LABS_AT_ONCE if it is set, and usualSlots otherwise.
func atOnce(t *testing.T) int {
	text, set := os.LookupEnv("DDSCTL_LABS_AT_ONCE")
	if !set {
		return usualSlots
	}
	n, err := strconv.Atoi(text)
	require.NoError(t, err, "DDSCTL_LABS_AT_ONCE")
	require.Positive(t, n, "DDSCTL_LABS_AT_ONCE")
	return n
}

// declaredSlots matches the comment in a script that requests more slots for a small lab that others would disturb.
var declaredSlots = regexp.MustCompile(`(?m)^# Needs (\d+) slots`)

// turnsOf returns how many slots a lab needs.
func turnsOf(t *testing.T, slug string, all int) int {
	script, err := os.ReadFile(filepath.Join(labScripts, slug+".txtar"))
	require.NoError(t, err, "each lab needs a script that uses it")
	if declared := declaredSlots.FindSubmatch(script); declared != nil {
		n, err := strconv.Atoi(string(declared[1]))
		require.NoError(t, err)
		return min(all, n)
	}
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	containers := 0
	for _, service := range lab.Project.Services {
		containers += service.GetScale()
	}
	return min(all, (containers+small-1)/small)
}

// turn waits until the needed number of slots is free, takes them, and returns a function that releases them.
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

// calmLock is held by the test that waits for a calm machine.
const calmLock = "labs-test calm"

// calmTurn is like turn, but also waits until the machine is calm, because some small labs are CPU-heavy.
func calmTurn(t *testing.T, needed, all int) func() {
	release := turn(t, needed, all)
	// One lab at a time, so that each sees the load of the one before.
	next, err := lock.Acquire(t.Context(), lock.Dir(), calmLock, nil)
	require.NoError(t, err)
	defer next.Release()
	calm()
	return release
}

// retryIfBusy repeats a failed measurement, at most twice, if its output reports that the machine was too busy. It waits
// until the machine is calm, and no other lab starts in the meantime. result returns the outcome of the latest attempt.
func retryIfBusy(ts *testscript.TestScript, result func() (output string, ok bool), measure func()) {
	retry := func() {
		next, err := lock.Acquire(context.Background(), lock.Dir(), calmLock, nil)
		ts.Check(err)
		defer next.Release()
		ts.Logf("retrying, because the machine was busy: %s", calm())
		measure()
	}
	for range 2 {
		if output, ok := result(); ok || !strings.Contains(output, hostload.Mark) {
			return
		}
		retry()
	}
}

// calm waits until other labs leave enough processor time for measurements, and returns how long that took. Other labs
// usually end within minutes, so retrying at once would only measure them again. The wait is limited, because a lab can
// also be busy by itself.
func calm() string {
	const (
		roomy    = 60.0 // processor usage in percent
		look     = 5 * time.Second
		patience = 2 * time.Minute
	)
	for began := time.Now(); ; {
		used, err := cpu.Percent(look, false)
		waited := time.Since(began).Round(time.Second)
		switch {
		case err != nil:
			return fmt.Sprintf("how busy it is now cannot be read: %v", err)
		case used[0] < roomy || waited > patience:
			return fmt.Sprintf("%.0f %% are in use after %s", used[0], waited)
		}
	}
}

//go:build linux

package acceptance

import (
	"cmp"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/shirou/gopsutil/v4/process"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// The lid closes while sharded-redis measures how many requests fail without a shard. DDSCTL_LID shortens the time.
func TestALessonGoesOnAfterTheLidWasClosed(t *testing.T) {
	onLaptop(t)
	closedFor, err := time.ParseDuration(cmp.Or(os.Getenv("DDSCTL_LID"), "10m"))
	require.NoError(t, err)
	u := newShopkeeper(t, "lid")
	u.name = "sharded-redis" // the engine has no other user
	finishStepsBefore(t, u.name, "failing-requests")

	s := u.screen(24, 80, noColor, "learn", u.name)
	s.readOnUntil(`your answer`)
	s.press("43\r")
	require.Eventually(t, func() bool {
		return slices.ContainsFunc(u.state().Containers, func(c engine.Container) bool { return !c.Running() })
	}, 5*time.Minute, 200*time.Millisecond, "the measurement kills a shard")
	s.sees(`measuring`)

	frozen := u.everyProcess()
	open := func() { signalAll(frozen, syscall.SIGCONT) }
	t.Cleanup(open)
	signalAll(frozen, syscall.SIGSTOP)
	t.Logf("%d processes are frozen at\n%s", len(frozen), s.frame(24, 80))
	time.Sleep(closedFor)
	require.NotContains(t, s.frame(24, 80), "of 3 points", "the measurement had not ended")
	open()

	s.readOnUntil(`\d of 3 points|your answer`)
	t.Logf("afterwards\n%s", s.frame(24, 80))
	s.sees(`3 of 3 points`)
	s.readOnUntil(`Enter: continue`)
	s.press("\r")
	s.sees(`What a client sees when a shard dies`)
	s.press(ctrlC)
	require.Zero(t, s.end())
	u.isHealthy()
}

func openLab(t *testing.T, slug string) *labs.Lab {
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	return lab
}

// finishStepsBefore makes a lesson begin with one of its exercises.
func finishStepsBefore(t *testing.T, slug, exercise string) {
	lab := openLab(t, slug)
	steps := lesson.Of(lab.Guide(), lab.Format)
	asked := slices.IndexFunc(steps, func(s lesson.Step) bool { return s.Exercise != nil && s.Exercise.ID == exercise })
	finishSteps(t, slug, steps[:asked])
}

// readOnUntil turns the pages of a lesson until the screen shows a pattern.
func (s *screen) readOnUntil(pattern string) {
	s.t.Helper()
	for {
		s.seesWithin(5*time.Minute, pattern+`|more lines?: space`)
		if regexp.MustCompile(pattern).MatchString(s.frame(24, 80)) {
			return
		}
		s.press(" ")
		time.Sleep(time.Second) // for the next page
	}
}

// everyProcess returns the IDs of the user's ddsctl processes, of all processes in the lab, and of the engine.
func (u *user) everyProcess() (ids []int) {
	t := u.t
	words := []string{os.Getenv("DDSCTL_ENGINE_PID")}
	for _, c := range u.state().Containers {
		if c.Running() {
			words = append(words, strings.Fields(dockerOutput(t, "top", c.ID, "-o", "pid"))[1:]...)
		}
	}
	ids = u.ownProcesses()
	require.NotEmpty(t, ids, "ddsctl is running")
	for _, word := range words {
		id, err := strconv.Atoi(word)
		require.NoError(t, err)
		ids = append(ids, id)
	}
	return ids
}

// ownProcesses returns the IDs of the processes that run the test's own copy of ddsctl.
func (u *user) ownProcesses() (ids []int) {
	all, err := process.Processes()
	require.NoError(u.t, err)
	for _, p := range all {
		if program, _ := p.Exe(); program == u.binary {
			ids = append(ids, int(p.Pid))
		}
	}

	return ids
}

func signalAll(ids []int, signal syscall.Signal) {
	for _, id := range ids {
		_ = syscall.Kill(id, signal) // it may have ended
	}
}

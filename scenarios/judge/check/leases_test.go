package check_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	clockTask = programTask{"etcd-leases", "without-a-clock"}
	leaseTask = programTask{"etcd-leases", "longer-lease"}
)

// Pieces of the model solution of clockTask.
const (
	ownerExpired = "time.monotonic() - renewed >= TTL - MARGIN"
	ownerRetries = "pause = 0.1  # try again soon"
	ownerReturns = "print(\"no renewal was answered in time\")\n                return"
	ownerEvent   = "    over = threading.Event()\n"
)

// changedOwner returns the model solution of clockTask, in which each old text is replaced with the new one after it.
func changedOwner(t *testing.T, oldAndNew ...string) string {
	program := clockTask.solution(t)
	for i := 0; i < len(oldAndNew); i += 2 {
		require.Contains(t, program, oldAndNew[i])
		program = strings.ReplaceAll(program, oldAndNew[i], oldAndNew[i+1])
	}
	return program
}

func TestAnOwnerThatMisjudgesItsLeaseIsToldByHowMuch(t *testing.T) {
	const (
		late  = `^the owner (still )?used the vault [\d.]+ m?s (before|after) its lease (had )?ended.*\nthe case: `
		early = `^the owner stopped with [\d.]+ s of its lease left, but must work until the last second\nthe case: `
	)
	for name, c := range map[string]struct {
		edits []string
		why   string
	}{
		"no clock":        {[]string{ownerExpired, "False"}, late + "the owner is cut off"},
		"no margin":       {[]string{"MARGIN = 0.5", "MARGIN = 0"}, late + "the owner is cut off"},
		"the time of day": {[]string{"time.monotonic()", "time.time()"}, late + ".*set back"},
		"it counts from the response": {[]string{"renewed = sent", "renewed = time.monotonic()"},
			late + "the response to a renewal takes 900 ms"},
		"it counts from the response, with a larger margin": {
			[]string{"renewed = sent", "renewed = time.monotonic()", "MARGIN = 0.5", "MARGIN = 1"},
			late + "the response to a renewal takes 900 ms"},
		"it starts to count when it has the lock": {
			[]string{ownerEvent, ownerEvent + "    renewed = time.monotonic()\n"}, late + ".*grant and lock"},
		"a failed renewal counts too": {[]string{ownerRetries, "pause, renewed = 0.1, sent"}, late},
		"it gives up at the first failure": {
			[]string{ownerExpired, "False", ownerRetries, "over.set()"}, late},
		"only the renewing thread reads the clock": {[]string{ownerExpired, "False",
			ownerRetries, "pause = 0.1\n                if " + ownerExpired + ": over.set()"}, late},
		"it reads the clock after the use": {[]string{"            use_vault()\n", "",
			"            if " + ownerExpired, "            use_vault()\n            if " + ownerExpired}, late},

		"the loop never sees a renewal": {[]string{"        nonlocal renewed\n", ""}, early + "nothing fails"},
		"it stops after half the lease": {[]string{"MARGIN = 0.5", "MARGIN = TTL / 2"}, early},
		"it has a clock, but also gives up at the first failure": {[]string{ownerRetries, "over.set()"},
			early + "renewals fail for 300 ms"},

		"it waits instead of returning": {[]string{ownerReturns, "time.sleep(0.1); continue"}, "^own has not returned"},
		"it keeps renewing": {[]string{"over.set()  # ends the renewals", "pass"},
			"^the lease is still being renewed"},
		"it ignores a revocation": {[]string{"                    over.set()\n", ""},
			`[\d.]+ s after etcd had said that the lease is gone`},
		"it ignores a lost race": {[]string{"return  # another", "pass  # another"}, "without the lock"},
		"a slip in the renewing thread": {[]string{"renewed = sent", "renewed = send"},
			`^owner.py, line \d+: NameError`},
	} {
		t.Run(name, func(t *testing.T) {
			require.Regexp(t, c.why, clockTask.rejection(t, changedOwner(t, c.edits...)))
		})
	}
}

func TestAnOwnerMayWatchItsClockInAnyWay(t *testing.T) {
	for name, edits := range map[string][]string{
		"a margin of a second": {"MARGIN = 0.5", "MARGIN = 1"},
		"another steady clock": {"time.monotonic()", "time.perf_counter()"},
		"a global variable": {"nonlocal renewed", "global renewed",
			"    renewed = time.monotonic()  #", "    global renewed\n    renewed = time.monotonic()  #"},
		"a timer": {ownerExpired, "False", "nonlocal renewed", "nonlocal timer",
			"renewed = sent", "timer.cancel(); timer = arm(sent)", ownerEvent, ownerEvent + `
    def arm(since):
        timer = threading.Timer(since + TTL - 0.7 - time.monotonic(), over.set)
        timer.start()
        return timer
    timer = arm(renewed)
`},
	} {
		t.Run(name, func(t *testing.T) {
			require.Empty(t, clockTask.rejection(t, changedOwner(t, edits...)))
		})
	}
}

func TestAnOwnerMayUseAsyncio(t *testing.T) {
	program, err := os.ReadFile("../../../labs/code/testdata/programs/asyncio_owner.py")

	require.NoError(t, err)
	require.Empty(t, clockTask.rejection(t, string(program)))
}

func TestAnOwnerIsNotBlamedForWhatIsNotSimulated(t *testing.T) {
	for _, call := range []string{"grant(TTL)", `__import__("plumbing").etcd.revoke(lease)`} {
		program := changedOwner(t, ownerEvent, ownerEvent+"    "+call+"\n")

		require.Regexp(t, "^cannot simulate: .+$", clockTask.rejection(t, program))
	}
}

func TestALeaseThatDoesNotSuitTheOutageIsRejectedWithItsFigures(t *testing.T) {
	lab, _ := leaseTask.open(t)
	var baseline float64
	for _, step := range lab.Format.Lesson {
		if step.Exercise == leaseTask.exercise {
			baseline = *step.Given
		}
	}

	for name, c := range map[string]struct {
		edits []string
		why   string
	}{
		"the baseline of the lesson": {nil, fmt.Sprintf("TTL of 3 s, the owner survives an outage of %g ms", baseline)},
		"5 s":                        {[]string{"TTL = 3", "TTL = 5"}, "outage of 2200 ms that starts just before"},
		"6 s":                        {[]string{"TTL = 3", "TTL = 6"}, ""},
		"9 s":                        {[]string{"TTL = 3", "TTL = 9"}, ""},
		"a minute":                   {[]string{"TTL = 3", "TTL = 60"}, "unused for 60 s after a crash"},
		"a fraction":                 {[]string{"TTL = 3", "TTL = 7.5"}, "whole seconds"},
		"a fixed time to stop":       {[]string{"TTL = 3", "TTL = 8", "TTL - MARGIN", "2.5"}, "of its lease left"},
		"more renewals instead":      {[]string{"TTL = 3", "TTL = 5", "TTL / 3", "0.5"}, "a third of the TTL"},
	} {
		t.Run(name, func(t *testing.T) {
			if why := leaseTask.rejection(t, changedOwner(t, c.edits...)); c.why == "" {
				require.Empty(t, why)
			} else {
				require.Contains(t, why, c.why)
			}
		})
	}
}

// Real time passes between its look at the clock and its last use, as if the machine were busy.
func TestABusyMachineDoesNotMakeAnOwnerLate(t *testing.T) {
	program := changedOwner(t, "            use_vault()\n", `            if time.monotonic() - renewed > 2.4:
                __import__("virtual_time").real_sleep(0.11)
            use_vault()
`)

	require.Empty(t, clockTask.rejection(t, program))
}

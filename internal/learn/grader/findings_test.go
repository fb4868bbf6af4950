package grader

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

const misspeltName = "NameError: name 'valeu' is not defined"

// atCounterTask returns a learner whose check runs tally.py, takes some time, and fails with a report.
func atCounterTask(t *testing.T, takes time.Duration, report string) (*fakelab.Lab, *Grader, format.Exercise) {
	f, grader, ex, _ := atTask(t, "concurrent-updates", "lose-nothing", "tally-1")
	ex.Edit.Checks[0].Command = &format.Command{Node: "tally-1", Run: []string{"python3", "/app/check.py", "rivals"}}
	f.Prints = func() string {
		if !strings.Contains(f.Calls[len(f.Calls)-1], "check.py") {
			return "" // the parser
		}
		time.Sleep(takes)
		return report
	}
	f.Exit = 1
	return f, grader, ex
}

func TestAnExceptionIsReportedOnceAndHasOneOutcome(t *testing.T) {
	for _, takes := range []time.Duration{0, logInterval, 3 * logInterval} {
		t.Chdir(t.TempDir())
		synctest.Test(t, func(t *testing.T) {
			f, grader, ex := atCounterTask(t, takes, "tally.py, line 14: "+misspeltName)
			f.Log[1] = belowOwnLine("/app/tally.py", "write(name, valeu)", misspeltName)

			require.False(t, tries(t, grader, ex, ""))

			shown := f.Shown.String()
			require.Equal(t, 1, strings.Count(shown, misspeltName), shown)
			require.Contains(t, shown, "0 of 3 points")
			require.NotContains(t, shown, "nothing was checked")
		})
	}
}

func TestAnExceptionThatOnlyTheLogHasIsReportedOnce(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f, grader, ex := atCounterTask(t, 3*logInterval, "the counter is 45")
		f.Log[1] = belowOwnLine("/app/tally.py", "write(name, valeu)", misspeltName)

		require.False(t, tries(t, grader, ex, ""))

		require.Equal(t, 1, strings.Count(f.Shown.String(), "tally.py:14: "+misspeltName), f.Shown.String())
	})
}

func TestAFindingHasTheLastPrintsAndTheCommandThatRepeatsIt(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f, grader, ex := atCounterTask(t, 0, "the counter is 45\nthe program printed:\n1\n2\n3\n4\n5\n6\n7")

		require.False(t, tries(t, grader, ex, ""))

		require.Contains(t, strings.Join(strings.Fields(f.Shown.String()), " "),
			"found: the counter is 45 the program printed: ... 3 4 5 6 7 "+
				"run it again: ddsctl lab exec concurrent-updates tally-1 python3 /app/check.py rivals")
	})
}

func TestACrashIsReportedWithThePrintsBeforeIt(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f, grader, ex, own := atTask(t, "queue-autoscaling", "zero", "scaler")
		f.Crashes, f.StartErr = true, &ready.ExitError{Service: "scaler"}
		f.Log[1] = "waiting is 0\n" + belowOwnLine("/app/scaler.py", "return valeu", misspeltName)

		require.False(t, tries(t, grader, ex, ""))

		require.Contains(t, strings.Join(strings.Fields(f.Shown.String()), " "),
			own+":14: "+misspeltName+" the program printed: waiting is 0 nothing was checked")
	})
}

package grader

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// belowOwnLine returns a traceback in which line 14 of a file calls a library that raises an exception.
func belowOwnLine(file, source, exception string) string {
	return strings.Join([]string{
		"Traceback (most recent call last):",
		`  File "/lib/node.py", line 8, in serve`, "    handle(request)",
		`  File "` + file + `", line 14, in handle`, "    " + source, "    ~~~~^^^",
		`  File "/usr/lib/python3.13/random.py", line 319, in randrange`, "    raise error",
		exception, "",
	}, "\n")
}

func TestAnExceptionShowsItsLineWithinSeconds(t *testing.T) {
	const exception = "ValueError: empty range"
	for name, c := range map[string]struct {
		crashes  bool
		startup  time.Duration
		startErr error
		endsSoon bool
	}{
		"in each request":         {},
		"at the start":            {crashes: true, startErr: &ready.ExitError{Service: "functions"}, endsSoon: true},
		"just after the start":    {crashes: true, endsSoon: true},
		"before it becomes ready": {startup: time.Minute, startErr: &ready.TimeoutError{Service: "functions"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			synctest.Test(t, func(t *testing.T) {
				f, grader, ex, own := atTask(t, "faas-2fa", "once", "functions")
				ex.Edit.Checks[0].Within = workload.Duration(time.Minute)
				f.Crashes, f.Startup, f.StartErr = c.crashes, c.startup, c.startErr
				f.Log[1] = belowOwnLine("send_code.py", "random.randrange(0)", exception)
				passed := make(chan bool, 1)

				go func() { passed <- tries(t, grader, ex, "") }()
				time.Sleep(5 * time.Second)
				synctest.Wait()

				require.Equal(t, 1, strings.Count(f.Shown.String(), own+":14: "+exception), f.Shown.String())
				require.Equal(t, c.endsSoon, len(passed) > 0)
				require.False(t, <-passed)
			})
		})
	}
}

func TestTheExceptionsOfARightProgramAreNotBlamedOnIt(t *testing.T) {
	const handled = "\nDuring handling of the above exception, another exception occurred:\n\n"
	files := []labcopy.File{{Service: "app", Inside: "/app/retry.py", Own: "mine/retry.py"}}
	raised := traceback("/app/retry.py", "raise Refused()", "function.Refused")

	for _, log := range []string{
		belowOwnLine("/app/retry.py", "call(url)", "ConnectionResetError: [Errno 104] Connection reset by peer"),
		belowOwnLine("/app/retry.py", "call(url)", "TimeoutError: timed out"),
		belowOwnLine("/app/other_retry.py", "int(text)", "ValueError: no number"),
		traceback("/app/retry.py", `user["name"]`, "KeyError: 'name'") + handled + raised,
	} {
		node := (&fakelab.Lab{Service: "app"}).Node()
		all := complaintsOf(node, log, files)
		require.Len(t, all, 1, log)
		require.Empty(t, all[0].place, log)
	}
}

func TestOurProgramIsShownAsWholeFunctions(t *testing.T) {
	const (
		head = "import time\n\n\n"
		ours = "def accept(token):\n    if token < highest:\n        return False\n\n    return True\n"
		rest = "\n\ndef main():\n    serve()\n"
	)
	for _, yours := range []string{
		"def accept(token):\n    if highest > token:\n        return False\n\n    return True\n",
		"def accept(token):\n    return token >= highest\n",
		"def accept(token):\n    print(token)\n    if token < highest:\n        return False\n\n    return True\n",
	} {
		shown := ourLines("vault.py", head+yours+rest, head+ours+rest)
		require.Equal(t, "\nOur `vault.py`, from line 4:\n\n```python\n"+ours+"```\n", shown)
	}
}

func TestACopyFromBeforeATaskHadItsFileIsReplacedAndKept(t *testing.T) {
	t.Chdir(t.TempDir())
	f := fakelab.New(t, editTask())
	old := graderOf(f).Copy(t.Context(), editTask()).Dir
	mine := labs.Replacement{File: "twemproxy.yml", New: "# mine\n"}
	fakelab.Replace(t, old, mine)
	require.NoError(t, os.Remove(filepath.Join(old, labs.GuideFile)))
	rewritten := editTask()
	rewritten.Edit = &format.Edit{Files: []string{labs.GuideFile}}

	for range 2 {
		require.Equal(t, "my-sharded-redis-2", filepath.Clean(graderOf(f).Copy(t.Context(), rewritten).Dir))
	}

	require.FileExists(t, filepath.Join("my-sharded-redis-2", labs.GuideFile))
	require.Equal(t, 1, strings.Count(f.Shown.String(), "this lab has changed"))
	kept, err := os.ReadFile(filepath.Join(old, mine.File))
	require.NoError(t, err)
	require.Contains(t, string(kept), mine.New)
}

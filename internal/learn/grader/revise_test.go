package grader

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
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

// atTask returns a learner at a task of a lab, with the path of its file. The task has one check, which fails.
func atTask(t *testing.T, slug, id, service string) (*fakelab.Lab, *Grader, format.Exercise, string) {
	f := fakelab.New(t)
	var err error
	f.Files, err = labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	ex, err := (&Lab{Lab: f.Files}).Find(id)
	require.NoError(t, err)
	ex.Needs, ex.Edit.Checks = nil, fakelab.PingTask().Do.Checks
	f.Files.Format.Exercises, f.Service = []format.Exercise{ex}, service
	grader := graderOf(f)
	own := filepath.Join(grader.Copy(t.Context(), ex).Dir, ex.Edit.Files[0])
	fakelab.Replace(t, filepath.Dir(own), labs.Replacement{File: ex.Edit.Files[0], New: "# mine\n"})
	grader.copy.taken = ""
	return f, grader, ex, own
}

// traceback returns the log of a host whose function has ended with an exception.
func traceback(file, source, exception string) (log string) {
	for _, line := range []string{"Traceback (most recent call last):", `  File "/lib/function.py", line 108, in serve`,
		"    given = handle(request)", `  File "` + file + `", line 14, in handle`, "    " + source, exception} {
		log += "time=12:00 level=INFO msg=says function=send_code line=" + strconv.Quote(line) + "\n"
	}
	return log
}

func TestAMisspeltNameEndsTheChecks(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f, grader, ex, own := atTask(t, "faas-2fa", "once", "functions")
		ex.Edit.Checks[0].Within = workload.Duration(time.Minute)
		inside := grader.copy.editedFiles(ex)[0].Inside
		f.Log[1] = traceback(inside, `call(reqest["id"])`, "NameError: name 'reqest' is not defined")
		began := time.Now()
		require.False(t, tries(t, grader, ex, ""))
		require.Contains(t, f.Shown.String(), own+":14: NameError: name 'reqest'")
		require.Less(t, time.Since(began), ex.Edit.Checks[0].Within.Std()/2)
		require.Empty(t, f.ProgressIn(t, ex).Attempts)
	})
}

func TestTheLogsAreWatchedOverOneConnection(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f, grader, ex, _ := atTask(t, "faas-2fa", "once", "functions")
		before := f.Connections.Load()
		ctx, cancel := context.WithTimeout(t.Context(), 10*logInterval)
		defer cancel()
		require.Nil(t, grader.awaitSlip(ctx, grader.copy, ex))
		require.Equal(t, before+1, f.Connections.Load())
	})
}

func TestAFailedTaskBeginsWithWhatIsNewInTheLog(t *testing.T) {
	down := func(code string) (log string) {
		for _, n := range []string{"1", "2", "3"} {
			log += "Server dictionary/place-" + n + " is DOWN, reason: Layer7 wrong status, code: " + code + "\n"
		}
		return log
	}
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f, grader, ex, _ := atTask(t, "replicated-service", "probe", "balancer")
		provoked := traceback("/etc/haproxy/haproxy.cfg", "raise OSError()", "OSError: the gateway returned 502")
		f.Log = [2]string{down("503"), down("503") + provoked + down("404")}
		require.False(t, tries(t, grader, ex, ""))
		require.Regexp(t, `new in the log of balancer: Server .* code: 404\n\S+  Add a readiness`, f.Shown.String())
		require.NotRegexp(t, `50[23]`, f.Shown.String())
	})
}

func TestAFileIsComparedWithOursAndRestored(t *testing.T) {
	t.Chdir(t.TempDir())
	f, grader, ex, own := atTask(t, "sharded-redis", "eject", "twemproxy")
	const difference = `(?s)- +auto_eject_hosts: false.*\+ +auto_eject_hosts: true.*-# mine`
	require.Regexp(t, difference, grader.Solution(t.Context(), ex))

	grader.RestoreFile(t.Context(), ex, "compose.yaml")
	require.Contains(t, f.Shown.String(), "`u twemproxy.yml`")
	for range 2 {
		grader.RestoreFile(t.Context(), ex, "")
	}
	given, err := f.Files.File(ex.Edit.Files[0])
	require.NoError(t, err)
	for name, want := range map[string]string{own: string(given), own + ".mine": string(given) + "# mine\n"} {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		require.Equal(t, want, string(text))
	}
	require.Equal(t, 1, strings.Count(f.Shown.String(), "is restored"))
}

func TestAFolderTellsFilesWithTheSameNameApart(t *testing.T) {
	files := []string{"app.py", "shop/app.py", "bank/app.py", "bank/rules.py"}
	for typed, want := range map[string][]string{
		"":                         files,
		"rules.py":                 {"bank/rules.py"},
		"my-lab/rules.py":          {"bank/rules.py"},
		"app.py":                   {"app.py"},
		"shop/app.py":              {"shop/app.py"},
		"./my-lab/bank/app.py":     {"bank/app.py"},
		"my-lab/app.py":            {"app.py"},
		"my-lab/bank/no-such-file": nil,
	} {
		require.ElementsMatch(t, want, filesNamed(files, filepath.FromSlash(typed)), typed)
	}
	require.Len(t, filesNamed(files[1:], "app.py"), 2)
}

func TestARestoredFileIsAppliedWithoutACheck(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f, grader, ex, _ := atTask(t, "sharded-redis", "eject", "twemproxy")
		grader.RestoreFile(t.Context(), ex, "")
		require.False(t, tries(t, grader, ex, ""))
		require.Contains(t, f.Calls, "apply")
		require.NotContains(t, f.Shown.String(), ex.Title)
		require.False(t, tries(t, grader, ex, ""))
		require.Contains(t, f.Shown.String(), ex.Title, "Enter still checks it")
	})
}

func TestAProgramThatDoesNotStartIsQuotedFromTheCauseOn(t *testing.T) {
	t.Chdir(t.TempDir())
	_, grader, ex, own := atTask(t, "sharded-redis", "eject", "twemproxy")
	typo := labs.Replacement{File: ex.Edit.Files[0], Old: "auto_eject_hosts: false", New: "auto_eject_hosts: ture"}
	fakelab.Replace(t, filepath.Dir(own), typo)
	exited := &ready.ExitError{Service: "twemproxy", Log: []string{
		"nc.c:182 nutcracker-0.5.0 built for Linux started on pid 1",
		`nc_conf.c:529 conf: directive "auto_eject_hosts" is not "true" or "false"`,
		"nutcracker: configuration file '/etc/twemproxy/twemproxy.yml' syntax is invalid",
	}}
	words := labcopy.EditedWords(t.Context(), grader.copy.lab.Lab, grader.copy.files.Dir, ex.Edit.Files)
	err := labcopy.ExplainMistake(exited, grader.copy.editedFiles(ex), words...)
	require.ErrorContains(t, err, "with your change:\n"+exited.Log[1])
}

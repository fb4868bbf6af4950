package acceptance

import (
	"errors"
	"io"
	"os/exec"
	"regexp"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"
)

// normalize is the script command `normal stdout|stderr FILE`: it writes the output of the last command to FILE and
// replaces everything that differs between runs, so that the stable part can be compared.
func normalize(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: normal stdout|stderr FILE")
	}
	text := ts.ReadFile(args[0])
	for _, r := range varying {
		text = r.from.ReplaceAllString(text, r.to)
	}
	ts.Check(writeFile(ts.MkAbs(args[1]), text))
}

var varying = []struct {
	from *regexp.Regexp
	to   string
}{
	{regexp.MustCompile(`dcli-[a-z0-9_-]+?-\d{3,}`), "NAME"},
	{regexp.MustCompile(`/\S*/script-[a-z0-9_-]+`), "WORK"},
	{regexp.MustCompile(`[A-Z]:\\\S*\\script-[a-z0-9_-]+\\+`), "WORK/"},
	{regexp.MustCompile(`sha256:[0-9a-f]{12,64}`), "sha256:ID"},
	{regexp.MustCompile(`\b[0-9a-f]{64}\b`), "ID"},
	{regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)`), "TIME"},
	{regexp.MustCompile(`127\.0\.0\.1:\d{4,5}`), "127.0.0.1:PORT"},
	{regexp.MustCompile(`"host": \d{4,5}`), `"host": 0`},
	{regexp.MustCompile(`"duration_ns": \d+`), `"duration_ns": 0`},
	{regexp.MustCompile(`\b\d+\.\d+ ?s\b`), "0.0 s"},
}

// unescape is the script command `unescape TEXT`: it prints a text that has the escapes of a Go string.
func unescape(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: unescape TEXT")
	}
	text, err := strconv.Unquote(`"` + args[0] + `"`)
	ts.Check(err)
	_, err = io.WriteString(ts.Stdout(), text)
	ts.Check(err)
}

// exits is the script command `exits CODE PROGRAM ARG...`: the program must end with exactly that exit code.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if want, got := exitCodes(ts, neg, args); got != want {
		ts.Fatalf("exit code %d, want %d", got, want)
	}
}

// exitsInTheEnd is like exits, for commands that measure. If the exit code is different and the output says that the
// machine was too busy, it waits until the machine is less busy and tries again, at most twice.
func exitsInTheEnd(ts *testscript.TestScript, neg bool, args []string) {
	want, got := exitCodes(ts, neg, args)
	retryIfBusy(ts, func() (string, bool) { return ts.ReadFile("stdout"), got == want }, func() { want, got = exitCodes(ts, neg, args) })
	if got != want {
		failed := failedCheck.FindAllString(ts.ReadFile("stdout"), -1)
		ts.Fatalf("exit code %d, want %d\n%s", got, want, strings.Join(failed, ""))
	}
}

// failedCheck matches a failed or unknown check of `lab test` or `scenario run`, with its indented details.
var failedCheck = regexp.MustCompile(`(?m)^ {0,2}[x✗?]  .*\n(?: {5}.*\n)*`)

func exitCodes(ts *testscript.TestScript, neg bool, args []string) (want, got int) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE PROGRAM ARG...")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	err = ts.Exec(args[1], args[2:]...)
	var exit *exec.ExitError
	switch {
	case errors.As(err, &exit):
		got = exit.ExitCode()
	case err != nil:
		ts.Fatalf("%v", err)
	}
	return want, got
}

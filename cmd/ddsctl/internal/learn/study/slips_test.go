package study

import (
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/base/system/ostest"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/judge/check"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// hostNode runs the commands for a node on this machine.
type hostNode struct{ liveLab }

func (hostNode) Run(ctx context.Context, _ string, command []string, _ string, out io.Writer) (int, error) {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Stdout, cmd.Stderr = out, out
	err := cmd.Run()
	if exited, ok := errors.AsType[*exec.ExitError](err); ok {
		return exited.ExitCode(), nil
	}
	return 0, err
}

func TestASyntaxErrorNamesTheLearnersFileAndLine(t *testing.T) {
	ostest.NeedsUnix(t, "a Unix shell")
	for name, c := range map[string]struct{ file, text, want string }{
		"argument after a keyword": {"subscribe.py", "def handle(r):\n    post(url, timeout=5, {'key': r.id})\n",
			`^mine/subscribe.py:2: SyntaxError: positional argument follows keyword argument`},
		"wrong indentation":      {"a.py", "if True:\npass\n", `^mine/a.py:2: IndentationError: .*\n +pass$`},
		"missing value":          {"main.js", "\nconst x = ;\n", `^mine/main.js:2\nconst x = ;\n +\^\s+SyntaxError.*$`},
		"right JavaScript":       {"main.js", "process.exit(1);\n", ""},
		"Python that would fail": {"subscribe.py", "import missing\nraise SystemExit(1)\n", ""},
		"missing then": {"count.sh", "true\nif true; echo; fi\n",
			`mine/count.sh: (line )?2: [Ss]yntax error`},
		"script that would fail": {"count.sh", "exit 1\n", ""},
		"no program":             {"web.yaml", ")(", ""},
	} {
		t.Run(name, func(t *testing.T) {
			needed := map[string]string{".py": "python3", ".js": "node"}[filepath.Ext(c.file)]
			if _, err := exec.LookPath(needed); err != nil && needed != "" {
				t.Skip("needs " + needed)
			}
			t.Chdir(t.TempDir())
			own := "mine/" + c.file
			require.NoError(t, os.Mkdir("mine", 0o700))
			require.NoError(t, os.WriteFile(own, []byte(c.text), 0o600))
			unparsed, err := parse(t.Context(), hostNode{}, programsIn([]editedFile{{"host", "/" + c.file, own}}))
			require.Empty(t, unparsed)
			if c.want == "" {
				require.NoError(t, err)
				return
			}
			require.Error(t, err)
			require.Regexp(t, c.want, err.Error())
		})
	}
}

func TestACrashNamesTheLearnersFileOfTheServiceThatCrashed(t *testing.T) {
	lab, err := labs.Open(t.Context(), "deadlines", labs.Options{})
	require.NoError(t, err)
	b := &bench{lab: &Lab{Lab: lab}, files: workbench.Files{Dir: "my-deadlines"}}
	files := b.editedFiles(format.Exercise{Edit: &format.Edit{Files: []string{"gateway.yaml", "orders.yaml"}}})
	crash := func(service, log string) error {
		exited := &ready.ExitError{Service: service, Code: 1, Log: strings.Split(log, "\n")}
		return hint.Wrap(exited, "run the same command again")
	}
	for _, service := range []string{"gateway", "orders"} {
		own := filepath.Join("my-deadlines", service+".yaml")
		slip := asSlip(crash(service, "error: read the configuration /etc/tier.yaml:3: write true or false"), files)
		require.EqualError(t, slip, own+":3: write true or false")
		require.Empty(t, hint.Of(slip), "the next step is a save")

		slip = asSlip(crash(service, "parsing [/etc/tier.yaml:20] : unknown keyword\nfatal errors"), files)
		require.EqualError(t, slip,
			service+" does not start with your change:\nparsing ["+own+":20] : unknown keyword\nfatal errors")
	}
	for _, other := range []error{
		crash("gateway", "out of memory"), crash("database", "/etc/tier.yaml:3: no"), errors.New("no engine"),
	} {
		require.Same(t, other, asSlip(other, files))
	}
}

func TestAVerdictInALessonShowsWhatFailedAndCountsTheRest(t *testing.T) {
	t.Setenv("LC_ALL", "C.UTF-8")
	summary := func(ex format.Exercise, checks ...exercise.Check) string {
		var shown strings.Builder
		summarizeChecks(console.New(nil, &shown, &shown), ex, exercise.Result{Checks: checks})
		return strings.Join(strings.Fields(shown.String()), " ")
	}
	task, held := pingTask(), exercise.Check{Text: "unchanged", Verdict: expect.Holds}
	failed := exercise.Check{Text: "users get pages", Verdict: expect.Fails}
	unknown := exercise.Check{Text: "the herd is the same", Verdict: expect.Unknown}
	require.Equal(t, "✗ users get pages ? the herd is the same ✓ 2 other conditions hold",
		summary(task, held, failed, held, unknown))
	require.Equal(t, "✓ all conditions hold", summary(task, held, held, held))
	require.Equal(t, "✗ users get pages ✓ unchanged", summary(task, held, failed))
	skipped := exercise.Check{Text: "slow", Verdict: expect.Unknown, Why: check.Skipped}
	require.Equal(t, "✗ users get pages - 2 more not checked, because an earlier check failed",
		summary(task, failed, skipped, skipped))

	question := format.Exercise{ID: "q", Predict: &format.Predict{Answer: format.ClearAnswer("b"),
		Choices: []format.Choice{{Key: "a", Text: "none"}, {Key: "b", Text: "a third"}}}}
	graded := exercise.Grade(question, exercise.Evidence{Version: 1, Exercise: "q", Answer: "a"})
	require.Equal(t, "✗ your answer: none", summary(question, graded.Checks...))
}

func TestAPredictionAtTheEdgeOfItsToleranceIsCalledClose(t *testing.T) {
	n := format.Number{Unit: "%", Tolerance: format.Tolerance{Absolute: 8}}
	for guess, want := range map[string]string{"44 %": "is right", "52 %": "is close"} {
		var shown strings.Builder
		c := exercise.Check{Text: "your prediction: " + guess, Verdict: expect.Holds, Measured: "45 %"}
		tellCheck(console.New(nil, &shown, &shown), format.Exercise{Predict: &format.Predict{Number: &n}}, 0, c)
		require.Contains(t, shown.String(), want)
	}
}

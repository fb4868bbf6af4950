package labcopy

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

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// hostNode runs the commands for a node on this machine.
type hostNode struct{ check.Nodes }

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
			unparsed, err := ParseProgram(t.Context(), hostNode{}, Programs([]File{{"host", "/" + c.file, own}}))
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
	files := Files(lab, "my-deadlines", []string{"gateway.yaml", "orders.yaml"})
	crash := func(service, log string) error {
		exited := &ready.ExitError{Service: service, Code: 1, Log: strings.Split(log, "\n")}
		return hint.Wrap(exited, "run the same command again")
	}
	for _, service := range []string{"gateway", "orders"} {
		own := filepath.Join("my-deadlines", service+".yaml")
		slip := ExplainMistake(crash(service, "error: read the configuration /etc/tier.yaml:3: write true or false"),
			files)
		require.EqualError(t, slip, own+":3: write true or false")
		require.Empty(t, hint.Of(slip), "the next step is a save")

		slip = ExplainMistake(crash(service, "parsing [/etc/tier.yaml:20] : unknown keyword\nfatal errors"), files)
		require.EqualError(t, slip,
			service+" does not start with your change:\nparsing ["+own+":20] : unknown keyword\nfatal errors")
	}
	for _, other := range []error{
		crash("gateway", "out of memory"), crash("database", "/etc/tier.yaml:3: no"), errors.New("no engine"),
	} {
		require.Same(t, other, ExplainMistake(other, files))
	}
}

package acceptance

import (
	"context"
	"flag"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/cli"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/supply/program/programtest"
)

// repository is the root of the checkout.
const repository = "../../"

// update rewrites the golden parts of scripts: go test ./internal/acceptance -update.
var update = flag.Bool("update", false, "rewrite what scripts compare with")

// TestMain makes this test binary act as ddsctl when scripts call it by that name.
func TestMain(m *testing.M) {
	testscript.Main(tidy{m}, map[string]func(){"ddsctl": func() { os.Exit(cli.Main()) }})
}

// tidy runs the tests, then removes the binary that they may have built.
type tidy struct{ *testing.M }

func (t tidy) Run() int {
	// These tests build the tree of commands thousands of times and keep little, so the collector would run constantly.
	debug.SetGCPercent(400)

	// Commands would inherit an ignored Ctrl-C if a script has started the tests with &. A handler resets it for them.
	if signal.Ignored(os.Interrupt) {
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	}

	code := ostest.RunIsolated(t.M)
	if builtDir != "" {
		_ = os.RemoveAll(builtDir)
	}
	return code
}

// suites returns the folders with scripts. Folders whose names end in docker need an engine.
func suites(t *testing.T, docker bool) []string {
	t.Helper()
	folders, err := filepath.Glob("testdata/script/*")
	require.NoError(t, err)
	var list []string
	for _, folder := range folders {
		if strings.HasSuffix(folder, "docker") == docker {
			list = append(list, folder)
		}
	}
	require.NotEmpty(t, list)
	return list
}

func params(folder string) testscript.Params {
	return testscript.Params{
		Dir: folder, RequireExplicitExec: true, RequireUniqueNames: true, UpdateScripts: *update,
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"normal": normalize, "exits": exits, "unescape": unescape,
		},
		Condition: func(condition string) (bool, error) {
			return false, nil
		},
	}
}

// runScripts runs scripts, each with a home folder of its own. testscript would give them /no-home, which only root
// can create, and which would outlast the test.
func runScripts(t *testing.T, p testscript.Params) {
	setUp := p.Setup
	p.Setup = func(env *testscript.Env) error {
		home := filepath.Join(env.WorkDir, ".home")
		env.Setenv("HOME", home)
		if err := os.Mkdir(home, 0o755); err != nil || setUp == nil {
			return err
		}
		return setUp(env)
	}

	testscript.Run(t, p)
}

// noEngineOnWindows is a named pipe that does not exist.
const noEngineOnWindows = "npipe:////./pipe/ddsctl-no-engine"

// noEngine returns the address of a socket that does not exist. On macOS, one in t.TempDir would be too long.
func noEngine(t *testing.T) string {
	t.Helper()
	if runtime.GOOS == "windows" {
		return noEngineOnWindows
	}
	dir, err := os.MkdirTemp("", "") //nolint:usetesting // the path of a socket must be short
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	return "unix://" + filepath.Join(dir, "no-engine.sock")
}

// TestScripts runs the scripts that need no engine, and makes sure that they find none.
func TestScripts(t *testing.T) {
	for _, folder := range suites(t, false) {
		t.Run(filepath.Base(folder), func(t *testing.T) {
			p := params(folder)
			p.Setup = func(env *testscript.Env) error {
				env.Setenv("DOCKER_HOST", noEngine(t))
				env.Setenv("LANG", "C") // the same output on every system
				return nil
			}
			runScripts(t, p)
		})
	}
}

// builtDir is the folder in which built puts the binary, or "" if it was not needed.
var builtDir string

// built builds ddsctl once like a release, for tests that inspect the file or kill the process.
var built = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "ddsctl-built-*")
	if err != nil {
		return "", err
	}
	builtDir = dir
	return programtest.Build(context.Background(), dir)
})

func writeFile(path, text string) error { return os.WriteFile(path, []byte(text), 0o600) }

package cataloguetest

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

const pythonLibrary = "../images/python/files"

func TestAMistakeInTheSettingsOfATierIsNamedWithItsLine(t *testing.T) {
	file := filepath.ToSlash(filepath.Join(t.TempDir(), "tier.yaml"))
	read := fmt.Sprintf("import tier_settings\ntier_settings.FILE = %q\n", file) +
		"try:\n    print(tier_settings.read())\nexcept SystemExit as error:\n    print(error)\n"

	for text, want := range map[string]string{
		"calls:\n- url: http://a/\n  timeout: 1.5s # long\n": "url='http://a/', timeout=1.5",
		"calls:\n  - {url: 'http://a/', budget: 0.1}\n":      "tier.yaml:2: unknown key budget",
		"\nwork: 5\n":                 "tier.yaml:2: write a time such as",
		")( syntax error {\n":         "tier.yaml:1: write KEY: VALUE",
		"calls:\n  - {timeout: 1s}\n": "each call needs a url",
	} {
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
		require.Contains(t, ostest.Python(t, read, pythonLibrary), want)
	}
}

func TestATierStopsAProgramThatIsInAnEndlessLoop(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs the CPU clocks of threads")
	}
	const script = `
import email.message, socket, threading
import runaway, tier, tier_server, tier_settings
runaway.MAX_TOTAL = 0.3
program = tier.load("code/testdata/programs/endless_service.py")
service = tier_server.Service("gateway", tier_settings.Settings(), program)
caller, _other = socket.socketpair()
def request():
    statuses.append(service.respond(email.message.Message(), caller).status)
statuses, threads = [], [threading.Thread(target=request) for _ in range(3)]
for step in threading.Thread.start, threading.Thread.join:
    list(map(step, threads))
request()
print(statuses)
`

	printed := ostest.Python(t, script, pythonLibrary)

	require.Regexp(t, `(?s)endless_service.py", line \d+.*EndlessLoop: requests keep the CPU busy`, printed)
	require.Contains(t, printed, "[500, 500, 500, 500]")
}

func TestATierCountsASuccessWhoseCallHasNotSucceeded(t *testing.T) {
	const script = `
import email.message, socket
import tier_server, tier_settings
caller, _other = socket.socketpair()
for calls in [], [tier_settings.CallSettings("http://shop/")]:
    service = tier_server.Service("gateway", tier_settings.Settings(calls=calls), lambda request: None)
    service.respond(email.message.Message(), caller)
    print(service.metrics.page())
`

	printed := ostest.Python(t, script, pythonLibrary)

	require.Regexp(t, `(?s)\ntier_incomplete_total 0\.0\n.*\ntier_incomplete_total 1\.0\n`, printed)
}

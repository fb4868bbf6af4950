package repotest

import (
	"archive/zip"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

func setUp(t *testing.T, programs map[string]string, env ...string) (words string, err error) {
	t.Helper()
	return runScript(t, ".ci/setup", programs, env...)
}

// emptyDebian returns a folder that stands in for the root folder of a Debian machine without sockets.
func emptyDebian(t *testing.T) string {
	dir, err := os.MkdirTemp("", "") //nolint:usetesting // the path of a socket must be short
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })

	for _, folder := range []string{"etc", "run", "var/log", "var/run"} {
		require.NoError(t, os.MkdirAll(filepath.Join(dir, folder), 0o755))
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "etc/os-release"), []byte("ID=debian\n"), 0o600))
	return dir
}

// runScript runs a script with a simulated machine: the programs in the map come before the real ones in PATH.
func runScript(t *testing.T, line string, programs map[string]string, env ...string) (words string, err error) {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("needs a Unix shell, which Windows and Wine lack")
	}
	bash, err := exec.LookPath("bash")
	if err != nil {
		t.Skip("no bash here")
	}
	dir := t.TempDir()
	// The real go command leaves files in HOME, even after it has exited.
	stubs := map[string]string{"go": "exit 0"}
	maps.Copy(stubs, programs)
	for name, script := range stubs {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("#!"+bash+"\n"+script+"\n"), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	args := strings.Fields(line)
	args[0] = root + "/" + args[0]
	cmd := exec.CommandContext(t.Context(), bash, args...)
	cmd.Env = append(os.Environ(), "PATH="+dir+string(os.PathListSeparator)+os.Getenv("PATH"), "HOME="+dir, "XDG_RUNTIME_DIR="+dir, "DOCKER_HOST=")
	cmd.Env = append(cmd.Env, "DDSCTL_SETUP_ROOT="+emptyDebian(t))
	cmd.Env = append(cmd.Env, env...)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// A user other than root, on a machine whose engine responds or does not. curl fails as well, because it checks the
// sockets.
var (
	person  = `case $1 in -un) echo ada ;; *) echo 1000 ;; esac`
	answers = `exit 0`
	silent  = `exit 1`
)

func system(name string) string { return "echo " + name }

// asRoot adds the programs that root has on Debian. Its apt-get installs nothing.
func asRoot(programs map[string]string) map[string]string {
	maps.Copy(programs, map[string]string{
		"uname": system("Linux"), "id": "echo 0", "apt-get": "exit 0", "apt-cache": "exit 0", "dpkg": "echo amd64",
	})
	return programs
}

func TestSetUpSaysNothingWhenThereIsNothingToDo(t *testing.T) {
	for _, name := range []string{"Linux", "Darwin"} {
		words, err := setUp(t, map[string]string{"uname": system(name), "id": person, "docker": answers, "curl": silent})
		if err != nil || words != "" {
			t.Errorf("%s: %v, with the output %q", name, err, words)
		}
	}
}

func TestSetUpFindsAnEngineWithoutTheDockerCommandByItsSocket(t *testing.T) {
	// Docker's client fails, as on a machine that has only Podman. curl succeeds for one socket only.
	words, err := setUp(t, map[string]string{"uname": system("Linux"), "id": person, "docker": silent,
		"curl": `[[ "$*" == *podman.sock* ]]`}, "DOCKER_HOST=unix:///run/user/1000/podman.sock")
	if err != nil || words != "" {
		t.Errorf("%v, with the output %q", err, words)
	}
}

func TestSetUpSaysWhatToDoWhereNoEngineAnswers(t *testing.T) {
	cases := map[string]struct {
		system string
		env    string
		want   string
	}{
		"macOS":                         {system: "Darwin", want: "Docker Desktop"},
		"another system":                {system: "Plan9", want: "DOCKER_HOST"},
		"an engine named, on Linux":     {system: "Linux", env: "DOCKER_HOST=tcp://127.0.0.1:1", want: "unset DOCKER_HOST"},
		"a socket named, and not there": {system: "Linux", env: "DOCKER_HOST=unix:///nowhere.sock", want: "unix:///nowhere.sock"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			words, err := setUp(t, map[string]string{"uname": system(c.system), "id": person, "docker": silent, "curl": silent}, c.env)
			if err == nil {
				t.Errorf("it succeeded with the output %q", words)
			}
			if !strings.HasPrefix(words, "setup: ") || !strings.Contains(words, c.want) {
				t.Errorf("the output %q does not contain %q", words, c.want)
			}
		})
	}
}

func TestSetUpOfARootThatNamesASilentEngineStartsNoOther(t *testing.T) {
	// apt-get and dockerd must not be called. Each of them would leave a file.
	trace := filepath.Join(t.TempDir(), "called")
	call := "echo called >> " + trace
	programs := asRoot(map[string]string{"docker": silent, "curl": silent, "dockerd": call})
	words, err := setUp(t, programs, "DOCKER_HOST=tcp://127.0.0.1:1")
	if err == nil || !strings.Contains(words, "unset DOCKER_HOST") {
		t.Errorf("%v, with the output %q", err, words)
	}
	if _, err := os.Stat(trace); err == nil {
		t.Error("it started an engine of its own")
	}
}

func TestSetUpTellsAUserWhoMayNotUseTheSocketToJoinTheGroup(t *testing.T) {
	ostest.NeedsUnix(t, "a socket's permissions")
	if os.Geteuid() == 0 {
		t.Skip("root may use every socket")
	}
	machine := emptyDebian(t)
	path := filepath.Join(machine, "var/run/docker.sock")
	socket, err := net.Listen("unix", path)
	require.NoError(t, err)
	defer socket.Close()
	require.NoError(t, os.Chmod(path, 0))

	programs := map[string]string{"uname": system("Linux"), "id": person, "docker": silent, "curl": silent}
	words, err := setUp(t, programs, "DDSCTL_SETUP_ROOT="+machine)

	require.Error(t, err, words)
	require.Contains(t, words, "sudo usermod -aG docker ada")
}

func TestSetUpInstallsTheGoThatGoModNames(t *testing.T) {
	t.Chdir(root)
	toolchain := regexp.MustCompile(`(?m)^toolchain (go\S+)$`).FindStringSubmatch(read(t, "go.mod"))
	require.NotNil(t, toolchain, "without this line, an older Go downloads a release that lacks security fixes")
	require.Contains(t, read(t, ".ci/setup"), "local version="+toolchain[1]+" ")
}

func TestSetUpNamesDockersSnap(t *testing.T) {
	for info, refused := range map[string]bool{
		"/var/snap/docker/common/var-lib-docker [name=apparmor name=cgroupns]": true,
		"/var/snap/docker/common/var-lib-docker [name=cgroupns]":               false,
		"/var/lib/docker [name=apparmor name=cgroupns]":                        false,
	} {
		docker := "echo '" + info + "'"
		words, err := setUp(t, map[string]string{"uname": system("Linux"), "id": person, "docker": docker})
		require.Equal(t, refused, err != nil, "%s: %s", info, words)
		require.Equal(t, refused, strings.Contains(words, "sudo snap remove docker"), "%s: %s", info, words)
	}
}

func TestSetUpSaysWhyGoCannotBuildThis(t *testing.T) {
	words, err := setUp(t, map[string]string{"uname": system("Linux"), "id": person, "docker": answers, "go": "echo go.mod requires go 9 >&2; exit 1"})
	if err == nil || !strings.Contains(words, "go.mod requires go 9") || !strings.Contains(words, "go.dev/dl") {
		t.Errorf("%v, with the output %q", err, words)
	}
}

func TestSetUpOffersTheInstalledGoIfTheToolchainCannotBeFetched(t *testing.T) {
	machine := machineWith(answers)
	machine["go"] = `[ "$GOTOOLCHAIN" = local ] || { echo checksum database disabled by GOSUMDB=off >&2; exit 1; }`

	words, err := setUp(t, machine, "GOTOOLCHAIN=auto")
	require.Error(t, err, words)
	require.Regexp(t, `(?s)GOSUMDB=off.*make lab GOTOOLCHAIN=local\n$`, words)
	require.NotContains(t, words, "newer Go")

	words, err = setUp(t, machine, "GOTOOLCHAIN=local")
	require.NoError(t, err, words)
}

func TestSetUpReplacesAnOldGoOnlyWithTheExpectedDownload(t *testing.T) {
	for _, program := range []string{"curl", "unzip", "sha256sum", "basenc"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("needs " + program)
		}
	}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		archive := zip.NewWriter(w)
		archive.Create("golang.org/toolchain@" + strings.TrimSuffix(path.Base(r.URL.Path), ".zip") + "/bin/go")
		archive.Close()
	}))
	defer proxy.Close()
	for version, old := range map[string]bool{"go1.9": true, "go1.19.8": true, "go1.20": true, "go1.21.0": false, "go1.26.8": false} {
		machine := emptyDebian(t)
		programs := asRoot(map[string]string{"docker": answers, "go": "echo go version " + version + " linux/amd64"})
		words, err := setUp(t, programs, "GOPROXY="+proxy.URL+",direct", "DDSCTL_SETUP_ROOT="+machine)
		require.Equal(t, old, err != nil, "%s: %s", version, words)
		require.Equal(t, old, strings.Contains(words, "does not have the checksum"), "%s: %s", version, words)
		left, err := filepath.Glob(filepath.Join(machine, "usr/local/*/*"))
		require.NoError(t, err)
		require.Empty(t, left, version)
	}
}

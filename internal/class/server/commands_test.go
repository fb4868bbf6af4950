//go:build unix

package server

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace/imagefile"
)

// echoing stands in for ddsctl, and prints its arguments.
const echoing = "#!/bin/sh\nprintf '[%s]' \"$@\"\n"

// laptop is a student's machine with an empty home folder, and a class server with its own certificate.
type laptop struct {
	StudentShell
	t                 *testing.T
	shell, home, path string
	files             Downloads
	resumed           atomic.Bool
}

func newLaptop(t *testing.T, system StudentSystem, shell string, needs ...string) *laptop {
	for _, program := range append(needs, shell, "curl") {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("needs " + program)
		}
	}
	l := &laptop{t: t, shell: shell, home: filepath.Join(t.TempDir(), "Ada Lovelace"), path: t.TempDir()}
	require.NoError(t, os.Mkdir(l.home, 0o700))
	curl, _ := exec.LookPath("curl")
	require.NoError(t, os.Symlink(curl, filepath.Join(l.path, "curl.exe")))
	require.NoError(t, os.WriteFile(filepath.Join(l.path, "ddsctl"), []byte(echoing), 0o700))

	var images bytes.Buffer
	require.NoError(t, imagefile.Pack(&images, imagefile.Contents{Arch: "amd64"}, strings.NewReader("layers")))
	offered := t.TempDir()
	for name, text := range map[string]string{
		"ddsctl-linux-amd64":       echoing + "# linux",
		"ddsctl-darwin-amd64":      echoing + "# darwin",
		"ddsctl-windows-amd64.exe": echoing + "# windows",
		"course.tar.gz":            images.String(),
	} {
		require.NoError(t, os.WriteFile(filepath.Join(offered, name), []byte(text), 0o600))
	}
	var err error
	l.files, err = ScanDownloads(t.Context(), offered, func(string, ...any) {})
	require.NoError(t, err)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		l.resumed.CompareAndSwap(false, r.Header.Get("Range") != "")
		http.ServeFile(w, r, filepath.Join(offered, r.URL.Path))
	}))
	t.Cleanup(server.Close)
	address := func(f Download) string { return server.URL + "/" + f.Name }
	l.StudentShell = StudentShell{StudentSystem: system, URL: address, SelfSigned: true}
	return l
}

func (l *laptop) paste(commands string) (string, error) {
	cmd := exec.CommandContext(l.t.Context(), l.shell, "-c", commands)
	cmd.Dir = l.home
	cmd.Env = append(os.Environ(), "HOME="+l.home, "PATH="+l.path+":"+os.Getenv("PATH"), "no_proxy=*")
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (l *laptop) file(name string) string { return filepath.Join(l.home, "ddsctl", name) }

func (l *laptop) text(name string) string {
	text, err := os.ReadFile(l.file(name))
	require.NoError(l.t, err)
	return string(text)
}

func TestTheCommandsWorkInTheStudentsShell(t *testing.T) {
	for _, c := range []struct{ system, shell, checksum, program string }{
		{"linux", "bash", "sha256sum", "ddsctl"},
		{"darwin", "bash", "shasum", "ddsctl"},
		{"darwin", "zsh", "shasum", "ddsctl"},
		{"windows", "pwsh", "pwsh", "ddsctl.exe"},
	} {
		t.Run(c.system+" with "+c.shell, func(t *testing.T) {
			t.Parallel()
			l := newLaptop(t, StudentSystem{OS: c.system, Arch: "amd64"}, c.shell, c.checksum)
			programs := l.files.Programs(c.system, "amd64")
			part := l.file(partial(programs[0]))
			require.NoError(t, os.MkdirAll(filepath.Dir(part), 0o700))

			require.NoError(t, os.WriteFile(part, []byte("wrong"), 0o600))
			out, err := l.paste(l.Install(programs))
			require.Error(t, err, out)
			require.NoFileExists(t, l.file(c.program), "a damaged program is not installed")

			require.NoError(t, os.WriteFile(part, []byte(echoing[:5]), 0o600))
			l.resumed.Store(false)
			if len(programs) > 1 { // it has arrived in an earlier try
				require.NoError(t, os.WriteFile(l.file(partial(programs[1])), []byte(echoing+"# linux"), 0o600))
			}
			const name = "Ada O'Neil’s $HOME `id` \\ !"
			const link = "https://192.0.2.1:8443/join#token=a%26ca=b%26^_"
			images := l.files.Images("amd64")
			out, err = l.paste(l.Install(programs) + "\n" + l.Import(images) + "\n" + l.Join(link, name))
			require.NoError(t, err, out)
			require.True(t, l.resumed.Load())
			require.Equal(t, echoing+"# "+c.system, l.text(c.program))
			if c.system != "linux" {
				require.Equal(t, echoing+"# linux", l.text("ddsctl-linux-amd64"))
			}
			require.Contains(t, out, "[image][import]["+partial(images[0])+"]")
			require.NoFileExists(t, l.file(partial(images[0])))
			require.Contains(t, out, "[class][join]["+link+"][--name]["+name+"]")
		})
	}
}

func TestCurlVerifiesACertificateThatItCanVerify(t *testing.T) {
	l := newLaptop(t, StudentSystem{OS: "linux", Arch: "amd64"}, "bash")
	l.SelfSigned = false
	out, err := l.paste(l.Install(l.files.Programs("linux", "amd64")))
	require.Error(t, err)
	require.Contains(t, out, "certificate")
}

// Package ostest lets tests run on every operating system, and under Wine. It also keeps tests apart from the user's
// files, and decides whether those that need an engine run.
package ostest

import (
	"errors"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
)

// Symlink creates a symbolic link, or skips the test if this system makes none.
func Symlink(t testing.TB, target, link string) {
	t.Helper()
	if !TrySymlink(t, target, link) {
		t.Skip("no symbolic links: Wine lacks them, and Windows allows them only to some accounts")
	}
}

// TrySymlink creates a symbolic link, and reports whether this system could.
func TrySymlink(t testing.TB, target, link string) bool {
	t.Helper()
	err := os.Symlink(target, link)
	if err == nil {
		_, err = os.Readlink(link) // Wine reports success without a link
	}
	if err != nil && runtime.GOOS != "windows" {
		t.Fatal(err)
	}
	return err == nil
}

// NeedsUnix skips the test on Windows. The feature is what the test needs, such as "a Unix shell".
func NeedsUnix(t testing.TB, feature string) {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skipf("needs %s, which Windows and Wine lack", feature)
	}
}

// NeedsGo skips the test if it runs as a Windows program without the go command.
func NeedsGo(t testing.TB) {
	t.Helper()
	if _, err := exec.LookPath("go"); err != nil && runtime.GOOS == "windows" {
		t.Skip("needs go.exe, which Wine lacks")
	}
}

// NeedsUnixSockets skips the test if this system cannot create Unix sockets. Windows can.
func NeedsUnixSockets(t testing.TB) {
	t.Helper()
	const unsupportedFamily = syscall.Errno(10047) // WSAEAFNOSUPPORT
	if _, err := net.Dial("unix", filepath.Join(t.TempDir(), "none")); errors.Is(err, unsupportedFamily) {
		t.Skip("needs Unix sockets, which Wine lacks")
	}
}

// NotFound returns this system's text for the error of opening a file that does not exist.
func NotFound(t testing.TB, name string) string {
	t.Helper()
	_, err := os.Stat(name)
	if !errors.Is(err, fs.ErrNotExist) {
		t.Fatalf("%s must not exist: %v", name, err)
	}
	return errors.Unwrap(err).Error()
}

// LockFiles returns the names in a folder for locks. On Windows, it omits the empty files that released locks leave.
func LockFiles(dir string) (names []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, entry := range entries {
		info, err := os.Stat(filepath.Join(dir, entry.Name())) // the entry's size can be old on Windows
		if err != nil || info.Size() > 0 || runtime.GOOS != "windows" {
			names = append(names, entry.Name())
		}
	}
	return names, err
}

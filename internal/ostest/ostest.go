// Package ostest lets tests run on every operating system, and under Wine.
package ostest

import (
	"os"
	"runtime"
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

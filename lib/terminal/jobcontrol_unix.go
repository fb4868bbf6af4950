//go:build unix

package terminal

import "golang.org/x/sys/unix"

// This file finds out whether Ctrl-Z can suspend this process.

// CanSuspend reports whether this process belongs to a job of a shell. Under `ssh -t` or as the command of a terminal,
// it is in the group of its session's leader instead: the kernel ignores SIGTSTP there, and nothing sends SIGCONT.
func CanSuspend() bool {
	session, errSession := unix.Getsid(0)
	group, errGroup := unix.Getpgid(0)
	return errSession == nil && errGroup == nil && group != session
}

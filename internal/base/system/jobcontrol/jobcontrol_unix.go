//go:build unix

// Package jobcontrol finds out whether Ctrl-Z can suspend this process.
package jobcontrol

import "golang.org/x/sys/unix"

// Available reports whether this process belongs to a job of a shell. Under `ssh -t` or as the command of a terminal,
// it is in the group of its session's leader instead: the kernel ignores SIGTSTP there, and nothing sends SIGCONT.
func Available() bool {
	session, errSession := unix.Getsid(0)
	group, errGroup := unix.Getpgid(0)
	return errSession == nil && errGroup == nil && group != session
}

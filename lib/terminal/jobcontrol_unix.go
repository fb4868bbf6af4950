//go:build unix

package terminal

import "golang.org/x/sys/unix"

// This file finds out how the job control of a shell affects this process.

// CanSuspend reports whether this process belongs to a job of a shell. Under `ssh -t` or as the command of a terminal,
// it is in the group of its session's leader instead: the kernel ignores SIGTSTP there, and nothing sends SIGCONT.
func CanSuspend() bool {
	session, errSession := unix.Getsid(0)
	group, errGroup := unix.Getpgid(0)
	return errSession == nil && errGroup == nil && group != session
}

// InBackground reports whether another job has the terminal, as after & or under timeout in a script. The kernel stops
// this process then if it reads a key or changes the terminal's mode.
func InBackground(fd uintptr) bool {
	owner, errOwner := unix.IoctlGetInt(int(fd), unix.TIOCGPGRP) // fails if job control does not apply
	group, errGroup := unix.Getpgid(0)
	return errOwner == nil && errGroup == nil && owner != group
}

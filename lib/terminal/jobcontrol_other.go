//go:build !unix

package terminal

// CanSuspend returns false, because this system cannot suspend a process.
func CanSuspend() bool { return false }

// InBackground returns false, because this system has no jobs.
func InBackground(uintptr) bool { return false }

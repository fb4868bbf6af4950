//go:build !unix

package terminal

// CanSuspend returns false, because this system cannot suspend a process.
func CanSuspend() bool { return false }

//go:build !unix

package jobcontrol

// Available returns false, because this system cannot suspend a process.
func Available() bool { return false }

//go:build !unix

package suspension

// Listen does nothing, because this system does not tell a process that it was suspended.
func Listen() {}

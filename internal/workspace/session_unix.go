//go:build !windows

package workspace

import "syscall"

// ownSession starts a process in a session of its own, so that closing the terminal does not end it.
func ownSession() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setsid: true} }

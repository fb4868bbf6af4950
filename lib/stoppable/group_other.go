//go:build !unix

package stoppable

import (
	"os/exec"
	"syscall"
)

// Group leaves the command unchanged, because this system has no process groups.
func Group(*exec.Cmd) {}

// Signal kills a started command, because this system has no signals.
func Signal(cmd *exec.Cmd, _ syscall.Signal) error { return cmd.Process.Kill() }

//go:build unix

package stoppable

import (
	"errors"
	"os/exec"
	"syscall"
)

// Group makes the command start as the leader of a process group, so that Signal also reaches its child processes.
func Group(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// Signal sends a signal to the group of a started command. It is not an error if the group no longer exists.
func Signal(cmd *exec.Cmd, signal syscall.Signal) error {
	if err := syscall.Kill(-cmd.Process.Pid, signal); !errors.Is(err, syscall.ESRCH) {
		return err
	}
	return nil
}

//go:build !unix

package program

import "os/exec"

// interruptible leaves the command as it is: it is killed when its context ends.
func interruptible(*exec.Cmd) {}

// trusts always returns true, because a folder's mode does not show who can write to it on this platform. Programs are installed in folders that others cannot write to.
func (s Self) trusts(string) bool { return true }

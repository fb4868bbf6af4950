package workspace

import "syscall"

// ownSession detaches a process from the console, with DETACHED_PROCESS and a process group of its own.
func ownSession() *syscall.SysProcAttr {
	const detached = 0x00000008
	return &syscall.SysProcAttr{CreationFlags: detached | syscall.CREATE_NEW_PROCESS_GROUP}
}

package node

import (
	"errors"
	"fmt"
	"os"
	"runtime"

	"golang.org/x/sys/unix"
)

// crash makes the kernel kill process 1 when this process ends. It calls ready as soon as that is certain. A plain SIGKILL
// has no effect on process 1 if it comes from the same PID namespace.
func crash(ready func()) error {
	// The engine starts the program in another container's PID namespace, which gives it a parent outside of it.
	if os.Getppid() != 0 || os.Getpid() == 1 {
		return errors.New("crash only runs as a container beside a node: use `ddsctl fault inject kill NODE --restart policy`")
	}
	runtime.LockOSThread() // the tracer is this thread, which must live until ready has returned
	if _, _, errno := unix.Syscall6(unix.SYS_PTRACE, unix.PTRACE_SEIZE, 1, 0, unix.PTRACE_O_EXITKILL, 0, 0); errno != 0 {
		return fmt.Errorf("trace the node's first process: %w", errno)
	}
	ready()
	return nil
}

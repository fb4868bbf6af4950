// Package clock shifts the wall clock of a container's programs, and of no others. It runs in another container that shares the first one's
// process namespace and has the capability SYS_PTRACE.
//
//	err := clock.Serve(ctx, -2*time.Hour, ready) // until ctx ends
//
// Programs read the clock with functions that the kernel maps into each process, the vDSO. Serve replaces them in the memory of each process, and
// follows the processes with ptrace to do the same in those that they start. The kernel's own clock is unchanged: system calls, the times of files
// and timers use it.
//
// Meanwhile, each reading of the clock is a system call, signals and new processes take a little longer, and Serve uses
// up to 5 % of a processor.
package clock

// Command processors runs a command whose processes all see more processors than the machine has:
//
//	processors COUNT COMMAND [ARGUMENT]...
//
// It answers their system call sched_getaffinity, with which Go, the JVM, ffmpeg and most other programs size their
// pools. Every descendant inherits this, so with a container engine as the command, it holds in all containers. It
// needs root. .ci/platforms/laptop uses it, and also replaces the files in /sys that have the same number.
package main

import (
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"strconv"
	"unsafe"

	"golang.org/x/sys/unix"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "processors:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) < 2 {
		return errors.New("usage: processors COUNT COMMAND [ARGUMENT]")
	}
	count, err := strconv.Atoi(args[0])
	if err != nil || count < 1 || count > wordBits {
		return fmt.Errorf("the count is %q, and must be a number from 1 to %d", args[0], wordBits)
	}
	cmd := exec.Command(args[1], args[2:]...) //nolint:noctx // it runs until it gets a signal
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, unix.SIGTERM, unix.SIGINT)

	runtime.LockOSThread() // a filter belongs to one thread, and to the processes that this thread starts
	listener, err := intercept()
	if err != nil {
		return err
	}
	failed := make(chan error, 2)
	go func() { failed <- answer(listener, math.MaxUint64>>(wordBits-count)) }()
	if err := cmd.Start(); err != nil {
		return err
	}
	go func() { _ = cmd.Process.Signal(<-signals) }()
	go func() { failed <- cmd.Wait() }()
	return <-failed
}

// The mask of processors is one word.
const (
	wordBytes = 8
	wordBits  = 8 * wordBytes
)

// intercept installs a seccomp filter for sched_getaffinity, and returns the file at which these calls wait.
func intercept() (listener uintptr, err error) {
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}, // the number of the call
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_SCHED_GETAFFINITY, Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_USER_NOTIF},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	// Without the second flag, a signal would interrupt the call, which programs do not expect.
	const flags = unix.SECCOMP_FILTER_FLAG_NEW_LISTENER | unix.SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
	listener, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, flags,
		uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return 0, fmt.Errorf("install a seccomp filter, which needs root and Linux 5.19: %w", errno)
	}
	return listener, nil
}

// call and result are the structures seccomp_notif and seccomp_notif_resp of seccomp_unotify(2).
type (
	call struct {
		id   uint64
		pid  uint32
		_    [20]byte // flags, number, architecture, instruction pointer
		args [6]uint64
	}
	result struct {
		id    uint64
		value int64
		errno int32
		_     uint32
	}
)

// answer writes the mask into the memory of each caller, and lets its call return.
func answer(listener uintptr, mask uint64) error {
	from := []unix.Iovec{{Base: (*byte)(unsafe.Pointer(&mask)), Len: wordBytes}}
	for {
		var c call
		_, _, errno := unix.Syscall(unix.SYS_IOCTL, listener, unix.SECCOMP_IOCTL_NOTIF_RECV,
			uintptr(unsafe.Pointer(&c)))
		if errno == unix.EINTR || errno == unix.ENOENT { // ENOENT: the caller has ended
			continue
		}
		if errno != 0 {
			return fmt.Errorf("receive a system call: %w", errno)
		}
		size, to := c.args[1], []unix.RemoteIovec{{Base: uintptr(c.args[2]), Len: wordBytes}}
		r := result{id: c.id, value: wordBytes}
		if size < wordBytes {
			r.errno = -int32(unix.EINVAL)
		} else if _, err := unix.ProcessVMWritev(int(c.pid), from, to, 0); err != nil {
			r.errno = -int32(unix.EFAULT)
		}
		// This only fails if the caller has ended.
		_, _, _ = unix.Syscall(unix.SYS_IOCTL, listener, unix.SECCOMP_IOCTL_NOTIF_SEND, uintptr(unsafe.Pointer(&r)))
	}
}

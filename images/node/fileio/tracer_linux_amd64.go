package fileio

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/images/node/beside"
)

// tracer follows the threads of a node with ptrace. All its methods have to run on the same thread.
type tracer struct {
	fault Fault
	alarm alarm

	waiting []wait       // in the order in which they end
	failing map[int]bool // threads whose system call was replaced by none, and has to return the error
	over    bool         // further accesses are not affected
	noted   bool         // hitFile exists
}

// wait is a thread that waits before its system call.
type wait struct {
	thread int
	until  time.Time
}

// Requests, options and values of ptrace that Go's package does not have.
const (
	getSyscallInfo = 0x420e
	isEntry        = 1
	isExit         = 2
	archX86        = 0xc000003e  // AUDIT_ARCH_X86_64
	isSyscall      = 0x80        // is added to SIGTRAP
	callNumber     = 15 * 8      // offset of orig_rax in struct user
	callResult     = 10 * 8      // offset of rax
	noCall         = ^uintptr(0) // the number of no system call
)

// syscallInfo is the start of the kernel's struct ptrace_syscall_info before a system call.
type syscallInfo struct {
	Op      uint8
	_       [3]uint8
	Arch    uint32
	_, _    uint64 // instruction and stack pointer
	Number  uint64
	Args    [6]uint64
	Ignored uint64
}

func info(thread int) (syscallInfo, error) {
	var s syscallInfo
	_, _, code := syscall.Syscall6(syscall.SYS_PTRACE, getSyscallInfo, uintptr(thread),
		unsafe.Sizeof(s), uintptr(unsafe.Pointer(&s)), 0, 0)
	if code != 0 {
		return s, code
	}
	return s, nil
}

func setRegister(thread int, offset, value uintptr) error {
	_, _, code := syscall.Syscall6(syscall.SYS_PTRACE, syscall.PTRACE_POKEUSR, uintptr(thread), offset, value, 0, 0)
	if code != 0 {
		return code
	}
	return nil
}

// spread follows the node's processes that are not known, and returns the new known ones.
func (t *tracer) spread(known map[int]bool) (map[int]bool, error) {
	now := map[int]bool{}
	for _, pid := range beside.Numbers("/proc") {
		if known[pid] {
			now[pid] = true
			continue
		}
		if !beside.InNode(pid) {
			continue
		}
		if err := t.follow(pid); err != nil {
			return now, err
		}
		now[pid] = true
	}
	return now, nil
}

// follow follows all threads of a process.
func (t *tracer) follow(pid int) error {
	folder := beside.Threads(pid)
	for again := true; again; {
		again = false
		for _, thread := range beside.Numbers(folder) {
			if follower(thread) == unix.Gettid() || beside.Ended(folder, thread) {
				continue
			}
			err := beside.Ptrace(unix.PTRACE_SEIZE, thread, beside.Follow|unix.PTRACE_O_TRACESYSGOOD)
			if err == nil {
				err = beside.Ptrace(unix.PTRACE_INTERRUPT, thread, 0)
			}
			switch {
			case err == nil:
				again = true // it may have started others before
			case !beside.Ended(folder, thread) && follower(thread) != unix.Gettid():
				return fmt.Errorf("follow process %d: %w", pid, err)
			}
		}
	}
	return nil
}

// follower returns the ID of the thread that follows a thread with ptrace, or 0.
func follower(thread int) int {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", thread))
	if err != nil {
		return 0
	}
	return tracerOf(status)
}

// handle waits until something has happened to a thread, or until it is woken up.
func (t *tracer) handle() {
	var status syscall.WaitStatus
	thread, err := syscall.Wait4(-1, &status, syscall.WALL, nil)
	switch {
	case errors.Is(err, syscall.ECHILD): // the node's programs have ended
		time.Sleep(scanInterval)
	case err != nil:
	case status.Stopped():
		t.stopped(thread, status.StopSignal(), int(status>>16))
	default:
		delete(t.failing, thread)
	}
}

// stopped handles a stop. The event is 0 if the thread receives a signal or makes a system call.
func (t *tracer) stopped(thread int, signal syscall.Signal, event int) {
	switch {
	case event == unix.PTRACE_EVENT_STOP && beside.IsJobControl(signal):
		_ = beside.Ptrace(unix.PTRACE_LISTEN, thread, 0) // fails if it was killed, like all others
	case event != 0:
		resume(thread, 0)
	case signal == syscall.SIGTRAP|isSyscall:
		t.called(thread)
	default:
		resume(thread, signal)
	}
}

// resume continues a thread until its next system call begins or ends.
func resume(thread int, signal syscall.Signal) {
	_ = beside.Ptrace(unix.PTRACE_SYSCALL, thread, uintptr(signal))
}

// called handles the beginning or the end of a system call.
func (t *tracer) called(thread int) {
	s, err := info(thread)
	if err == nil && s.Op == isExit && t.failing[thread] {
		delete(t.failing, thread)
		_ = setRegister(thread, callResult, uintptr(-t.fault.Errno)) // two's complement
	}
	if err != nil || t.over || s.Op != isEntry || s.Arch != archX86 || !t.hit(thread, s) {
		resume(thread, 0)
		return
	}
	if !t.noted {
		t.noted = os.WriteFile(hitFile, nil, 0o600) == nil
	}
	if t.fault.Errno != 0 && setRegister(thread, callNumber, noCall) == nil {
		t.failing[thread] = true
	}
	if t.fault.Delay == 0 {
		resume(thread, 0)
		return
	}
	t.waiting = append(t.waiting, wait{thread: thread, until: time.Now().Add(t.fault.Delay)})
	time.AfterFunc(t.fault.Delay, t.alarm.ring)
}

func (t *tracer) hit(thread int, s syscallInfo) bool {
	access, name := s.file(thread)
	return name != "" && t.fault.affects(access, name) &&
		(t.fault.Probability == 0 || rand.Float64() < t.fault.Probability)
}

// release continues the threads that have waited long enough.
func (t *tracer) release() {
	for len(t.waiting) > 0 && (t.over || !time.Now().Before(t.waiting[0].until)) {
		resume(t.waiting[0].thread, 0)
		t.waiting = t.waiting[1:]
	}
}

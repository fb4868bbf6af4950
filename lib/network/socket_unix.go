//go:build unix

package network

import (
	"errors"
	"syscall"

	"golang.org/x/sys/unix"
)

var (
	noPort      = []syscall.Errno{syscall.EADDRNOTAVAIL}
	inUse       = []syscall.Errno{syscall.EADDRINUSE}
	refused     = []syscall.Errno{syscall.ECONNREFUSED}
	reset       = []syscall.Errno{syscall.ECONNRESET, syscall.EPIPE, syscall.ECONNABORTED}
	unreachable = []syscall.Errno{syscall.EHOSTUNREACH, syscall.ENETUNREACH, syscall.EHOSTDOWN}
)

func peek(fd uintptr) (ended, data bool) {
	var one [1]byte
	n, _, err := unix.Recvfrom(int(fd), one[:], unix.MSG_PEEK|unix.MSG_DONTWAIT)
	data = err == nil && n > 0
	return !data && !errors.Is(err, unix.EAGAIN) && !errors.Is(err, unix.EINTR), data
}

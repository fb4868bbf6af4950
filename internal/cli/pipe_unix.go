//go:build unix

package cli

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"
)

// closedPipe returns the standard output or the standard error if it is a pipe without a reader, or else nil.
func closedPipe() *os.File {
	polled := []unix.PollFd{
		{Fd: int32(unix.Stdout), Events: unix.POLLOUT},
		{Fd: int32(unix.Stderr), Events: unix.POLLOUT},
	}
	_, err := unix.Poll(polled, 0)
	for errors.Is(err, unix.EINTR) {
		_, err = unix.Poll(polled, 0)
	}

	for i, file := range []*os.File{os.Stdout, os.Stderr} {
		if polled[i].Revents&(unix.POLLERR|unix.POLLHUP) != 0 {
			return file
		}
	}
	return nil
}

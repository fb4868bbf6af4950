//go:build linux || darwin

package terminal

import "golang.org/x/sys/unix"

type settings = unix.Termios

func read(fd int) (*settings, error) {
	s, err := unix.IoctlGetTermios(fd, readRequest)
	if err != nil {
		return nil, err
	}

	s.Lflag &^= unix.PENDIN // Darwin sets it when a terminal leaves raw mode, and clears it at the next key
	return s, nil
}

package terminal

import "golang.org/x/sys/unix"

const readRequest = unix.TIOCGETA

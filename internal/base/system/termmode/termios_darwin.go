package termmode

import "golang.org/x/sys/unix"

const readRequest = unix.TIOCGETA

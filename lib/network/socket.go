package network

import (
	"crypto/tls"
	"errors"
	"net"
	"slices"
	"syscall"
)

// This file hides how operating systems differ in their sockets. Windows has error codes of its own, so that
// errors.Is(err, syscall.ECONNREFUSED) is never true there.

// NoPort reports whether an error means that this machine has no free port for a connection.
func NoPort(err error) bool { return isAny(err, noPort) }

// InUse reports whether an error means that something else listens at the address.
func InUse(err error) bool { return isAny(err, inUse) }

// Refused reports whether an error means that nothing listens at the address.
func Refused(err error) bool { return isAny(err, refused) }

// Reset reports whether an error means that the other side has dropped the connection.
func Reset(err error) bool { return isAny(err, reset) }

// Unreachable reports whether an error means that there is no route to the address.
func Unreachable(err error) bool { return isAny(err, unreachable) }

func isAny(err error, codes []syscall.Errno) bool {
	return slices.ContainsFunc(codes, func(code syscall.Errno) bool { return errors.Is(err, code) })
}

// Peek reports whether an idle connection has ended, or has data to read. It neither blocks nor consumes the data.
func Peek(conn net.Conn) (ended, data bool) {
	if secured, ok := conn.(*tls.Conn); ok {
		conn = secured.NetConn()
	}
	system, ok := conn.(syscall.Conn)
	if !ok {
		return false, false
	}
	raw, err := system.SyscallConn()
	if err != nil {
		return errors.Is(err, net.ErrClosed), false
	}
	err = raw.Control(func(fd uintptr) { ended, data = peek(fd) })
	return ended || err != nil, data
}

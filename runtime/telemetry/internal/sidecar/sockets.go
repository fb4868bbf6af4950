package sidecar

import (
	"strconv"
	"strings"
)

// ListSockets is a command that prints the TCP sockets of a container's network namespace, and the open files of the
// container's own processes. Only a process in the container can read the latter without SYS_PTRACE.
var ListSockets = []string{"/bin/sh", "-c", "cat /proc/net/tcp /proc/net/tcp6 2>/dev/null; LC_ALL=C ls -ln /proc/[0-9]*/fd 2>&1"}

// sockets contains what ListSockets shows about one container, by port.
type sockets struct {
	listens map[uint16]bool // true if the container listens, false if another one certainly does
	calls   map[uint16]bool // the container has a connection to this port of its own namespace
}

// The states of a socket in /proc/net/tcp.
const (
	established = "01"
	listening   = "0A"
)

// parseSockets reads the output of ListSockets. whole is false if its end is missing.
func parseSockets(output string, whole bool) sockets {
	held := map[string]bool{} // by inode
	var table [][]string
	for line := range strings.Lines(output) {
		if _, inode, ok := strings.Cut(line, " -> socket:["); ok {
			held[strings.TrimRight(inode, "]\r\n")] = true
		} else if columns := strings.Fields(line); len(columns) > 9 && strings.Contains(columns[1], ":") {
			table = append(table, columns)
		}
	}
	// The files of another user's processes cannot be read, so a socket that is missing may still be the container's.
	complete := whole && strings.Contains(output, " -> ") && !strings.Contains(output, "Permission denied") &&
		!strings.Contains(output, "not permitted")
	s := sockets{listens: map[uint16]bool{}, calls: map[uint16]bool{}}
	served := map[uint16]bool{}
	for _, columns := range table {
		if _, port := endpoint(columns[1]); columns[3] == listening {
			served[port] = true
			if mine := held[columns[9]]; mine || complete {
				s.listens[port] = s.listens[port] || mine
			}
		}
	}
	for _, columns := range table {
		local, _ := endpoint(columns[1])
		remote, port := endpoint(columns[2])
		if columns[3] == established && held[columns[9]] && served[port] && (remote == local || isLoopback(remote)) {
			s.calls[port] = true
		}
	}
	return s
}

// endpoint splits ADDRESS:PORT, both in hexadecimal digits.
func endpoint(text string) (address string, port uint16) {
	address, digits, _ := strings.Cut(text, ":")
	number, _ := strconv.ParseUint(digits, 16, 16)
	return address, uint16(number)
}

// isLoopback reports whether an address is in 127.0.0.0/8, as a little-endian kernel prints it.
func isLoopback(address string) bool {
	address = strings.TrimPrefix(address, "0000000000000000FFFF0000")
	return len(address) == 8 && strings.HasSuffix(address, "7F")
}

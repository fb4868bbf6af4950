package network

import (
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"
)

var (
	noPort      = []syscall.Errno{windows.WSAEADDRNOTAVAIL, windows.WSAEADDRINUSE}
	inUse       = []syscall.Errno{windows.WSAEADDRINUSE}
	refused     = []syscall.Errno{windows.WSAECONNREFUSED}
	reset       = []syscall.Errno{windows.WSAECONNRESET, windows.WSAECONNABORTED}
	unreachable = []syscall.Errno{windows.WSAEHOSTUNREACH, windows.WSAENETUNREACH, windows.WSAEHOSTDOWN}
)

var wsaPoll = windows.NewLazySystemDLL("ws2_32.dll").NewProc("WSAPoll")

// Constants of Winsock that package windows lacks.
const (
	pollReadable = 0x0100     // POLLRDNORM
	bytesToRead  = 0x4004667f // FIONREAD
)

// pollFD is Winsock's WSAPOLLFD.
type pollFD struct {
	socket          uintptr
	asked, happened int16
}

// peek polls the socket, because Windows has no flag that keeps a single read from blocking. A socket that is ready
// and has no bytes to read has ended.
func peek(fd uintptr) (ended, data bool) {
	poll := pollFD{socket: fd, asked: pollReadable}
	if ready, _, _ := wsaPoll.Call(uintptr(unsafe.Pointer(&poll)), 1, 0); int32(ready) != 1 {
		return false, false
	}
	var count, size uint32
	out := (*byte)(unsafe.Pointer(&count))
	err := windows.WSAIoctl(windows.Handle(fd), bytesToRead, nil, 0, out, uint32(unsafe.Sizeof(count)), &size, nil, 0)
	data = err == nil && count > 0
	return !data, data
}

package memory

import (
	"syscall"
	"unsafe"
)

const (
	populateWrite = 23      // MADV_POPULATE_WRITE, since Linux 5.14
	initialHeap   = 2 << 20 // initialization allocates at least this many bytes
)

// endOfHeap is a large object, which Go places after all earlier allocations.
var endOfHeap = make([]byte, 40<<10)

// Page faults take a third of the start, so another processor maps the next part of the heap in advance. The call
// never changes the content of memory. If it fails, the pages are mapped on first use as usual.
func init() {
	go func() {
		_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, uintptr(unsafe.Pointer(&endOfHeap[0])), initialHeap, populateWrite)
	}()
}

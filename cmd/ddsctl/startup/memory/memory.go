// Package memory makes the allocations of the other packages' initialization cheaper. It has almost no imports, so
// that Go initializes it before them.
package memory

import "runtime"

func init() {
	// etcd links the heap profiler, which turns sampling on. `go test -memprofilerate` turns it on again.
	runtime.MemProfileRate = 0
}

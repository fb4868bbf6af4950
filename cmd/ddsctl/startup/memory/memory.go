// Package memory speeds up allocations while the other packages initialize. It has almost no imports, so
// that Go initializes it before them.
package memory

import "runtime"

func init() {
	// etcd links the heap profiler, so Go would sample allocations. If you need a profile, use `go test -memprofilerate`.
	runtime.MemProfileRate = 0
}

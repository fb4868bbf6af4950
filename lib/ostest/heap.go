package ostest

import (
	"runtime"
	"runtime/metrics"
)

// LiveHeap collects the garbage and returns the size of what is still in use, in bytes. The result does not depend on
// GOGC, or on when the collector has last run.
func LiveHeap() int64 {
	runtime.GC()
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64())
}

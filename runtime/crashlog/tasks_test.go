package crashlog

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALogShowsThatATaskWasRefused(t *testing.T) {
	for log, want := range map[string]bool{
		"[vf#0:0 @ 0x5586] Terminating thread with return code -11 (Resource temporarily unavailable)": true,
		"runtime: failed to create new OS thread (have 50 already; errno=11)\nfatal error: newosproc":  true,
		"java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory":           true,

		"RuntimeError: can't start new thread":                true,
		"sh: 0: Cannot fork":                                  true,
		"bash: fork: retry: Resource temporarily unavailable": true,

		"Exception in thread Thread-1:\nBlockingIOError: [Errno 11] Resource temporarily unavailable": false,
		"java.lang.OutOfMemoryError: Java heap space":                                                 false,
	} {
		assert.Equal(t, want, LacksTasks(log), log)
	}
}

// Package suspension tells whether this process was stopped and continued, as by Ctrl-Z and fg. A process cannot tell
// that from its clocks, because an overloaded machine makes it stand still, too.
package suspension

import (
	"sync/atomic"
	"time"
)

// continued is when the process was last continued. It is nil if that has not happened.
var continued atomic.Pointer[time.Time]

// EndedAfter reports whether the process was continued after a time. It returns false unless Listen has been called.
func EndedAfter(t time.Time) bool {
	last := continued.Load()
	return last != nil && last.After(t)
}

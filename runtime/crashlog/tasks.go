package crashlog

import (
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// refusedTask matches what Go, Python, Java, shells and programs in C print if they cannot start a process or thread.
// The text of EAGAIN does not suffice, because it is also the error of a socket that has timed out.
var refusedTask = lazyre.New(`(?i)fatal error: newosproc|can't start new thread|cannot fork|` +
	`unable to create native thread|(fork|thread).*resource temporarily unavailable`)

// LacksTasks reports whether a log shows that its program could not start a process or a thread.
func LacksTasks(log string) bool { return refusedTask.MatchString(log) }

package cli

import "os"

// closedPipe returns nil. Windows has no SIGPIPE, so a closed pipe only makes writes fail.
func closedPipe() *os.File { return nil }

//go:build !linux

package signals

import "errors"

// Send returns an error, because containers only run on Linux.
func Send(_, _ string) error { return errors.New("signals to containers can only be sent on Linux") }

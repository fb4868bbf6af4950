//go:build !linux

package node

import "errors"

func crash(func()) error { return errors.New("crash only runs in a Linux container") }

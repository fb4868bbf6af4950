//go:build !linux

package store

// addressSpaceLeft reports no limit: only Linux enforces one on the address space.
func addressSpaceLeft() (left int64, limited bool) { return 0, false }

package sandbox

import "io/fs"

// copyOwner does nothing, because containers do not see the owners of files on Windows.
func copyOwner(fs.FileInfo, string) {}

func isMine(fs.FileInfo) bool { return true }

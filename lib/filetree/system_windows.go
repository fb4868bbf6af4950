package filetree

import (
	"errors"
	"io/fs"
	"os"

	"golang.org/x/sys/windows"
)

// On Windows, a copy only has the contents, the modes, the times and the symbolic links of its original.

const onlyRegular = 0

type fileID struct{}

func idOf(fs.FileInfo) (id fileID, hasOtherNames bool) { return id, false }

func ownerOf(fs.FileInfo) (user, group int, isKnown bool) { return 0, 0, false }

// CopyOwner does nothing, because containers do not see the owners of files on Windows.
func CopyOwner(fs.FileInfo, string) bool { return true }

func mayHaveHoles(fs.FileInfo) bool { return false }

func nextData(_ *os.File, offset, size int64) (start, end int64) { return offset, size }

func makePipe(string) error { return errors.ErrUnsupported }

func isUnsupported(err error) bool { return errors.Is(err, errors.ErrUnsupported) }

var fullErrors = []error{windows.ERROR_DISK_FULL, windows.ERROR_HANDLE_DISK_FULL}

func copyAttributes(_, _ string) (isComplete bool) { return true }

//go:build unix

package filetree

import (
	"errors"
	"io/fs"
	"os"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// onlyRegular keeps an open from following a link, or from waiting for a pipe, that has just taken a file's place.
const onlyRegular = unix.O_NOFOLLOW | unix.O_NONBLOCK

// fileID is the same for all names of a file.
type fileID struct{ device, inode uint64 }

func idOf(info fs.FileInfo) (id fileID, hasOtherNames bool) {
	stat, ok := info.Sys().(*syscall.Stat_t)
	if !ok || info.IsDir() || stat.Nlink < 2 {
		return id, false
	}
	return fileID{uint64(stat.Dev), stat.Ino}, true //nolint:unconvert // the field's type differs between systems
}

func ownerOf(info fs.FileInfo) (user, group int, isKnown bool) {
	stat, ok := info.Sys().(*syscall.Stat_t)
	if !ok {
		return 0, 0, false
	}
	return int(stat.Uid), int(stat.Gid), true
}

// CopyOwner gives a file the user and the group of an original, and reports whether it could. Only root can give a file
// to another user.
func CopyOwner(original fs.FileInfo, path string) bool {
	user, group, isKnown := ownerOf(original)
	return !isKnown || os.Lchown(path, user, group) == nil
}

func mayHaveHoles(info fs.FileInfo) bool {
	const unit = 512
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && stat.Blocks*unit < info.Size()
}

// nextData returns the first part of a file after an offset that is no hole. It is empty if there is none.
func nextData(file *os.File, offset, size int64) (start, end int64) {
	start, err := file.Seek(offset, unix.SEEK_DATA)
	if errors.Is(err, unix.ENXIO) {
		return size, size
	}
	if err == nil {
		end, err = file.Seek(start, unix.SEEK_HOLE)
	}
	if err != nil { // the file system cannot tell
		return offset, size
	}
	return start, min(end, size)
}

func makePipe(path string) error {
	if err := unix.Mkfifo(path, 0o600); err != nil {
		return &fs.PathError{Op: "mkfifo", Path: path, Err: err}
	}
	return nil
}

// isUnsupported reports whether a file system lacks a kind of file. Linux calls that a missing permission.
func isUnsupported(err error) bool {
	return errors.Is(err, errors.ErrUnsupported) || errors.Is(err, unix.EPERM)
}

var fullErrors = []error{unix.ENOSPC, unix.EDQUOT}

// copyAttributes copies the extended attributes of a file, which include its access control list on Linux. It reports
// whether the copy has all that matter.
func copyAttributes(from, to string) (isComplete bool) {
	names, err := readSized(func(into []byte) (int, error) { return unix.Llistxattr(from, into) })
	if err != nil {
		return true // the original has none that could be known
	}

	isComplete = true
	for name := range strings.FieldsFuncSeq(string(names), func(r rune) bool { return r == 0 }) {
		value, err := readSized(func(into []byte) (int, error) { return unix.Lgetxattr(from, name, into) })
		if err == nil {
			err = unix.Lsetxattr(to, name, value, 0)
		}

		isSetBySystem := name == "security.selinux" || strings.HasPrefix(name, "com.apple.")
		if err != nil && !isSetBySystem {
			isComplete = false
		}
	}
	return isComplete
}

// readSized calls a function that returns the size of its result if it gets no buffer.
func readSized(read func(into []byte) (int, error)) ([]byte, error) {
	size, err := read(nil)
	if err != nil || size == 0 {
		return nil, err
	}

	result := make([]byte, size)
	if size, err = read(result); err != nil {
		return nil, err
	}
	return result[:size], nil
}

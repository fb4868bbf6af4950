package filetree

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// blockSize is the unit in which most file systems give space to a file or a folder.
const blockSize = 4096

func inBlocks(bytes int64) int64 { return (bytes + blockSize - 1) / blockSize * blockSize }

// Size is what a copy takes.
type Size struct {
	// Bytes is its space on a disk. Holes do not count, and a file with several names counts once.
	Bytes int64
	// NeedsRoot is true if only root can read all files, or give them their owners. Bytes may then be too low.
	NeedsRoot bool
}

// Measure returns what Copy would take with these options. With Options.Completes, it only counts what is added.
func Measure(ctx context.Context, from string, options Options) (size Size, err error) {
	user, counted := CurrentUser(), map[fileID]bool{}
	var hidden hiddenFiles
	visit := func(path string, info fs.FileInfo) error {
		id, hasOtherNames := idOf(info)
		isThere := options.Completes != nil && !hidden.has(*options.Completes, path, info)
		if !isCopied(info.Mode()) || isThere || counted[id] {
			return nil
		}
		if hasOtherNames {
			counted[id] = true
		}

		size.NeedsRoot = size.NeedsRoot || !user.canCopy(info)
		switch {
		case info.IsDir():
			size.Bytes += blockSize
		case info.Mode().IsRegular():
			size.Bytes += sizeOfData(path, info)
		}
		return nil
	}

	err = walk(ctx, from, options.Omit, visit, func(string) { size.NeedsRoot = user.ID > 0 })
	return size, err
}

// sizeOfData returns the size of a file without its holes. A file system that compresses may use much less.
func sizeOfData(path string, info fs.FileInfo) (bytes int64) {
	if !mayHaveHoles(info) {
		return inBlocks(info.Size())
	}

	file, err := os.Open(path)
	if err != nil {
		return 0 // Copy reports that
	}
	defer func() { _ = file.Close() }()
	for start, end := range dataIn(file, info) {
		bytes += inBlocks(end - start)
	}
	return bytes
}

// FullError is the text of an error that means that a file system has no room for a copy.
type FullError string

func (e FullError) Error() string { return string(e) }

// IsFull reports whether an error is a FullError, or the system's error for a full disk or an exhausted quota.
func IsFull(err error) bool {
	_, isFull := errors.AsType[FullError](err)
	return isFull || slices.ContainsFunc(fullErrors, func(full error) bool { return errors.Is(err, full) })
}

// CheckRoom returns a FullError with both sizes if some bytes do not fit at a path, which need not exist yet.
func CheckRoom(path string, needed int64) error {
	free, err := FreeBytes(path)
	if parent := filepath.Dir(path); err != nil && parent != path {
		return CheckRoom(parent, needed)
	}

	if err == nil && free < uint64(needed) {
		return FullError(fmt.Sprintf("the copy needs %s, but the free space is %s",
			numfmt.Bytes(float64(needed)), numfmt.Bytes(float64(free))))
	}
	return err
}

package sandbox

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"github.com/ddsctl/ddsctl/lib/filetree"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// The permissions that the owner of a copied file gets in any case.
const (
	// Readable is for mounted files: one that is read-only stays so.
	Readable fs.FileMode = 0o400
	editable fs.FileMode = 0o600
)

// CopyFolder copies a folder of any size, without its Git repository and the files that the user may not read.
func CopyFolder(ctx context.Context, from, to string) error {
	isRepository := func(path string) bool { return filepath.Base(path) == ".git" }
	return copyIfItFits(ctx, resolved(from), to, filetree.Options{AtLeast: editable, Omit: isRepository})
}

// CopyAsIs copies a file, a symbolic link or a folder as a mount is copied: a file that is read-only stays so. It
// leaves out the files that the user may not read.
func CopyAsIs(ctx context.Context, from, to string) error {
	return copyIfItFits(ctx, from, to, filetree.Options{AtLeast: Readable})
}

func copyIfItFits(ctx context.Context, from, to string, options filetree.Options) error {
	size, err := filetree.Measure(ctx, from, options)
	if err == nil {
		err = filetree.CheckRoom(to, size.Bytes)
	}
	if err == nil {
		_, err = filetree.Copy(ctx, from, to, options)
	}

	if err != nil {
		return AdviseOnRoom(fmt.Errorf("copy %s: %w", from, err))
	}
	return nil
}

// AdviseOnRoom adds the next step to an error if files do not fit into a sandbox.
func AdviseOnRoom(err error) error {
	if !filetree.IsFull(err) {
		return err
	}

	variable := "TMPDIR"
	if runtime.GOOS == "windows" {
		variable = "TMP"
	}
	return hint.Wrap(err, "set %s to a folder with more free space", variable)
}

// SetAccess gives a copy a mode and, if it may, the owner of its original. The owner can always empty a folder.
func SetAccess(path string, original fs.FileInfo, mode fs.FileMode) error {
	if original.IsDir() {
		mode |= 0o700
	}

	filetree.CopyOwner(original, path)
	return os.Chmod(path, mode)
}

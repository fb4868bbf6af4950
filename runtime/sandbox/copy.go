package sandbox

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// CopyFolder copies a folder of any size, without its Git repository and the files that the user may not read.
func CopyFolder(ctx context.Context, from, to string) error {
	isRepository := func(path string) bool { return filepath.Base(path) == ".git" }
	if _, err := copyTree(ctx, resolved(from), to, editable, isRepository); err != nil {
		return fmt.Errorf("copy %s: %w", from, err)
	}
	return nil
}

// CopyAsIs copies a file, a symbolic link or a folder as a mount is copied: a file that is read-only stays so. It
// leaves out the files that the user may not read.
func CopyAsIs(ctx context.Context, from, to string) error {
	if _, err := copyTree(ctx, from, to, readable, func(string) bool { return false }); err != nil {
		return fmt.Errorf("copy %s: %w", from, err)
	}
	return nil
}

// The permissions that the owner of a copied file gets in any case.
const (
	readable fs.FileMode = 0o400
	editable fs.FileMode = 0o600
)

// copyTree copies a file or a folder with its modes, its symbolic links and, if it may, its owners. It leaves out
// sockets, pipes and devices, and returns the paths that it may not read. A missing original is no error.
func copyTree(ctx context.Context, from, to string, atLeast fs.FileMode, omit func(path string) bool) (
	unreadable []string, err error,
) {
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		return nil, err
	}

	err = filepath.WalkDir(from, func(path string, entry fs.DirEntry, err error) error {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err == nil && (omit(path) || path == to) {
			return skip(entry)
		}
		if err == nil {
			err = copyEntry(ctx, path, filepath.Join(to, path[len(from):]), atLeast, entry)
		}

		switch {
		case errors.Is(err, fs.ErrPermission):
			unreadable = append(unreadable, path)
		case !errors.Is(err, fs.ErrNotExist): // the original project may be running, and remove files
			return err
		}
		return nil
	})
	return unreadable, err
}

func skip(entry fs.DirEntry) error {
	if entry.IsDir() {
		return fs.SkipDir
	}
	return nil
}

func copyEntry(ctx context.Context, from, to string, atLeast fs.FileMode, entry fs.DirEntry) error {
	info, err := entry.Info()
	if err != nil {
		return err
	}

	mode := info.Mode() | atLeast
	switch {
	case mode.IsDir():
		err = os.MkdirAll(to, 0o700)
	case mode.IsRegular():
		err = copyFile(ctx, from, to)
	case mode&fs.ModeSymlink != 0:
		return copyLink(from, to)
	default:
		return nil
	}
	if err != nil {
		return err
	}

	return errors.Join(SetAccess(to, info, mode), os.Chtimes(to, info.ModTime(), info.ModTime()))
}

// SetAccess gives a copy a mode and, if it may, the owner of its original. The owner can always empty a folder.
func SetAccess(path string, original fs.FileInfo, mode fs.FileMode) error {
	if original.IsDir() {
		mode |= 0o700
	}

	copyOwner(original, path)
	return os.Chmod(path, mode)
}

func copyLink(from, to string) error {
	target, err := os.Readlink(from)
	if err != nil {
		return err
	}
	return os.Symlink(target, to)
}

// chunkSize is how much is copied before an interruption is noticed.
const chunkSize = 64 << 20

func copyFile(ctx context.Context, from, to string) error {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = source.Close() }()
	target, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}

	for err == nil && ctx.Err() == nil {
		_, err = io.CopyN(target, source, chunkSize)
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return errors.Join(err, ctx.Err(), target.Close())
}

package filetree

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
)

// readError is an error of the original. Unlike one of the copy, it may only mean that a file is left out.
type readError struct{ error }

func (e readError) Unwrap() error { return e.error }

// walk visits a folder before its files. It passes on those that may not be read, and ignores those that a running
// program has removed.
func walk(ctx context.Context, root string, omit func(path string) bool,
	visit func(path string, info fs.FileInfo) error, unreadable func(path string),
) error {
	return filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err == nil && omit != nil && omit(path) {
			return skip(entry)
		}

		var info fs.FileInfo
		if err == nil {
			info, err = entry.Info()
		}
		if err != nil {
			err = readError{err}
		} else {
			err = visit(path, info)
		}

		_, isOfOriginal := errors.AsType[readError](err)
		switch {
		case isOfOriginal && errors.Is(err, fs.ErrPermission):
			unreadable(path)
		case !isOfOriginal || !errors.Is(err, fs.ErrNotExist):
			return err
		}
		return skip(entry)
	})
}

func skip(entry fs.DirEntry) error {
	if entry != nil && entry.IsDir() {
		return fs.SkipDir
	}
	return nil
}

package lock

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"
)

// Left is a lock file that no process holds, because its last holder was killed or abandoned it.
type Left struct {
	Path   string
	Holder Holder // the last holder, if known
}

// Abandoned returns the lock files below dir that are older than before and not held, sorted by path. It returns none
// if the folder does not exist.
func Abandoned(dir string, before time.Time) ([]Left, error) {
	names, err := fs.Glob(os.DirFS(dir), "*"+suffix)
	if err != nil {
		return nil, fmt.Errorf("look for locks: %w", err)
	}
	var left []Left
	for _, name := range names {
		path := filepath.Join(dir, name)
		info, err := os.Lstat(path)
		if err != nil || !info.Mode().IsRegular() || isDiscarded(info) || !info.ModTime().Before(before) {
			continue // removed, not a lock, or held by a running process
		}
		free, err := whileFree(path, func() error { return nil })
		if err != nil {
			return left, err
		}
		if free {
			left = append(left, Left{Path: path, Holder: readHolder(path)})
		}
	}
	return left, nil
}

// Look reports whether a process holds the lock, and if not, whether the last holder was killed or abandoned it.
func Look(dir, key string) (held, interrupted bool, err error) {
	path := pathOf(dir, key)
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return false, false, nil
	}
	if err != nil {
		return false, false, fmt.Errorf("check the lock %s: %w", path, err)
	}
	free, err := whileFree(path, func() error { return nil })
	return !free && err == nil, free && info.Size() > 0, err
}

// Remove removes the file, unless a process has taken the lock in the meantime.
func (l Left) Remove() (removed bool, err error) {
	if info, err := os.Stat(l.Path); err == nil && isDiscarded(info) {
		return false, nil
	}
	return whileFree(l.Path, func() error { return discard(l.Path) })
}

// whileFree calls a function while no other process can take the lock at that path. It returns false if the lock is
// held or the file does not exist.
func whileFree(path string, do func() error) (free bool, err error) {
	file := flock.New(path, flock.SetFlag(os.O_RDWR))
	locked, err := file.TryLock()
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("lock %s: %w", path, err)
	}
	if !locked {
		return false, nil
	}
	if _, free, err = bearsName(file, path); err != nil {
		return false, err // the file is closed
	}
	if free {
		err = do()
	}
	return free && err == nil, errors.Join(err, file.Close())
}

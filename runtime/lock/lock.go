// Package lock ensures that only one process at a time changes a project.
//
// It uses a file lock of the operating system, so the lock is released whenever its holder dies, for whatever reason:
//
//	held, err := lock.Acquire(ctx, lock.Dir(), "unix:///var/run/docker.sock sharded-redis", func(h lock.Holder) {
//		fmt.Fprintf(os.Stderr, "waiting for process %d\n", h.PID)
//	})
//	defer held.Release()
package lock

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/gofrs/flock"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Holder describes the process that holds a lock. PID is 0 if it is unknown.
type Holder struct {
	PID   int       `json:"pid"`
	Key   string    `json:"key"`
	Since time.Time `json:"since"`
}

// Lock is a lock held by this process, exclusively or shared.
type Lock struct {
	file      *flock.Flock
	inherited bool
}

// Inherited reports whether the previous holder was killed or abandoned the lock instead of releasing it. Operations
// that it started may still be in progress.
func (l *Lock) Inherited() bool { return l.inherited }

// Dir returns the user's folder for locks: below XDG_RUNTIME_DIR if it is set, otherwise below the temporary folder.
func Dir() string {
	if dir := os.Getenv("XDG_RUNTIME_DIR"); dir != "" {
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return filepath.Join(dir, "ddsctl")
		}
	}
	return filepath.Join(os.TempDir(), "ddsctl-"+strconv.Itoa(os.Getuid()))
}

// Try takes the lock named key below dir, creating the folder if needed. It returns nil without an error if another
// process holds or shares the lock.
func Try(dir, key string) (*Lock, error) {
	path, err := place(dir, key)
	if err != nil {
		return nil, err
	}
	return try(path, key)
}

// Share takes the lock named key below dir in shared mode: any number of processes can share it, and none can hold it
// exclusively. It waits until no process holds the lock exclusively or ctx is done. The names of sharing processes are
// not recorded. onWait is called as in Acquire.
func Share(ctx context.Context, dir, key string, onWait func(Holder)) (*Lock, error) {
	path, err := place(dir, key)
	if err != nil {
		return nil, err
	}
	for {
		file := flock.New(path, flock.SetFlag(os.O_CREATE|os.O_RDWR), flock.SetPermissions(0o600))
		locked, err := file.TryRLock()
		if err != nil {
			return nil, fmt.Errorf("share lock %s: %w", path, err)
		}
		if locked {
			if _, named, err := bearsName(file, path); named || err != nil {
				return &Lock{file: file}, err
			}
			if err := file.Close(); err != nil {
				return nil, fmt.Errorf("share lock %s: %w", path, err)
			}
		}
		if !locked && onWait != nil {
			onWait(readHolder(path))
			onWait = nil
		}
		if err := stoppable.Sleep(ctx, retry); err != nil {
			return nil, fmt.Errorf("waiting for process %d: %w", readHolder(path).PID, err)
		}
	}
}

// place returns the path of a lock's file and creates its folder.
func place(dir, key string) (string, error) {
	path := pathOf(dir, key)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return "", fmt.Errorf("create the folder for locks: %w", err)
	}
	return path, nil
}

// suffix is the extension of lock files.
const suffix = ".lock"

// pathOf returns the path of a lock's file. If dir is "", it is below Dir().
func pathOf(dir, key string) string {
	if dir == "" {
		dir = Dir()
	}
	sum := sha256.Sum256([]byte(key))
	return filepath.Join(dir, hex.EncodeToString(sum[:8])+suffix)
}

// retry is the interval between attempts to take a held lock.
const retry = 50 * time.Millisecond

// Acquire takes the lock named key below dir, creating the folder if needed. If another process holds it, Acquire calls
// onWait (which may be nil) once with that holder, and then waits until the lock is free or ctx is done.
func Acquire(ctx context.Context, dir, key string, onWait func(Holder)) (*Lock, error) {
	path, err := place(dir, key)
	if err != nil {
		return nil, err
	}
	told := false
	for {
		held, err := try(path, key)
		if held != nil || err != nil {
			return held, err
		}
		if !told && onWait != nil {
			onWait(readHolder(path))
		}
		told = true
		if err := stoppable.Sleep(ctx, retry); err != nil {
			return nil, fmt.Errorf("waiting for process %d, which is working on the same lab: %w", readHolder(path).PID, err)
		}
	}
}

// try returns nil, nil if another process holds the lock.
func try(path, key string) (*Lock, error) {
	file := flock.New(path, flock.SetFlag(os.O_CREATE|os.O_RDWR), flock.SetPermissions(0o600))
	locked, err := file.TryLock()
	if err != nil {
		return nil, fmt.Errorf("lock %s: %w", path, err)
	}
	if !locked {
		return nil, nil
	}
	mine, named, err := bearsName(file, path)
	if err != nil {
		return nil, err
	}
	if !named {
		return nil, file.Close()
	}
	inherited := mine.Size() > 0
	// The holder is recorded only as information for others. If it cannot be written, for example because the disk is
	// full, the lock is still valid: it must be possible to take a lab down then.
	if text, err := json.Marshal(Holder{PID: os.Getpid(), Key: key, Since: time.Now().UTC()}); err == nil {
		_ = writeHolder(path, text)
	}
	return &Lock{file: file, inherited: inherited}, nil
}

// bearsName reports whether a locked file still exists under its path. On an error, it closes the file. The previous
// holder may have removed the file after this process opened it. The lock would then be on a file without a name, and
// the next process would lock a different file. Only a lock on the file with the right name counts.
func bearsName(file *flock.Flock, path string) (mine fs.FileInfo, named bool, err error) {
	mine, err = file.Stat()
	if err != nil {
		return nil, false, errors.Join(fmt.Errorf("lock %s: %w", path, err), file.Close())
	}
	there, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) || err == nil && !os.SameFile(mine, there) {
		return mine, false, nil
	}
	if err != nil {
		return nil, false, errors.Join(fmt.Errorf("lock %s: %w", path, err), file.Close())
	}
	return mine, true, nil
}

// Release discards the lock's file while no other process holds the lock, and then unlocks it. It is safe to call on
// nil, and more than once.
func (l *Lock) Release() error {
	if l == nil || !l.file.Locked() && !l.file.RLocked() {
		return nil
	}
	if l.file.RLocked() {
		// Only the last process that shares a lock may remove its file. It is the one that can take the lock
		// exclusively. The file of a killed holder stays, because the next holder has to learn of it.
		if last, err := l.file.TryLock(); !last || err != nil || readHolder(l.file.Path()).PID != 0 {
			if err := l.file.Close(); err != nil {
				return fmt.Errorf("release %s: %w", l.file.Path(), err)
			}
			return nil
		}
	}
	removed := discard(l.file.Path())
	if err := l.file.Close(); err != nil {
		return fmt.Errorf("release %s: %w", l.file.Path(), err)
	}
	if removed != nil && !errors.Is(removed, fs.ErrNotExist) && !errors.Is(removed, fs.ErrPermission) {
		return fmt.Errorf("release %s: %w", l.file.Path(), removed)
	}
	return nil
}

// Abandon unlocks the lock but keeps its file, which tells the next holder that operations may still be in progress.
func (l *Lock) Abandon() error {
	if l == nil || !l.file.Locked() {
		return nil
	}
	if err := l.file.Close(); err != nil {
		return fmt.Errorf("abandon %s: %w", l.file.Path(), err)
	}
	return nil
}

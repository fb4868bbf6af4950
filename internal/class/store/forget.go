package store

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// forgetMark is a file that exists while etcd's files contain students who were removed.
const forgetMark = "forget"

// forget removes what was deleted from etcd's files: its log and the history of its database contain everything for a while. It copies the current data
// into a new folder, and then replaces the old one. If it is interrupted, the next start continues with either of them.
func forget(ctx context.Context, dir string) error {
	mark := filepath.Join(dir, forgetMark)
	if _, err := os.Stat(mark); err != nil {
		return nil // nobody was removed
	}
	current, old, next, copied := filepath.Join(dir, "etcd"), mark+".old", mark+".new", mark+".db"
	if _, err := os.Stat(current); errors.Is(err, fs.ErrNotExist) {
		if err := os.Rename(old, current); err != nil && !errors.Is(err, fs.ErrNotExist) { // it was interrupted between the two renames
			return fmt.Errorf("continue with the old data: %w", err)
		}
	}
	if errors.Join(os.RemoveAll(old), os.RemoveAll(next)) != nil || copyCurrent(ctx, dir, copied) != nil || restore(next, copied) != nil {
		return nil // for example because the disk is full. The class can start, and the next start tries again.
	}
	for _, step := range []func() error{
		func() error { return os.Rename(current, old) }, func() error { return os.Rename(next, current) },
		func() error { return atomicfile.SyncFolder(dir) },
		func() error { return os.RemoveAll(filepath.Join(dir, backupFolder)) },
		func() error { return os.RemoveAll(old) }, func() error { return os.Remove(copied) }, func() error { return os.Remove(mark) },
	} {
		if err := step(); err != nil {
			return fmt.Errorf("remove the data of deleted students: %w", err)
		}
	}
	return nil
}

// copyCurrent writes a copy of the database without its history.
func copyCurrent(ctx context.Context, dir, file string) (err error) {
	s, err := start(ctx, dir, func() error { return nil })
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	// etcd keeps a deletion that is the last change, so another one follows.
	if _, err := s.client.Put(ctx, s.key("nothing"), ""); err != nil {
		return err
	}
	answer, err := s.client.Delete(ctx, s.key("nothing"))
	if err != nil {
		return err
	}
	if _, err := s.client.Compact(ctx, answer.Header.Revision, clientv3.WithCompactPhysical()); err != nil {
		return err
	}
	if err := s.defragment(); err != nil {
		return err
	}
	return s.writeSnapshot(ctx, file)
}

// writeSnapshot writes a copy of the database that only the user can read.
func (s *Store) writeSnapshot(ctx context.Context, file string) (err error) {
	copied, err := s.Snapshot(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, copied.Close()) }()
	return atomicfile.Write(file, 0o600, func(w io.Writer) error {
		_, err := io.Copy(w, copied)
		return err
	})
}

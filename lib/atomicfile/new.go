package atomicfile

import (
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/robustio"
)

// This file writes files without replacing any. The file system decides who gets a name, so that also holds for
// processes that write at the same time.

// Create is like Write, but returns an error that matches fs.ErrExist if the path is taken.
func Create(path string, perm fs.FileMode, write func(io.Writer) error) error {
	return writeThen(path, perm, write, func(complete string) error { return moveToFree(complete, path) })
}

// CreateNumbered is like Create, but takes the first free name of a.csv, a-2.csv, a-3.csv and so on, and returns it.
func CreateNumbered(path string, perm fs.FileMode, write func(io.Writer) error) (created string, err error) {
	err = writeThen(path, perm, write, func(complete string) error {
		return firstFree(path, func(name string) error {
			created = name
			return moveToFree(complete, name)
		})
	})
	return created, err
}

// OpenNumbered chooses a name as CreateNumbered does, and opens a new, empty file. It is for a stream, whose beginning
// is of use without its end. The umask applies to perm.
func OpenNumbered(path string, perm fs.FileMode) (file *os.File, err error) {
	err = firstFree(path, func(name string) (err error) {
		file, err = os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, perm)
		return err
	})
	return file, err
}

// firstFree calls take with one name after another, until it finds one that is not taken.
func firstFree(path string, take func(name string) error) error {
	extension := filepath.Ext(path)
	if extension == ".zst" { // the type of the content precedes it
		extension = filepath.Ext(strings.TrimSuffix(path, extension)) + extension
	}
	stem := strings.TrimSuffix(path, extension)

	for n := 2; ; n++ {
		if err := take(path); !errors.Is(err, fs.ErrExist) {
			return err
		}
		path = stem + "-" + strconv.Itoa(n) + extension
	}
}

// moveToFree renames a file, unless the new name is taken.
func moveToFree(from, to string) error {
	err := os.Link(from, to)
	if err == nil {
		return os.Remove(from)
	}
	if errors.Is(err, fs.ErrExist) {
		return err
	}

	// Without hard links, as on a memory stick, an empty file reserves the name.
	reserved, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	if err := errors.Join(reserved.Close(), robustio.Rename(from, to)); err != nil {
		return errors.Join(err, os.Remove(to))
	}
	return nil
}

// Point makes a symbolic link lead to target. It replaces only another link. If it cannot create one, as for most
// accounts on Windows, it removes the old link, which would mislead.
func Point(link, target string) error {
	if info, err := os.Lstat(link); err == nil && info.Mode()&fs.ModeSymlink == 0 {
		return &fs.PathError{Op: "link", Path: link, Err: fs.ErrExist}
	}

	fresh := filepath.Join(filepath.Dir(link), "."+rand.Text())
	err := os.Symlink(target, fresh)
	if err == nil {
		err = os.Rename(fresh, link)
	}
	if err != nil {
		_, _ = os.Remove(fresh), os.Remove(link) // either may not exist
	}
	return err
}

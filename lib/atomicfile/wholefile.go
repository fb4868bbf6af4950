// Package atomicfile writes files atomically: a reader sees either the old or the complete new content, even after the
// machine has crashed.
//
//	err := atomicfile.Put("progress.json", 0o600, text)
package atomicfile

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"github.com/rogpeppe/go-internal/robustio"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Put replaces the file at path with content. Its folder must exist.
func Put(path string, perm fs.FileMode, content []byte) error {
	return Write(path, perm, func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// Write replaces the file at path with what the function write writes, and returns when the data is on the disk. If
// write fails, the file does not change. Until it is complete, the new content is in a file next to path whose name
// begins with a dot.
func Write(path string, perm fs.FileMode, write func(io.Writer) error) error {
	return writeThen(path, perm, write, func(complete string) error {
		return robustio.Rename(complete, path) // waits for readers, which block it on Windows
	})
}

// writeThen writes a temporary file next to path, and passes it to move once it is complete and on the disk.
func writeThen(path string, perm fs.FileMode, write func(io.Writer) error, move func(complete string) error) error {
	folder, name := filepath.Split(path)
	if folder == "" {
		folder = "."
	}
	file, err := os.CreateTemp(folder, "."+name+"-*")
	if err != nil {
		return err
	}
	err = write(file)
	if err == nil {
		err = file.Sync()
	}
	err = errors.Join(err, file.Close())
	if err == nil {
		err = os.Chmod(file.Name(), perm)
	}
	if err == nil {
		err = move(file.Name())
	}
	if err != nil {
		return errors.Join(err, os.Remove(file.Name()))
	}
	return SyncFolder(folder)
}

// SyncFolder returns when the names in a folder are on the disk, if the system supports that.
func SyncFolder(folder string) error {
	if runtime.GOOS == "windows" { // not supported there
		return nil
	}
	f, err := os.Open(folder)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// Unfinished returns the temporary files below a folder that a Write started before the given time and never finished.
// It returns none if the folder does not exist.
func Unfinished(folder string, before time.Time) ([]string, error) {
	var left []string
	err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err != nil {
			return err
		}
		if !entry.Type().IsRegular() || !unfinished.MatchString(entry.Name()) {
			return nil
		}
		if info, err := entry.Info(); err == nil && info.ModTime().Before(before) {
			left = append(left, path)
		}
		return nil
	})
	return left, err
}

// unfinished matches the names that os.CreateTemp generates in writeThen.
var unfinished = lazyre.New(`^\..+-[0-9]+$`)

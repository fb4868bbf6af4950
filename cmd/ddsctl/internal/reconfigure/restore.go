package reconfigure

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// restore puts the old text back. It returns the name of a copy of the user's text, or "" if there is none to keep.
func (d *draft) restore() (kept string, err error) {
	if d.isUnchanged() {
		return "", nil
	}
	folder, err := os.OpenRoot(d.Copy.Absolute)
	if err != nil {
		return "", err
	}
	defer folder.Close()

	mode := d.info.Mode().Perm()
	if kept, err = keepCopy(folder, d.File, mode); err != nil {
		return "", err
	}
	return kept, writeInPlace(folder, d.File, d.text, mode)
}

// keepCopy copies a file to the first free name of NAME.undone, NAME.undone-2 and so on, and returns that name. It
// returns "" if the file does not exist.
func keepCopy(folder *os.Root, name string, mode fs.FileMode) (string, error) {
	from, err := folder.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	defer from.Close()

	kept := name + ".undone"
	for n := 2; ; n++ {
		to, err := folder.OpenFile(kept, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
		if errors.Is(err, fs.ErrExist) {
			kept = fmt.Sprintf("%s.undone-%d", name, n)
			continue
		}
		if err != nil {
			return "", err
		}

		_, err = io.Copy(to, from)
		return kept, errors.Join(err, to.Close())
	}
}

// writeInPlace replaces the text of a file, which keeps its links, its owner and its mode, even if it is read-only. A
// missing file is created with the given mode.
func writeInPlace(folder *os.Root, name string, text []byte, mode fs.FileMode) error {
	const ownerMayWrite = 0o200

	info, err := folder.Stat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return err
	case info.Mode()&ownerMayWrite != 0:
		return folder.WriteFile(name, text, mode)
	default:
		mode = info.Mode()
		if err := folder.Chmod(name, mode|ownerMayWrite); err != nil {
			return err
		}
	}

	err = folder.WriteFile(name, text, mode)
	return errors.Join(err, folder.Chmod(name, mode))
}

package labcopy

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Restore gives a file in a folder an earlier text, and keeps the learner's version beside it. It returns the name of
// that file, which ends in a suffix, or "" if there was nothing to keep. New files get the given mode.
func Restore(dir, file string, text []byte, mode fs.FileMode, suffix string) (kept string, err error) {
	folder, err := os.OpenRoot(dir)
	if err != nil {
		return "", err
	}
	defer folder.Close()

	if own, err := userfile.ReadIn(folder.FS(), file, userfile.Compose); err == nil && bytes.Equal(own, text) {
		return "", nil
	}
	if kept, err = keepCopy(folder, file, suffix, mode); err != nil {
		return "", err
	}
	return kept, writeInPlace(folder, file, text, mode)
}

// keepCopy copies a file to the first free name of NAME.SUFFIX, NAME.SUFFIX-2 and so on, and returns that name. It
// returns "" if the file does not exist.
func keepCopy(folder *os.Root, name, suffix string, mode fs.FileMode) (string, error) {
	from, err := folder.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	defer from.Close()

	kept := name + suffix
	for n := 2; ; n++ {
		to, err := folder.OpenFile(kept, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
		if errors.Is(err, fs.ErrExist) {
			kept = fmt.Sprintf("%s%s-%d", name, suffix, n)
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

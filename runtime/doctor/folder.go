package doctor

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// minFolderSpace is the free space below which one of ddsctl's own folders gets a warning.
const minFolderSpace = 256 << 20

// Folder checks that ddsctl can store files in one of its own folders, which need not exist yet. contents names what is
// stored there. Labs run without these folders, so a problem is a warning.
func Folder(host Host, name, dir, contents string) Result {
	existing := nearestExisting(dir)
	free, err := host.FreeBytes(existing)
	found := fmt.Sprintf("%s free in %s", gib(int64(free)), dir)
	if err == nil && free < minFolderSpace {
		return Result{name, Warning, found, "ddsctl stores " + contents + " there: free some space"}
	}

	if err := tryWriting(existing); err != nil {
		return Result{name, Warning, fmt.Sprintf("cannot write to %s: %v", dir, err),
			"ddsctl stores " + contents + " there: check the owner and the permissions of " + existing}
	}
	if err != nil {
		return Result{name, Warning, fmt.Sprintf("cannot read the free space of %s: %v", dir, err), ""}
	}
	return Result{name, OK, found, ""}
}

// nearestExisting returns a path if it exists, and otherwise its closest parent that does.
func nearestExisting(path string) string {
	if _, err := os.Stat(path); err == nil || filepath.Dir(path) == path {
		return path
	}
	return nearestExisting(filepath.Dir(path))
}

func tryWriting(dir string) error {
	file, err := os.CreateTemp(dir, ".ddsctl-doctor-")
	if err == nil {
		_, err = file.WriteString("ddsctl")
		err = errors.Join(err, file.Close(), os.Remove(file.Name()))
	}

	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return pathErr.Err // the name of the file would only confuse
	}
	return err
}

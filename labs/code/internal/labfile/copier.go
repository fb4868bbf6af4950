package labfile

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// This file copies files into a new folder. It overwrites nothing, and can remove what it has created.

// maxCopied limits the size of the copy, so that a wrong folder does not fill the disk.
const maxCopied = 64 << 20

// Copier fills one folder.
type Copier struct {
	Dir string
	// Omitted are the files and folders to leave out.
	Omitted []string
	// Rewrite returns the contents that a file has in the copy.
	Rewrite func(name string, content []byte) ([]byte, error)

	files []string
	made  []string // created files and folders, in order
	size  int64
}

// Files returns the names of the files that were copied, relative to the folder.
func (c *Copier) Files() []string { return c.files }

// Prepare creates the folder if necessary. An existing folder must be empty.
func (c *Copier) Prepare() error {
	entries, err := os.ReadDir(c.Dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		for missing := c.Dir; ; missing = filepath.Dir(missing) {
			if _, err := os.Lstat(missing); !errors.Is(err, fs.ErrNotExist) {
				break
			}
			c.made = append([]string{missing}, c.made...)
		}
		if err := os.MkdirAll(c.Dir, 0o755); err != nil {
			return fmt.Errorf("create the folder %s: %w", c.Dir, err)
		}
	case err != nil:
		return fmt.Errorf("copy a lab to %s: %w", c.Dir, err)
	case len(entries) > 0:
		return hint.Wrap(fmt.Errorf("%s is not empty: it contains %s", c.Dir, entries[0].Name()),
			"choose a new folder; nothing was written")
	}
	return nil
}

// Copy copies a file, or creates a folder. Its result is one for fs.WalkDir.
func (c *Copier) Copy(ctx context.Context, from fs.FS, name string, entry fs.DirEntry) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	target := filepath.Join(c.Dir, filepath.FromSlash(name))
	switch {
	case name == ".":
		return nil
	case entry.IsDir() && (entry.Name() == ".git" || slices.Contains(c.Omitted, name)):
		return fs.SkipDir
	case slices.Contains(c.Omitted, name):
		return nil
	case entry.IsDir():
		c.made = append(c.made, target)
		return os.Mkdir(target, 0o755)
	case !entry.Type().IsRegular():
		return fmt.Errorf("%s is neither a regular file nor a folder", name)
	}
	info, err := entry.Info()
	if err != nil {
		return err
	}
	c.size += info.Size()
	if c.size > maxCopied {
		return fmt.Errorf("the lab is larger than %d MiB", maxCopied>>20)
	}
	content, err := userfile.ReadIn(from, name, userfile.Data)
	if err != nil {
		return err
	}
	if content, err = c.Rewrite(name, content); err != nil {
		return err
	}
	mode := fs.FileMode(0o644) | info.Mode()&0o111
	file, err := os.OpenFile(target, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	c.made, c.files = append(c.made, target), append(c.files, name)
	_, err = file.Write(content)
	return errors.Join(err, file.Close())
}

// Undo removes exactly the files and folders that were created.
func (c *Copier) Undo() error {
	var errs []error
	for _, v := range slices.Backward(c.made) {
		if err := os.Remove(v); err != nil && !errors.Is(err, fs.ErrNotExist) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// Within reports whether a path is a folder, or inside it.
func Within(path, folder string) bool {
	relative, err := filepath.Rel(folder, path)
	return err == nil && filepath.IsLocal(relative)
}

package experiment

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// filter reports whether a file or a folder reaches a container. nil keeps all.
type filter func(path string, isFolder bool) bool

// fileReader identifies the contents of the files of one side.
type fileReader struct {
	root      string          // of the side's repository
	untracked map[string]bool // files and folders, relative to root

	// shared has what reaches a container although Git cannot compare it, so that both sides have the same. A path is
	// relative to root, or absolute if it is outside.
	shared  map[string]bool
	digests map[string]string // by absolute path, because services often have files in common
}

func newFileReader(root string, untracked []string) *fileReader {
	r := &fileReader{root: root, untracked: map[string]bool{}, shared: map[string]bool{}, digests: map[string]string{}}
	for _, name := range untracked {
		r.untracked[name] = true
	}
	return r
}

// read adds the digests of the tracked files at or below a path, and notes the others as shared. It skips a path that
// does not exist or is not absolute, such as the name of an image. It stops early if ctx ends.
func (r *fileReader) read(ctx context.Context, input string, keep filter, digests map[string]string) {
	start, err := filepath.EvalSymlinks(input)
	if !filepath.IsAbs(input) || errors.Is(err, fs.ErrNotExist) {
		return
	}
	top, inside := sandbox.Inside(r.root, start)
	if err != nil || !inside {
		r.shared[input] = true
		return
	}

	_ = filepath.WalkDir(start, func(file string, entry fs.DirEntry, err error) error {
		name := path.Join(top, filepath.ToSlash(file[len(start):]))
		switch {
		case ctx.Err() != nil:
			return fs.SkipAll
		case err != nil: // Git cannot read it either
			r.shared[name] = true
		case entry.Name() == ".git", keep != nil && !keep(file, entry.IsDir()):
		case r.isUntracked(name):
			r.shared[name] = r.shared[name] || hasFiles(file, keep)
		case entry.IsDir():
			return nil
		default:
			if digests[name], err = r.digest(file, entry); err != nil {
				r.shared[name] = true
			}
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

func (r *fileReader) isUntracked(name string) bool {
	return name != "." && (r.untracked[name] || r.isUntracked(path.Dir(name)))
}

// hasFiles reports whether a path is more than empty folders. What cannot be read may be more.
func hasFiles(root string, keep filter) (found bool) {
	_ = filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err == nil && keep != nil && !keep(file, entry.IsDir()):
			return skip(entry)
		case err == nil && entry.IsDir():
			return nil
		}
		found = true
		return fs.SkipAll
	})
	return found
}

func (r *fileReader) digest(file string, entry fs.DirEntry) (digest string, err error) {
	switch {
	case r.digests[file] != "":
		return r.digests[file], nil
	case entry.Type() == fs.ModeSymlink:
		return os.Readlink(file)
	case !entry.Type().IsRegular():
		return "", nil
	}

	if digest, err = digestOf(file); err == nil {
		r.digests[file] = digest
	}
	return digest, err
}

// digestOf covers what Git stores about a file: its contents, and whether it is executable.
func digestOf(path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer func() { _ = file.Close() }()

	info, err := file.Stat()
	if err != nil {
		return "", err
	}
	sum := sha256.New()
	_, err = io.Copy(sum, file)
	return fmt.Sprintf("%x %o", sum.Sum(nil), info.Mode()&0o100), err
}

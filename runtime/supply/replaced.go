package supply

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
)

// replacedFolder is a folder in which some files have the contents of others.
type replacedFolder struct {
	fs.FS

	dir          string
	replacements map[string]string // by the absolute paths of the originals
}

func (f replacedFolder) replacement(name string) (string, bool) {
	other, ok := f.replacements[filepath.Join(f.dir, filepath.FromSlash(name))]
	return other, ok
}

// Open implements fs.FS.
func (f replacedFolder) Open(name string) (fs.File, error) {
	if other, ok := f.replacement(name); ok {
		return os.Open(other)
	}
	return f.FS.Open(name)
}

// ReadDir implements fs.ReadDirFS.
func (f replacedFolder) ReadDir(name string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(f.FS, name)
	for i, entry := range entries {
		file := path.Join(name, entry.Name())
		if _, ok := f.replacement(file); !ok {
			continue
		}

		info, err := f.Lstat(file)
		if err != nil {
			return nil, err
		}
		entries[i] = fs.FileInfoToDirEntry(info)
	}
	return entries, err
}

// ReadLink implements fs.ReadLinkFS.
func (f replacedFolder) ReadLink(name string) (string, error) { return fs.ReadLink(f.FS, name) }

// Lstat implements fs.ReadLinkFS. A replaced file keeps its name and its permissions.
func (f replacedFolder) Lstat(name string) (fs.FileInfo, error) {
	other, ok := f.replacement(name)
	if !ok {
		return fs.Lstat(f.FS, name)
	}

	original, err := fs.Stat(f.FS, name)
	if err != nil {
		return nil, err
	}
	contents, err := os.Stat(other)
	return replacedInfo{contents, path.Base(name), original.Mode()}, err
}

type replacedInfo struct {
	fs.FileInfo

	name string
	mode fs.FileMode
}

func (i replacedInfo) Name() string      { return i.name }
func (i replacedInfo) Mode() fs.FileMode { return i.mode }

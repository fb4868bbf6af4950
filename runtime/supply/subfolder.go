package supply

import (
	"io/fs"
	"maps"
	"path"
	"slices"
)

// withSubfolder is a folder with an additional subfolder, whose files are elsewhere.
type withSubfolder struct {
	fs.FS
	name  string
	files map[string]origin // by their names in the subfolder
}

// origin is where a file of the subfolder is.
type origin struct {
	folder fs.FS
	path   string
}

// Open implements fs.FS.
func (w withSubfolder) Open(name string) (fs.File, error) {
	dir, base := path.Split(name)
	if dir != w.name+"/" {
		return w.FS.Open(name)
	}

	file, ok := w.files[base]
	if !ok {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}
	return file.folder.Open(file.path)
}

// ReadDir implements fs.ReadDirFS.
func (w withSubfolder) ReadDir(name string) ([]fs.DirEntry, error) {
	switch name {
	case ".":
		entries, err := fs.ReadDir(w.FS, name)
		return append(entries, fs.FileInfoToDirEntry(&subfolderInfo{extraFile{name: w.name}})), err
	case w.name:
		var entries []fs.DirEntry
		for _, base := range slices.Sorted(maps.Keys(w.files)) {
			info, err := fs.Stat(w.files[base].folder, w.files[base].path)
			if err != nil {
				return nil, err
			}
			entries = append(entries, fs.FileInfoToDirEntry(renamedInfo{FileInfo: info, name: base}))
		}
		return entries, nil
	}
	return fs.ReadDir(w.FS, name)
}

// renamedInfo describes a file under its name in the subfolder.
type renamedInfo struct {
	fs.FileInfo
	name string
}

func (i renamedInfo) Name() string { return i.name }

// subfolderInfo describes the subfolder itself. Like everything in a build context, it has the time 0.
type subfolderInfo struct{ extraFile }

func (*subfolderInfo) IsDir() bool       { return true }
func (*subfolderInfo) Mode() fs.FileMode { return fs.ModeDir | 0o755 }

package sharing

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// This file compares what two machines have at the same path, without changing it. One machine takes a sample of its
// files, and the other one looks for them.

const (
	// maxFiles is the size of a sample. It has several files, because a running program may change some.
	maxFiles = 5
	// maxEntries limits the search for them.
	maxEntries = 2000
)

// SampledFile is a regular file with content.
type SampledFile struct {
	Name string `json:"name"` // relative and with slashes; "." if the path itself is the file
	Size int64  `json:"size"`
}

// Sample returns some files at or below a path, those near the top first. It leaves out folders and empty files,
// because an engine creates those as mount points.
func Sample(root string) (files []SampledFile) {
	queue := []string{"."}
	for seen := 0; seen < min(len(queue), maxEntries) && len(files) < maxFiles; seen++ {
		name := queue[seen]
		info, err := statIn(root, name)
		switch {
		case err != nil:
		case info.Mode().IsRegular() && info.Size() > 0:
			files = append(files, SampledFile{Name: name, Size: info.Size()})
		case info.IsDir() && len(queue) < maxEntries:
			for _, entry := range Entries(filepath.Join(root, name)) {
				queue = append(queue, path.Join(name, entry))
			}
		}
	}

	return files
}

// statIn follows a symbolic link only if it is the root, as a mount does.
func statIn(root, name string) (fs.FileInfo, error) {
	if name == "." {
		return os.Stat(root)
	}
	return os.Lstat(filepath.Join(root, name))
}

// Entries returns the names in a folder, without Git's own files, which often just keep an empty folder.
func Entries(folder string) (names []string) {
	entries, _ := os.ReadDir(folder) // what cannot be read is no witness
	for _, entry := range entries {
		if !strings.HasPrefix(entry.Name(), ".git") {
			names = append(names, entry.Name())
		}
	}

	return names
}

// Finding is what a machine has in place of a sample.
type Finding string

// The findings of Look.
const (
	Same    Finding = "same"    // a file of the sample, or a folder that only its owner may read
	Other   Finding = "other"   // only other files
	Nothing Finding = "nothing" // no file with content
)

// Look compares a path with the sample from another machine.
func Look(root string, sample []SampledFile) Finding {
	for _, f := range sample {
		info, err := statIn(root, f.Name)
		if errors.Is(err, fs.ErrPermission) { // everybody may read the empty folder that an engine creates
			return Same
		}
		if err == nil && info.Mode().IsRegular() && info.Size() == f.Size {
			return Same
		}
	}

	if len(Sample(root)) > 0 {
		return Other
	}
	return Nothing
}

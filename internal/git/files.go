package git

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// The modes of Git's entries, apart from that of a plain file.
const (
	executableMode = "100755"
	linkMode       = "120000"
	submoduleMode  = "160000"
)

// entry is what a commit or the index stores about a path.
type entry struct{ mode, object string }

// relation is how a file of a commit relates to the working tree.
type relation int

const (
	changed   relation = iota // or deleted
	unchanged                 // according to Git, although it may have moved
	omitted                   // by a sparse checkout
)

// file is a file, a symbolic link or a submodule of a commit. Its paths are relative to the root, with slashes.
type file struct {
	entry

	path     string
	twin     string // its path in the working tree
	relation relation
	nowMode  string // of the twin in the index, or ""
}

func (f file) isRegular() bool { return f.mode != linkMode && f.mode != submoduleMode }

// indexed is an entry of the index.
type indexed struct {
	entry

	modified bool // in the working tree
	skipped  bool // Git does not look at its file
}

// listFiles compares a commit with the working tree. It reads no object but trees, so a partial clone fetches no file.
func (e *Export) listFiles(ctx context.Context) ([]file, error) {
	lines, err := e.git.list(ctx, "ls-tree", "-r", "-z", "--full-tree", e.commit)
	if err != nil {
		return nil, err
	}
	index, err := e.readIndex(ctx)
	if err != nil {
		return nil, err
	}

	var files []file
	for _, line := range lines {
		about, path, _ := strings.Cut(line, "\t")
		if words := strings.Fields(about); len(words) == 3 && filepath.IsLocal(path) { // mode, type, object
			files = append(files, file{entry: entry{words[0], words[2]}, path: path, twin: path})
		}
	}

	findMoved(files, index)
	for i, f := range files {
		now := index[f.twin]
		files[i].nowMode = now.mode
		switch {
		case now.skipped && e.onDisk(f.twin) == nil:
			files[i].relation = omitted
		case now.entry == f.entry && !now.modified:
			files[i].relation = unchanged
		}
	}
	return files, nil
}

func (e *Export) readIndex(ctx context.Context) (map[string]indexed, error) {
	index := map[string]indexed{}
	if e.root == "" {
		return index, nil
	}

	lines, err := e.git.list(ctx, "ls-files", "-z", "-t", "--stage", "--cached", "--modified")
	for _, line := range lines {
		about, path, _ := strings.Cut(line, "\t")
		if words := strings.Fields(about); len(words) == 4 { // tag, mode, object, stage
			const cachedTag, skippedTag = "H", "S" // a modified or unmerged file has another one in its last line
			tag := words[0]
			index[path] = indexed{entry{words[1], words[2]}, tag != cachedTag && tag != skippedTag, tag == skippedTag}
		}
	}
	return index, err
}

// findMoved sets the twin of each file that has left its path, if exactly one new path has the same contents.
func findMoved(files []file, index map[string]indexed) {
	old := map[string]bool{}
	for _, f := range files {
		old[f.path] = true
	}

	added := map[entry][]string{}
	for path, now := range index {
		if !old[path] {
			added[now.entry] = append(added[now.entry], path)
		}
	}

	for i, f := range files {
		if _, stays := index[f.path]; !stays && f.isRegular() && len(added[f.entry]) == 1 {
			files[i].twin = added[f.entry][0]
		}
	}
}

// onDisk describes a path of the working tree without following a link. It returns nil if there is nothing.
func (e *Export) onDisk(path string) fs.FileInfo {
	info, err := os.Lstat(filepath.Join(e.root, path))
	if e.root == "" || err != nil {
		return nil
	}
	return info
}

package workbench

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/base/files/userfile"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// forRest is the part of the limit that stays free for the line about the files that do not fit.
const forRest = 64

// Source returns the files as an instructor gets it, with the main file first. Files that are not text, or do not fit
// into the limits, are only named.
func (f Files) Source() []exercise.SourceFile {
	var names []string
	_ = f.Walk(func(name string, _ fs.FileInfo) error { // the build reports a folder that cannot be read
		if name == f.Main {
			names = slices.Insert(names, 0, name)
		} else if name != f.Page && utf8.ValidString(name) {
			names = append(names, name)
		}
		return nil
	})
	return f.SourceOf(names)
}

// SourceOf is like Source, but returns only the files with these names.
func (f Files) SourceOf(names []string) (files []exercise.SourceFile) {
	room := exercise.MaxSource - forRest
	for i, name := range names {
		file := f.sourceFile(name, room)
		room -= file.Size()
		if room < 0 || len(files) == exercise.MaxSourceFiles-1 {
			rest := fmt.Sprintf("and %d more", len(names)-i)
			return append(files, exercise.SourceFile{Name: rest, Omitted: "too many"})
		}
		files = append(files, file)
	}
	return files
}

func (f Files) sourceFile(name string, room int) exercise.SourceFile {
	file, dir := exercise.SourceFile{Name: name}, os.DirFS(f.Absolute)
	if isLinked(dir, name) {
		file.Omitted = "a link"
		return file
	}
	if info, err := fs.Stat(dir, name); err == nil && info.Size() > int64(room-len(name)) {
		file.Omitted = score.TooLarge
		return file
	}

	switch text, err := userfile.ReadIn(dir, name, userfile.Text); {
	case err != nil:
		file.Omitted = "unreadable"
	case !utf8.Valid(text) || bytes.IndexByte(text, 0) >= 0:
		file.Omitted = "not UTF-8 text"
	default:
		file.Text = string(text)
	}
	return file
}

// isLinked reports whether a file or one of its folders is a link, which could lead to the learner's other files.
func isLinked(dir fs.FS, name string) bool {
	for ; name != path.Dir(name); name = path.Dir(name) {
		if info, err := fs.Lstat(dir, name); err == nil && info.Mode().Type()&^fs.ModeDir != 0 {
			return true
		}
	}
	return false
}

package workbench

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"unicode"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// forRest is the part of the limit that stays free for the line about the files that do not fit.
const forRest = 64

// Source returns the files as an instructor gets it, with the main file first. Files that are not Unicode text, or do
// not fit into the limits, are only named.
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
			return append(files, exercise.SourceFile{Name: rest, Omitted: outbox.TooMany})
		}
		files = append(files, file)
	}
	return files
}

func (f Files) sourceFile(name string, room int) exercise.SourceFile {
	const widest = 2 // UTF-16 needs two bytes for a letter

	dir := os.DirFS(f.Absolute)
	omitted := func(why string) exercise.SourceFile { return exercise.SourceFile{Name: name, Omitted: why} }
	if isLinked(dir, name) {
		return omitted(outbox.Link)
	}
	if info, err := fs.Stat(dir, name); err == nil && info.Size() > int64(widest*room) {
		return omitted(outbox.TooLarge)
	}
	content, err := userfile.ReadIn(dir, name, userfile.Text)
	if err != nil {
		return omitted(outbox.Unreadable)
	}

	text, err := userfile.DecodeText(content)
	switch {
	case err != nil && bytes.ContainsFunc(content, isBinary):
		return omitted(outbox.NotText)
	case err != nil:
		return omitted(outbox.NotUTF8)
	}

	file := exercise.SourceFile{Name: name, Text: text}
	if !utf8.Valid(content) {
		file.Encoding = "UTF-16"
	}
	if file.Size() > room {
		return omitted(outbox.TooLarge)
	}
	return file
}

func isBinary(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) }

// isLinked reports whether a file or one of its folders is a link, which could lead to the learner's other files.
func isLinked(dir fs.FS, name string) bool {
	for ; name != path.Dir(name); name = path.Dir(name) {
		if info, err := fs.Lstat(dir, name); err == nil && info.Mode().Type()&^fs.ModeDir != 0 {
			return true
		}
	}
	return false
}

// Package intake imports the work files that a course system has collected. It reads a folder or a ZIP archive without
// unpacking it, checks whose work each file has, and stores the submissions through the instructor's client.
package intake

import (
	"archive/zip"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// The limits of an archive or a folder.
const (
	maxArchive = 2 << 30 // bytes
	maxEntries = 20_000  // files and folders
)

func tooMany(path string) error {
	return hint.Wrap(fmt.Errorf("%s has more than %d files and folders", path, maxEntries),
		"import a part of them at a time")
}

// File is a file that was handed in.
type File struct {
	// Name is the path for messages.
	Name string
	// source is the absolute path that the instructor has named. isAlone is set if that is this file.
	source  string
	isAlone bool
	from    sender
	size    int64
	open    func() (io.ReadCloser, error)
}

// importWith returns the command that imports the file again, with some flags.
func (f File) importWith(flags ...string) string {
	return "ddsctl class import " + quote.Path(f.source) + " " + quote.Words(flags...)
}

// Source contains the files of a folder or an archive.
type Source struct {
	Files   []File
	archive io.Closer
}

// Open lists the files of a folder or a ZIP archive, without hidden ones. Any other file is its own only entry.
func Open(path string) (Source, error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return Source{}, fmt.Errorf("read the submissions: %w", err)
	case info.IsDir():
		return openFolder(path)
	case isZIP(path) && info.Mode().IsRegular():
		if info.Size() > maxArchive {
			return Source{}, hint.Wrap(fmt.Errorf("%s is larger than %d GiB", path, maxArchive>>30),
				"download fewer submissions at a time")
		}
		return openArchive(path)
	}
	f := onDisk(path, absolute(path), info)
	f.isAlone = true
	return Source{Files: []File{f}}, nil
}

func absolute(path string) string {
	whole, _ := filepath.Abs(path) // it fails only if the current folder is gone
	return cmp.Or(whole, path)
}

// Close closes the archive, if there is one.
func (s Source) Close() {
	if s.archive != nil {
		_ = s.archive.Close() // it was only read
	}
}

var errNotRegular = errors.New("it is a link or a special file")

func onDisk(path, source string, info fs.FileInfo) File {
	from := senderOf(filepath.ToSlash(absolute(path))) // Moodle's folder may be the current one
	isRegular := info.Mode().IsRegular()
	return File{Name: path, source: source, from: from, size: info.Size(), open: func() (io.ReadCloser, error) {
		if !isRegular {
			return nil, errNotRegular
		}
		return os.Open(path)
	}}
}

func openFolder(folder string) (s Source, err error) {
	entries := -1 // without the folder itself
	err = fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		path := filepath.Join(folder, name)
		entries++
		var info fs.FileInfo
		if err == nil {
			info, err = entry.Info()
		}
		switch {
		case err != nil && name == ".":
			return fmt.Errorf("read %s: %w", folder, err)
		case err != nil:
			s.Files = append(s.Files, File{Name: path, open: func() (io.ReadCloser, error) { return nil, err }})
		case name != "." && isHidden(name) && entry.IsDir():
			return fs.SkipDir
		case !entry.IsDir() && !isHidden(name):
			s.Files = append(s.Files, onDisk(path, absolute(folder), info))
		}
		if entries > maxEntries {
			return tooMany(folder)
		}
		return nil
	})
	return s, err
}

func openArchive(path string) (Source, error) {
	archive, err := zip.OpenReader(path)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // no name in it is ever used as a path
		return Source{}, hint.Wrap(fmt.Errorf("read %s: %w", path, err), "download the archive again")
	}
	s := Source{archive: archive}
	if len(archive.File) > maxEntries {
		s.Close()
		return Source{}, tooMany(path)
	}
	s.Files = filesIn(&archive.Reader, absolute(path))
	return s, nil
}

func filesIn(archive *zip.Reader, source string) (files []File) {
	for _, f := range archive.File {
		name := strings.ReplaceAll(f.Name, `\`, "/") // from some programs on Windows
		if strings.HasSuffix(name, "/") || isHidden(name) {
			continue
		}
		open := func() (io.ReadCloser, error) {
			if !f.Mode().IsRegular() {
				return nil, errNotRegular
			}
			return f.Open()
		}
		size := f.FileInfo().Size()
		files = append(files, File{Name: name, source: source, from: senderOf(name), size: size, open: open})
	}
	return files
}

// isHidden reports whether a path is one that operating systems add to folders and archives.
func isHidden(path string) bool {
	return slices.ContainsFunc(strings.Split(path, "/"), func(part string) bool {
		return part == "__MACOSX" || part == ".git" || part == ".DS_Store" || strings.HasPrefix(part, "._")
	})
}

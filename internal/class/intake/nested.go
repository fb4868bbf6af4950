package intake

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/classfile"
)

// maxNested is the maximum size in bytes of a ZIP archive among the files, which is read into memory.
const maxNested = 64 << 20

var errNoWorkInside = errors.New("it is a ZIP archive without a file of `ddsctl class submit`")

func isZIP(name string) bool { return strings.EqualFold(path.Ext(name), ".zip") }

func isOtherArchive(name string) bool {
	return slices.Contains([]string{".tar", ".gz", ".tgz", ".xz", ".7z", ".rar"}, strings.ToLower(path.Ext(name)))
}

// contents returns the work files in a ZIP archive that a student has uploaded, and otherwise the file itself. Archives
// inside that archive stay closed.
func (f File) contents() []File {
	if !isZIP(f.Name) {
		return []File{f}
	}
	inner, err := f.unzip()
	if err != nil {
		f.open = func() (io.ReadCloser, error) { return nil, err }
		return []File{f}
	}
	return inner
}

func (f File) unzip() ([]File, error) {
	opened, err := f.open()
	if err != nil {
		return nil, err
	}
	defer func() { _ = opened.Close() }()
	text, err := io.ReadAll(io.LimitReader(opened, maxNested+1))
	switch {
	case err != nil:
		return nil, fmt.Errorf("%w (%w)", classfile.ErrDamaged, err)
	case len(text) > maxNested:
		return nil, fmt.Errorf("it is a ZIP archive of more than %d MiB; import it by itself", maxNested>>20)
	}
	archive, err := zip.NewReader(bytes.NewReader(text), int64(len(text)))
	switch {
	case errors.Is(err, zip.ErrFormat) && !bytes.HasPrefix(text, []byte("PK")):
		return []File{f}, nil // it may be a work file that was only renamed
	case err != nil && !errors.Is(err, zip.ErrInsecurePath):
		return nil, fmt.Errorf("%w (%w)", classfile.ErrDamaged, err)
	case len(archive.File) > maxEntries:
		return nil, fmt.Errorf("it has more than %d files and folders", maxEntries)
	}
	inner := slices.DeleteFunc(filesIn(archive, f.source), isOtherFile)
	for i := range inner {
		inner[i].Name = f.Name + "/" + inner[i].Name
		if f.from.system != "" { // the student has chosen the names inside
			inner[i].from = f.from
		}
	}
	if len(inner) == 0 {
		return nil, errNoWorkInside
	}
	return inner, nil
}

func isOtherFile(f File) bool {
	if strings.EqualFold(path.Ext(f.Name), classfile.Extension) {
		return false
	}
	_, err := read(f)
	return errors.Is(err, classfile.ErrOther) || errors.Is(err, errNotRegular)
}

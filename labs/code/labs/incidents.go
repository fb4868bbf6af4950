package labs

import (
	"errors"
	"io/fs"
	"path"

	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
)

// Incidents returns the text of the lab's cases for `ddsctl incident`, which File refuses, and the name of their file.
// The text is nil if the lab has none.
func (l *Lab) Incidents() (name string, text []byte, err error) {
	if l.files == nil {
		return "", nil, nil
	}
	return IncidentsIn(l.files)
}

// Incidents is like Lab.Incidents for a lab of the catalogue, without the time that opening it takes.
func (e Entry) Incidents() (name string, text []byte, err error) {
	files, err := fs.Sub(embedded, e.Path)
	if err != nil {
		return "", nil, err
	}
	name, text, err = IncidentsIn(files)
	return path.Join(e.Path, name), text, err
}

// IncidentsIn is like Lab.Incidents for the files of a lab that is not open.
func IncidentsIn(files fs.FS) (name string, text []byte, err error) {
	if text, err = labfile.ReadText(files, labfile.Incidents); errors.Is(err, fs.ErrNotExist) {
		return "", nil, nil
	}
	if err == nil {
		text, err = answerfile.OpenIncidents(text)
	}
	return labfile.Incidents, text, err
}

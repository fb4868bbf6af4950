package labs

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"path"

	"github.com/ddsctl/ddsctl/labs/format"
)

// incidentsFile contains a lab's cases for `ddsctl incident`.
const incidentsFile = "incidents.yaml"

// sealedIncidents starts an incidentsFile from a class. The sealed text of the lecturer's file follows.
const sealedIncidents = "# `ddsctl incident` poses these cases.\nsealed_for_a_newer_ddsctl: "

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
	if text, err = readText(files, incidentsFile); errors.Is(err, fs.ErrNotExist) {
		return "", nil, nil
	}
	sealed, isSealed := bytes.CutPrefix(text, []byte(sealedIncidents))
	if err != nil || !isSealed {
		return incidentsFile, text, err
	}
	var secret format.Secret
	plain := ""
	if err = secret.UnmarshalText(bytes.TrimSpace(sealed)); err == nil {
		plain, err = secret.Open(incidentsFile)
	}
	if err != nil {
		return incidentsFile, nil, fmt.Errorf("read %s: %w", incidentsFile, err)
	}
	return incidentsFile, []byte(plain), nil
}

// sealIncidents returns an incidentsFile that shows nothing about its cases. The result is always the same.
func sealIncidents(text []byte) ([]byte, error) {
	if bytes.HasPrefix(text, []byte(sealedIncidents)) {
		return text, nil
	}
	salt := sha256.Sum256(text)
	sealed, err := format.SealText(incidentsFile, string(text), salt[:format.SaltSize])
	return []byte(sealedIncidents + written(sealed) + "\n"), err
}

// Package imagefile writes and reads the file of `ddsctl image export`.
package imagefile

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// Version is the version of the format.
const Version = 1

// The file is what `docker save` writes, compressed with gzip. Its Contents are in an extra field of the gzip header
// (RFC 1952, 2.3.1.1), so they can be checked before anything is loaded, and `docker load` still reads the file.
const (
	fieldID     = "dd"
	fieldHeader = len(fieldID) + 2 // the ID and the length
)

// Contents describes a file with images. It is also the JSON output of `ddsctl image export` and `import`, and must stay
// compatible.
type Contents struct {
	Version int      `json:"version"`
	Arch    string   `json:"arch"`
	Images  []string `json:"images"`
}

// Pack writes a file.
func Pack(w io.Writer, c Contents, saved io.Reader) error {
	text, err := json.Marshal(c)
	if err != nil {
		return err
	}
	if len(text) > math.MaxUint16-fieldHeader {
		return hint.Wrap(fmt.Errorf("%d images are too many for one file", len(c.Images)), "export fewer labs at a time")
	}
	packed, err := gzip.NewWriterLevel(w, gzip.BestSpeed)
	if err != nil {
		return err
	}
	packed.Extra = append(binary.LittleEndian.AppendUint16([]byte(fieldID), uint16(len(text))), text...)
	if _, err := io.Copy(packed, saved); err != nil {
		return err
	}
	return packed.Close()
}

// Read reads the header of a file, and returns the rest.
func Read(r io.Reader) (c Contents, saved io.Reader, err error) {
	packed, err := gzip.NewReader(r)
	if err != nil && !errors.Is(err, gzip.ErrHeader) && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		return c, nil, err
	}
	if err != nil || len(packed.Extra) < fieldHeader || !bytes.HasPrefix(packed.Extra, []byte(fieldID)) || json.Unmarshal(packed.Extra[fieldHeader:], &c) != nil {
		return c, nil, hint.Wrap(errors.New("it is not a file of `ddsctl image export`"),
			"use the file as it was written, without unpacking it; `docker load` reads the files of `docker save`")
	}
	return c, packed, nil
}

// Unpack is like Read, but refuses a file that an engine with the given architecture cannot use.
func Unpack(r io.Reader, arch string) (c Contents, saved io.Reader, err error) {
	c, saved, err = Read(r)
	switch {
	case err != nil:
		return c, nil, err
	case c.Version > Version:
		err = fmt.Errorf("it has version %d, and this ddsctl reads version %d", c.Version, Version)
		return c, nil, hint.Wrap(err, "update ddsctl")
	case c.Arch != arch:
		return c, nil, hint.Wrap(fmt.Errorf("its images are for %s, but this engine runs %s", c.Arch, arch),
			"use a file that `ddsctl image export` wrote on a machine with %s", arch)
	}
	return c, saved, nil
}

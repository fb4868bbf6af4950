// Package note keeps what ddsctl remembers about a lab between two commands. A note may be lost, so nothing fails here.
package note

import (
	"net/url"
	"os"
	"path/filepath"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// File returns the path of a note about a lab.
func File(slug, name string) string {
	return filepath.Join(xdg.StateHome, "ddsctl", "study", url.QueryEscape(slug+" "+name))
}

// Write replaces a note.
func Write(slug, name string, text []byte) {
	if os.MkdirAll(filepath.Dir(File(slug, name)), 0o700) == nil {
		_ = atomicfile.Put(File(slug, name), 0o600, text)
	}
}

// Read returns a note, or nil.
func Read(slug, name string) []byte {
	text, _ := userfile.ReadRegular(File(slug, name), userfile.Data)
	return text
}

package labs

import (
	"bytes"
	"fmt"
	"path/filepath"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Migrate converts the lab.yaml of a folder to the current version of the format, and returns the original version. If
// the result would be invalid, it does not change the file.
func Migrate(dir string) (from int, changed bool, err error) {
	name := filepath.Join(dir, FormatFile)
	old, err := userfile.ReadRegular(name, userfile.Text)
	if err != nil {
		return 0, false, fmt.Errorf("migrate the lab in %s: %w", dir, err)
	}
	text, from, err := format.Migrate(name, old)
	if err != nil || bytes.Equal(old, text) {
		return from, false, err
	}
	return from, true, labfile.ReplaceFormat(name, text)
}

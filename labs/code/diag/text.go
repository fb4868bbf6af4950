package diag

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Text is like userfile.DecodeText, but its error is Problems with the first character that cannot be read.
func Text(name string, data []byte) ([]byte, error) {
	text, err := userfile.DecodeText(data)
	if bad, ok := errors.AsType[*userfile.EncodingError](err); ok {
		shown := bytes.ToValidUTF8(data, []byte("?"))
		advice := bad.Cause + ": save the file with the encoding UTF-8"
		return nil, Problems{NewSource(name, shown).Problem(bad.Line, bad.Column, 1, "%s", advice)}
	}
	if err != nil {
		return nil, fmt.Errorf("%s %w", name, err)
	}

	return []byte(text), nil
}

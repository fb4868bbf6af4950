package compose

import (
	"bytes"
	"path/filepath"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// shebang matches the first line of a script for sh, bash and their kin.
var shebang = lazyre.New(`^#![^\n]*[/ ](ba|da|a|k|z)?sh\b`)

func isShellScript(name string, text []byte) bool {
	return filepath.Ext(name) == ".sh" || shebang.Match(text)
}

// checkLineEndings warns about a shell script for a container that an editor or git has saved for Windows.
func (l *loading) checkLineEndings(at place, field, name string, text []byte) {
	if isShellScript(name, text) && bytes.Contains(text, []byte("\r\n")) {
		l.walker.warn(at, field, "%s has the line endings of Windows (CRLF), which a shell in a container cannot "+
			"read: save it with LF", filepath.Base(name))
	}
}

package labfile

import (
	"io/fs"
	"regexp"
	"strings"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// noBreakSpace matches one after the marker of a heading or a command. On many keyboards of a Mac, # needs the Option
// key, which also turns the next space into such a one.
var noBreakSpace = regexp.MustCompile(`(?m)^(#+|\$)\x{a0}`)

// ReadGuide returns the guide of a folder in UTF-8, and a warning if its letters may be wrong.
func ReadGuide(files fs.FS) (text, warning string, err error) {
	file, err := ReadText(files, Guide)
	if err != nil {
		return "", "", err
	}
	const remedy = ": save the file with the encoding UTF-8"
	text, guessed, unknown := userfile.DecodeText(file)
	if guessed.Encoding != "" {
		warning = "is not UTF-8, so it is read as " + guessed.Encoding + remedy
	}
	if unknown != nil { // its commands and most of its text can still be used
		text, _, err = userfile.DecodeText([]byte(strings.ToValidUTF8(string(file), "\ufffd")))
		warning = "is not UTF-8, so some of its letters cannot be shown" + remedy
	}
	return noBreakSpace.ReplaceAllString(text, "$1 "), warning, err
}

package labfile

import (
	"fmt"
	"io/fs"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// noBreakSpace matches one after the marker of a heading or a command. On many keyboards of a Mac, # needs the Option
// key, which also turns the next space into such a one.
var noBreakSpace = lazyre.New(`(?m)^(#+|\$)\x{a0}`)

// ReadGuide returns the guide of a folder in UTF-8, with a line feed at the end of each line.
func ReadGuide(files fs.FS) (string, error) {
	file, err := ReadText(files, Guide)
	if err != nil {
		return "", err
	}

	text, err := userfile.DecodeText(file)
	if err != nil {
		return "", fmt.Errorf("%s %w: save the file with the encoding UTF-8", Guide, err)
	}

	return noBreakSpace.ReplaceAllString(userfile.WithLineFeeds(text), "$1 "), nil
}

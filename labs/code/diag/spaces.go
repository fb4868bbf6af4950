package diag

import (
	"fmt"
	"iter"
	"strings"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file finds characters that look like a space, or like nothing, but are text to YAML. They come with text that
// was copied from a web page or a word processor.

const odd = `[\x{a0}\x{ad}\x{1680}\x{180e}\x{2000}-\x{200f}\x{202f}\x{205f}\x{2060}\x{3000}\x{feff}]`

var (
	anywhere = lazyre.New(odd)
	// In the indentation, after a dash, in a key, after its colon, or at the end of its value.
	misplaced = lazyre.New(`^[ \t-]*(?:[\w.-]+: *(?:[^\s#'"]*)?)?(` + odd + `)(?:\s*$)|` +
		`^[ \t-]*(?:[\w.-]+: *)?(` + odd + `)|^[ \t-]*[\w.-]+(` + odd + `)[\w.-]*:(?:\s|$)`)
)

// OddSpace is one such character.
type OddSpace struct {
	Line, Column int // from 1, in characters
	char         rune
}

// String names the character and the next step.
func (f OddSpace) String() string {
	name, next := "an unusual space", "replace it with a normal space"
	switch r := f.char; {
	case r == 0xa0:
		name = "a no-break space"
	case r == 0x202f:
		name = "a narrow no-break space"
	case r == 0x3000:
		name = "an ideographic space"
	case r == 0x200b:
		name, next = "a zero-width space", "delete it"
	case r == 0xad, r == 0x180e, r >= 0x200c && r <= 0x200f, r == 0x2060, r == 0xfeff:
		name, next = "an invisible character", "delete it"
	}
	return fmt.Sprintf("%s (%U) in column %d: %s", name, f.char, f.Column, next)
}

func found(line string, number, offset int) OddSpace {
	char, _ := utf8.DecodeRuneInString(line[offset:])
	return OddSpace{number, utf8.RuneCountInString(line[:offset]) + 1, char}
}

// OddSpacesIn returns the first such character in a line.
func OddSpacesIn(line string) (OddSpace, bool) {
	at := anywhere.FindStringIndex(line)
	if at == nil {
		return OddSpace{}, false
	}
	return found(line, 1, at[0]), true
}

// MisplacedSpace yields, for each line of a YAML file, the first such character that is next to its structure, and not in the
// middle of a text or in a comment.
func MisplacedSpace(data []byte) iter.Seq[OddSpace] {
	return func(yield func(OddSpace) bool) {
		number := 0
		for line := range strings.Lines(string(data)) {
			number++
			if utf8.RuneCountInString(line) == len(line) {
				continue
			}
			if at := misplaced.FindStringSubmatchIndex(line); at != nil && !yield(found(line, number, max(at[2], at[4], at[6]))) {
				return
			}
		}
	}
}

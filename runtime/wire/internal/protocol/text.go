package protocol

import (
	"bytes"
	"strings"
)

func isDigit(c byte) bool  { return '0' <= c && c <= '9' }
func isUpper(c byte) bool  { return 'A' <= c && c <= 'Z' }
func isLetter(c byte) bool { return isUpper(c &^ 0x20) }
func isHex(c byte) bool    { return isDigit(c) || 'a' <= c|0x20 && c|0x20 <= 'f' }

// consistsOf reports whether text is not empty and has only bytes of one class.
func consistsOf(text []byte, class func(byte) bool) bool {
	for _, c := range text {
		if !class(c) {
			return false
		}
	}
	return len(text) > 0
}

// decimal parses a number without a sign and with at most 18 digits.
func decimal(text []byte) (n int64, ok bool) {
	if len(text) > 18 || !consistsOf(text, isDigit) {
		return 0, false
	}
	for _, c := range text {
		n = n*10 + int64(c-'0')
	}
	return n, true
}

// cutAt returns what precedes and follows the first separator. after is empty if there is none.
func cutAt(text []byte, separator byte) (before, after []byte) {
	if i := bytes.IndexByte(text, separator); i >= 0 {
		return text[:i], text[i+1:]
	}
	return text, nil
}

// sameWord reports whether text is the ASCII word, in any case.
func sameWord(text []byte, word string) bool {
	return len(text) == len(word) && bytes.EqualFold(text, []byte(word))
}

// beginsWith reports whether text begins with the ASCII prefix, in any case.
func beginsWith(text []byte, prefix string) bool {
	return sameWord(text[:min(len(text), len(prefix))], prefix)
}

// recent converts bytes to a string. It allocates only if they differ from the previous ones.
type recent struct{ last string }

func (r *recent) text(b []byte) string {
	if string(b) != r.last {
		r.last = string(b)
	}
	return r.last
}

// unknownOperation replaces a name that cannot be read, or that could be a value.
const unknownOperation = "(unknown)"

// wordSet maps each word of a list to itself, so that a lookup turns known bytes into a string without allocating.
func wordSet(list string) map[string]string {
	set := map[string]string{}
	for word := range strings.FieldsSeq(list) {
		set[word] = word
	}
	return set
}

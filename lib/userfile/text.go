package userfile

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// EncodingError means that a file is neither UTF-8 nor UTF-16 with a byte order mark.
type EncodingError struct {
	// Cause starts with a verb: the caller puts a name or a position before it.
	Cause string
	// Line and Column are the position of the first character that cannot be read, starting at 1.
	Line, Column int
}

func (e *EncodingError) Error() string { return fmt.Sprintf("%s (line %d)", e.Cause, e.Line) }

// DecodeText returns the text of a file in UTF-8, without a byte order mark. It converts UTF-16 that has such a mark.
// For any other encoding it returns an *EncodingError, because a guess could garble the text.
func DecodeText(file []byte) (string, error) {
	text, _, err := transform.Bytes(byItsMark(), file)
	if err != nil {
		return "", fmt.Errorf("cannot be decoded: %w", err)
	}

	// Without its mark, UTF-16 can be valid UTF-8 that has a zero byte beside each letter.
	if before, _, ok := bytes.Cut(text, []byte{0}); ok {
		return "", errorAfter(before, "is not UTF-8 text: it has zero bytes, like UTF-16 without a byte order mark")
	}
	if !utf8.Valid(text) {
		_, at, _ := transform.Bytes(encoding.UTF8Validator, text)
		return "", errorAfter(text[:at], "is not UTF-8, but perhaps Windows-1252")
	}
	// The decoder of UTF-16 replaces what it cannot read.
	if at := bytes.IndexRune(text, utf8.RuneError); at >= 0 && !utf8.Valid(file) {
		return "", errorAfter(text[:at], "is not valid UTF-16")
	}

	return string(text), nil
}

// byItsMark converts a text as its byte order mark says, and leaves a text without one unchanged.
func byItsMark() transform.Transformer { return unicode.BOMOverride(transform.Nop) }

// errorAfter returns the error for the character that follows a readable text.
func errorAfter(readable []byte, cause string) error {
	text := WithLineFeeds(string(readable))
	line := strings.Count(text, "\n") + 1
	column := utf8.RuneCountInString(text[strings.LastIndexByte(text, '\n')+1:]) + 1
	return &EncodingError{Cause: cause, Line: line, Column: column}
}

// WithLineFeeds replaces the line endings of Windows and of old Macs with line feeds.
func WithLineFeeds(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
}

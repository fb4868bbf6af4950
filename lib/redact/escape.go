package redact

import (
	"html"
	"sort"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// This file undoes escapes. Programs differ in which characters they escape, so the text is decoded instead of the
// secret encoded.

// escaping is a way to escape characters.
type escaping struct {
	sign byte // starts each escape
	// decode gets a text that starts with sign. It returns what the escape stands for and its length, or 0 for none.
	decode func(text string) (plain string, size int)
}

var (
	colours   = escaping{escapeKey, func(text string) (string, int) { return "", colourSize(text) }}
	formSpace = escaping{'+', func(string) (string, int) { return " ", 1 }}
	escapings = []escaping{
		{'%', decodePercent}, {'&', decodeEntity}, {'\\', decodeSlash}, {'\'', decodeQuote}, colours, formSpace,
	}
)

func decodePercent(text string) (plain string, size int) {
	const escapeSize = len("%20")
	if !hexadecimal.hasAt(text, 1) || !hexadecimal.hasAt(text, 2) {
		return "", 0
	}

	code, _ := strconv.ParseUint(text[1:escapeSize], 16, 8) // the digits were checked
	return string([]byte{byte(code)}), escapeSize
}

func decodeEntity(text string) (plain string, size int) {
	end := wordChars.skip(text, len(text)-len(strings.TrimPrefix(text[1:], "#")))
	if !strings.HasPrefix(text[end:], ";") {
		return "", 0
	}

	entity := text[:end+1]
	if plain = html.UnescapeString(entity); plain == entity {
		return "", 0
	}
	return plain, len(entity)
}

// decodeSlash decodes an escape of JSON, of a shell, or of a quoted string in most languages.
func decodeSlash(text string) (plain string, size int) {
	if len(text) < 2 || text[1] == '\n' {
		return "", 0
	}
	if !alphanumeric[text[1]] {
		return text[1:2], 2
	}

	const pairSize = len(`\ud83d\ude00`)
	if len(text) >= pairSize && text[1] == 'u' && text[6:8] == `\u` {
		high, _ := strconv.ParseUint(text[2:6], 16, 16) // 0 is no part of a pair
		low, _ := strconv.ParseUint(text[8:pairSize], 16, 16)
		if r := utf16.DecodeRune(rune(high), rune(low)); r != utf8.RuneError {
			return string(r), pairSize
		}
	}

	r, isMultibyte, tail, err := strconv.UnquoteChar(text, '"')
	switch {
	case err != nil:
		return text[1:2], 2
	case isMultibyte:
		return string(r), len(text) - len(tail)
	}
	return string([]byte{byte(r)}), len(text) - len(tail)
}

// decodeQuote decodes the ways to write a single quote between single quotes, in a shell and in SQL.
func decodeQuote(text string) (plain string, size int) {
	for _, escape := range []string{`'\''`, `'"'"'`, `''`} {
		if strings.HasPrefix(text, escape) {
			return "'", len(escape)
		}
	}
	return "", 0
}

const escapeKey = '\x1b'

var colourParameters = charsetOf(digits + ";:")

// colourSize returns the length of the colour code at the start of a text, or 0. ESC [ K counts too, because grep and
// compilers send it with each colour.
func colourSize(text string) int {
	if !strings.HasPrefix(text, "\x1b[") {
		return 0
	}
	if end := colourParameters.skip(text, 2); end < len(text) && (text[end] == 'm' || text[end] == 'K') {
		return end + 1
	}
	return 0
}

func endsWithColour(text string) bool {
	start := colourParameters.skipBack(text, len(text)-1) - len("\x1b[")
	return start >= 0 && colourSize(text[start:]) == len(text)-start
}

// view is a text in which one kind of escape is undone.
type view struct {
	text  string
	edits []edit // in the order of the text; empty if it had no escape
}

// edit is an escape, with its places in the original and in the view.
type edit struct{ escaped, plain span }

func (e escaping) undo(text string) view {
	var out strings.Builder
	var edits []edit
	done := 0
	for at := 0; ; {
		next := strings.IndexByte(text[at:], e.sign)
		if next < 0 {
			break
		}

		at += next
		plain, size := e.decode(text[at:])
		if size == 0 {
			at++
			continue
		}
		if edits == nil {
			out.Grow(len(text))
			edits = make([]edit, 0, strings.Count(text[at:], text[at:at+1]))
		}

		out.WriteString(text[done:at])
		edits = append(edits, edit{span{at, at + size}, span{out.Len(), out.Len() + len(plain)}})
		out.WriteString(plain)
		at += size
		done = at
	}

	if edits == nil {
		return view{text: text}
	}
	out.WriteString(text[done:])
	return view{out.String(), edits}
}

// original returns the place in the original text of a part of the view, which must not be empty.
func (v view) original(part span) span {
	return span{v.sourceOf(part.start).start, v.sourceOf(part.end - 1).end}
}

// sourceOf returns the escape or the byte of the original that a byte of the view comes from.
func (v view) sourceOf(offset int) span {
	following := sort.Search(len(v.edits), func(i int) bool { return v.edits[i].plain.start > offset })
	if following > 0 {
		last := v.edits[following-1]
		if offset < last.plain.end {
			return last.escaped
		}
		offset += last.escaped.end - last.plain.end
	}
	return span{offset, offset + 1}
}

// touches reports whether an escape was in a part of the view, or next to it.
func (v view) touches(part span) bool {
	next := sort.Search(len(v.edits), func(i int) bool { return v.edits[i].plain.end >= part.start })
	return next < len(v.edits) && v.edits[next].plain.start <= part.end
}

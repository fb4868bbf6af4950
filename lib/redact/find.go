package redact

import (
	"encoding/base64"
	"encoding/hex"
	"slices"
)

// This file finds the known secrets in their encodings.

// maxLayers is how many escapings may lie on top of each other, as for a URL in JSON.
const maxLayers = 2

// find returns the places of the known secrets.
func (f *Filter) find(text string) []span {
	x := f.currentIndex()
	if x == nil {
		return nil
	}

	s := finder{index: x}
	return s.inLayer(view{text: text}, 0)
}

// finder searches one text.
type finder struct {
	*index

	searched        []string // the views so far; most escapings give the same view in either order
	digits, decoded []byte   // buffers
}

// inLayer searches a view that is the result of undoing some layers of escapes, and the layers below it.
func (s *finder) inLayer(v view, layers int) []span {
	found := s.search([]byte(v.text), wholeWords)
	if layers == maxLayers {
		return found
	}
	found = append(found, s.inBase64(v)...)
	found = append(found, s.inHex(v)...)

	for _, e := range escapings {
		if e.sign == formSpace.sign && !s.hasSpace {
			continue
		}
		below := e.undo(v.text)
		if len(below.edits) == 0 {
			continue
		}

		if layers+1 == maxLayers {
			if slices.Contains(s.searched, below.text) {
				continue
			}
			s.searched = append(s.searched, below.text)
		}
		for _, at := range s.inLayer(below, layers+1) {
			found = append(found, below.original(at))
		}
	}
	return found
}

// isNew reports whether a part of a view was not searched in the layer above.
func isNew(v view, part span) bool { return len(v.edits) == 0 || v.touches(part) }

var (
	base64Digits = charsetOf(lower + upper + digits + "+/-_")
	padding      = charsetOf("=")
)

// inBase64 returns the runs of base64 digits that have a secret somewhere.
func (s *finder) inBase64(v view) (found []span) {
	const shortest, maxPadding = 8, 2
	for run := range base64Digits.runs(v.text, shortest) {
		padded := span{run.start, min(padding.skip(v.text, run.end), run.end+maxPadding)}
		if isNew(v, padded) && s.isInBase64(run.of(v.text)) {
			found = append(found, padded)
		}
	}
	return found
}

func (s *finder) isInBase64(run string) bool {
	s.digits = append(s.digits[:0], run...)
	for i, digit := range s.digits { // the alphabet for URLs
		switch digit {
		case '-':
			s.digits[i] = '+'
		case '_':
			s.digits[i] = '/'
		}
	}

	const groupSize = 4
	for skipped := range groupSize {
		// With an error, it returns what precedes the incomplete group.
		s.decoded, _ = base64.RawStdEncoding.AppendDecode(s.decoded[:0], s.digits[skipped:])
		if len(s.search(s.decoded, wholeWords)) > 0 {
			return true
		}
	}
	return false
}

var spacedHex = charsetOf(digits + "abcdefABCDEF :")

// inHex returns the places of secrets in hexadecimal: 706c756d, 70 6c 75 6d or 70:6C:75:6D.
func (s *finder) inHex(v view) (found []span) {
	for run := range spacedHex.runs(v.text, hex.EncodedLen(minSize)) {
		if isNew(v, run) {
			found = append(found, s.inHexRun(v.text, run)...)
		}
	}
	return found
}

func (s *finder) inHexRun(text string, run span) (found []span) {
	s.digits = s.digits[:0]
	for i := run.start; i < run.end; i++ {
		if hexadecimal[text[i]] {
			s.digits = append(s.digits, text[i])
		}
	}
	if len(s.digits) < hex.EncodedLen(minSize) {
		return nil
	}

	for skipped := range 2 {
		s.decoded, _ = hex.AppendDecode(s.decoded[:0], s.digits[skipped:]) // an odd digit is left over
		// A run can begin or end with the letters of another word, so the neighbours of a secret mean nothing.
		for _, at := range s.search(s.decoded, anywhere) {
			found = append(found, span{skipped + 2*at.start, skipped + 2*at.end})
		}
	}
	if found == nil {
		return nil
	}

	var offsets []int // of the digits
	for i := run.start; i < run.end; i++ {
		if hexadecimal[text[i]] {
			offsets = append(offsets, i)
		}
	}
	for i, at := range found {
		found[i] = span{offsets[at.start], offsets[at.end-1] + 1}
	}
	return found
}

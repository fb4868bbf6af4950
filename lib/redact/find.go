package redact

import (
	"encoding/base64"
	"html"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf16"
)

const (
	// startSize is the length of the shortest secret that is searched for.
	startSize = 4
	// maxLayers is how many encodings may lie on top of each other, as for a URL in JSON.
	maxLayers = 2
)

// encoding is a way to escape characters. Programs differ in which ones they escape, so the text is decoded instead of
// the secret encoded.
type encoding struct {
	sign   string // starts each escape
	escape *regexp.Regexp
	decode func(escape string) string
}

var (
	encodings = []encoding{
		{"%", regexp.MustCompile(`%[[:xdigit:]]{2}`), decodePercent},
		{"+", regexp.MustCompile(`\+`), func(string) string { return " " }},
		{"&", regexp.MustCompile(`&#?\w{2,8};`), html.UnescapeString},
		{`\`, slashEscape, decodeSlash},
	}
	slashEscape = regexp.MustCompile(`\\(u[dD][89abAB]..\\u[[:xdigit:]]{4}|u[[:xdigit:]]{4}|x[[:xdigit:]]{2}|.)`)
	base64Run   = regexp.MustCompile(`[\w+/-]{8,}={0,2}`)
	urlSafe     = strings.NewReplacer("-", "+", "_", "/")
)

func decodePercent(escape string) string {
	code, _ := strconv.ParseUint(escape[1:], 16, 8) // the pattern has checked it
	return string([]byte{byte(code)})
}

// decodeSlash decodes an escape of JSON, of a shell, or of a quoted string in most languages.
func decodeSlash(escape string) string {
	const pairSize = len(`\ud83d\ude00`)
	if len(escape) == pairSize {
		high, _ := strconv.ParseUint(escape[2:6], 16, 16)
		low, _ := strconv.ParseUint(escape[8:], 16, 16)
		return string(utf16.DecodeRune(rune(high), rune(low)))
	}
	if text, err := strconv.Unquote(`"` + escape + `"`); err == nil {
		return text
	}
	return escape[1:]
}

// undo decodes a text. origin has the offset in the text for each byte of the result, and for its end.
func (e encoding) undo(text string) (decoded string, origin []int) {
	var out strings.Builder
	done := 0
	copyUpTo := func(end int) {
		out.WriteString(text[done:end])
		for ; done < end; done++ {
			origin = append(origin, done)
		}
	}

	for _, at := range e.escape.FindAllStringIndex(text, -1) {
		copyUpTo(at[0])
		plain := e.decode(text[at[0]:at[1]])
		out.WriteString(plain)
		for range len(plain) {
			origin = append(origin, at[0])
		}
		done = at[1]
	}
	copyUpTo(len(text))
	return out.String(), append(origin, len(text))
}

// find returns the places of the known secrets.
func (f *Filter) find(text string) []span {
	if f == nil {
		return nil
	}

	f.mu.RLock()
	defer f.mu.RUnlock()
	if len(f.byStart) == 0 {
		return nil
	}
	return f.findEncoded(text, maxLayers)
}

func (f *Filter) findEncoded(text string, layers int) []span {
	found := f.findPlain(text)
	if layers == 0 {
		return found
	}

	for _, e := range encodings {
		if !strings.Contains(text, e.sign) {
			continue
		}
		if decoded, origin := e.undo(text); decoded != text {
			for _, s := range f.findEncoded(decoded, layers-1) {
				found = append(found, span{origin[s.start], origin[s.end]})
			}
		}
	}

	for _, at := range base64Run.FindAllStringIndex(text, -1) {
		if run := (span{at[0], at[1]}); f.isInBase64(run.of(text)) {
			found = append(found, run)
		}
	}
	return found
}

// isInBase64 reports whether a secret is encoded somewhere in a run of base64 digits.
func (f *Filter) isInBase64(run string) bool {
	const groupSize = 4
	run = urlSafe.Replace(strings.TrimRight(run, "="))
	for skipped := range groupSize {
		decoded, _ := base64.RawStdEncoding.DecodeString(run[skipped:]) // returns what precedes an incomplete group
		if len(f.findPlain(string(decoded))) > 0 {
			return true
		}
	}
	return false
}

func (f *Filter) findPlain(text string) (found []span) {
	for i := 0; i+startSize <= len(text); i++ {
		for _, secret := range f.byStart[text[i:i+startSize]] {
			size := startSize
			for size < len(secret) && i+size < len(text) && text[i+size] == secret[size] {
				size++
			}
			if at := (span{i, i + size}); f.isSecretAt(text, at, secret) {
				found = append(found, at)
			}
		}
	}
	return found
}

// isSecretAt reports whether a part of a text, which is a secret or its start, is not there by chance.
func (f *Filter) isSecretAt(text string, at span, secret string) bool {
	switch {
	case f.public[strings.ToLower(at.of(text))]:
		return false
	case at.of(text) != secret:
		return isCutOff(at.of(text), text[at.end:])
	case isWord(secret):
		return !isAlphanumericAt(text, at.start-1) && !isAlphanumericAt(text, at.end)
	}
	return true
}

// isCutOff reports whether the start of a secret, which rest follows, is what a length limit has left of it.
func isCutOff(start, rest string) bool {
	const beforeEllipsis, beforeEnd = 6, 8 // the shortest starts that count
	if strings.HasPrefix(rest, "...") || strings.HasPrefix(rest, "…") {
		return len(start) >= beforeEllipsis
	}

	ends := rest == "" || strings.ContainsAny(rest[:1], "\r\n\"'`")
	return ends && len(start) >= beforeEnd && strings.ContainsAny(start, digits)
}

func isAlphanumericAt(text string, i int) bool {
	return i >= 0 && i < len(text) && strings.IndexByte(lower+upper+digits, text[i]) >= 0
}

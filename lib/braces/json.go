package braces

import (
	"encoding/json"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

var (
	// Filled matches what is replaced before a request is sent: variables and placeholders.
	Filled = lazyre.New(`\$\{[A-Z_][A-Z0-9_]*\}|\{[A-Za-z_][A-Za-z0-9_]*\}`)
	// token matches a string of JSON, or a number or word that may contain placeholders.
	token = lazyre.New(quotes + `|(?:` + Filled.String() + `|[\w.+-])+`)
	// startOfJSON matches the start of an object up to its first colon, or of an array up to its first comma.
	startOfJSON = lazyre.New(`^(?:` + gap + `\[)*` + gap + `\{` + gap + quotes + gap + `:` +
		`|^` + gap + `\[` + gap + quotes + gap + `,`)
)

const (
	quotes = `"(?:[^"\\]|\\.)*"`
	gap    = `[\s\pZ\x{feff}]*`
)

// JSONValues returns how many JSON objects and arrays a body consists of after its placeholders are replaced. It is 0
// if the body contains anything else, and above 1 for JSON Lines.
func JSONValues(body string) (n int) {
	rest := strings.TrimSpace(Filled.ReplaceAllString(body, "1"))
	for decoder := json.NewDecoder(strings.NewReader(rest)); decoder.InputOffset() < int64(len(rest)); n++ {
		var value json.RawMessage
		if decoder.Decode(&value) != nil || value[0] != '{' && value[0] != '[' {
			return 0
		}
	}
	return n
}

// IsJSON reports whether a body is meant as JSON, by its text or by the Content-Type among its headers. The text need
// not be valid: many servers accept a comment or a comma too many.
func IsJSON(body string, headers map[string]string) bool {
	for name, value := range headers {
		media, _, _ := strings.Cut(strings.ToLower(value), ";")
		if strings.EqualFold(name, "Content-Type") && strings.Contains(media, "json") {
			return true
		}
	}
	return startOfJSON.MatchString(body) || JSONValues(body) > 0
}

// Unquoted returns the values of a JSON body that have a placeholder outside of quotes, such as `{count}` or
// `{euros}.{cents}`. Nothing can be escaped there, so what fills them has to be checked.
func Unquoted(body string, headers map[string]string) (values []string) {
	if !IsJSON(body, headers) {
		return nil
	}
	valid := JSONValues(body) > 0 // otherwise a placeholder can be meant as the whole body, or as several fields
	var open []byte               // the brackets around a token
	done := 0
	for _, at := range token.FindAllStringIndex(body, -1) {
		before := body[done:at[0]]
		open = nested(open, before)
		done = at[1]
		text := body[at[0]:at[1]]
		if text[0] == '"' || !strings.Contains(text, "{") {
			continue
		}
		inArray := len(open) > 0 && open[len(open)-1] == '['
		if valid || inArray || strings.HasSuffix(strings.TrimSpace(before), ":") {
			values = append(values, text)
		}
	}
	return values
}

// nested returns the brackets that are open after some punctuation of JSON.
func nested(open []byte, punctuation string) []byte {
	for _, c := range []byte(punctuation) {
		switch c {
		case '[', '{':
			open = append(open, c)
		case ']', '}':
			open = open[:max(len(open)-1, 0)]
		}
	}
	return open
}
